/** Finds what the messages show about a program that stopped making progress without breaking a rule. */
import type { NodeId } from '../../../consensus/replica.ts';
import { formatInteger } from '../../../text/amounts.ts';
import {
  explainRefusedVote,
  explainRestartedTimer,
  explainUnderstatedLog,
  explainUnusedMajority,
} from './election-causes.ts';
import {
  explainMissingBacktracking,
  explainMissingCommit,
  explainRepeatedElections,
} from './leader-causes.ts';
import { STALL_NS, type MessageHistory } from './message-history.ts';

const NODE_CAUSES = [
  explainSelfForwarding,
  explainUnderstatedLog,
  explainRefusedVote,
  explainRestartedTimer,
  explainUnusedMajority,
  explainMissingBacktracking,
  explainMissingCommit,
];
const CLIENT_REQUEST = /"(?:read|write|cas)"/;
/** A leader may pass each request to itself once, so a loop has far more messages than there are requests. */
const SELF_FORWARDS = { min: 100, perRequestMin: 5 };

/** Returns the sentences of each mistake that was still in progress at the end of the history, for one node each. */
export function findCauses(history: MessageHistory): string[] {
  return [
    ...NODE_CAUSES.map((explain) =>
      history.nodes
        .values()
        .map((node) => explain(history, node))
        .find(Boolean),
    ),
    explainRepeatedElections(history),
  ].filter((cause) => cause !== undefined);
}

function explainSelfForwarding(history: MessageHistory, node: NodeId): string | undefined {
  const { length } = history
    .listSent(node)
    .filter(
      (one) =>
        history.isRecent(one) && one.to === node && one.term === 0 && CLIENT_REQUEST.test(one.own ?? ''),
    );
  const requests = history.invokedNs.filter((atNs) => history.endNs - atNs <= STALL_NS).length;
  if (length < Math.max(SELF_FORWARDS.min, SELF_FORWARDS.perRequestMin * requests)) return undefined;
  return `${node} kept forwarding client requests to itself, at least ${formatInteger(length)} times. Forward a request only to another node, and answer with error 11 if no other leader is known.`;
}
