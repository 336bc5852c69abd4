/** Builds the status text of an unmet objective: what it waits for, and the current state of the cluster. */
import type { NodeId } from '../consensus/replica.ts';
import {
  describeCondition,
  describeNodeTarget,
  describeAwaitedCondition,
} from '../scenarios/language/describe-condition.ts';
import { formatList } from '../text/words.ts';
import { countHeldMessages } from '../trace/model/state/held-messages.ts';
import { getVocabulary } from '../trace/model/protocols/protocols.ts';
import type { ClusterState } from '../trace/model/state/state.ts';
import { isNodeDown } from '../trace/model/state/state.ts';
import type { Exercise } from './exercise-fields.ts';
import { getExerciseProtocol } from './exercise-scenario.ts';
import type {
  ExerciseCheckpoint,
  ButtonClientRequestStatus,
  ParsedExerciseCondition,
} from './checkpoints.ts';
import { listCutOffNodes } from '../scenarios/performing/healthy-nodes.ts';

/** Says what the student has to wait for: `Waiting for round 8.` Empty if the checkpoint is an action. */
export function describeWait(
  { when, none, for: forMs }: ExerciseCheckpoint,
  exercise: Pick<Exercise, 'offers'>,
  named: ReadonlyMap<string, NodeId>,
): string {
  const duration = forMs === undefined ? '' : ` for ${forMs / 1000} s`;
  if (when !== undefined) {
    const awaited =
      when.kind === 'term' && forMs === undefined
        ? describeAwaitedCondition(when, (alias) => named.get(alias))
        : `until ${describeExerciseCondition(when, exercise, named)}${duration}`;
    return `Waiting ${awaited}.`;
  }
  if (none === undefined) return '';
  return `Waiting${duration}. The wait starts again if ${describeExerciseCondition(none, exercise, named)}.`;
}

const OFFER_STATUS_TEXT: Readonly<Record<ButtonClientRequestStatus, string>> = {
  open: 'is in flight',
  acknowledged: 'is acknowledged',
  failed: 'fails',
};

/**
 * Describes an exercise condition as a clause for students. Buttons are referred to by their labels.
 *
 * @param named Maps the node aliases defined so far in the attempt to their nodes.
 */
export function describeExerciseCondition(
  condition: ParsedExerciseCondition,
  { offers }: Pick<Exercise, 'offers'>,
  named: ReadonlyMap<string, NodeId>,
): string {
  const lookup = (alias: string): NodeId | undefined => named.get(alias);
  const label = (offer: string): string => `“${offers[offer]?.label ?? offer}”`;
  if (condition.kind === 'few-elections' && condition.atMost === 0) return 'the leader is the same';
  switch (condition.kind) {
    case 'offer':
      return `${label(condition.offer)} ${OFFER_STATUS_TEXT[condition.standing]}`;
    case 'offer-gives':
      return `${label(condition.offer)} returns ${condition.value}`;
    case 'unanswered':
      return 'clients get no reply';
    case 'refused-for-log':
      return `${describeNodeTarget(condition.node, lookup)} is denied a vote because its log is behind`;
    case 'split-vote':
      return 'the vote is split';
    case 'refuses-to-start':
      return `${describeNodeTarget(condition.node, lookup)} refuses to start`;
    case 'planted':
      return `the planted bug is ${condition.bug}`;
    default:
      return describeCondition(condition, lookup);
  }
}

/** Summarizes the cluster: `Currently n1 is the leader in term 1; n3 is down; 2 messages are held.` */
export function describeClusterStatus(
  { nodes, faults }: Pick<ClusterState, 'nodes' | 'faults'>,
  exercise: Pick<Exercise, 'setup'>,
): string {
  const protocol = getExerciseProtocol(exercise);
  const leaders = nodes
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .map(({ id, term }) => `${id} is the leader in ${getVocabulary(protocol).named(term)}`);
  const down = nodes.filter(isNodeDown).map(({ id }) => id);
  const paused = nodes.filter(({ status }) => status === 'paused').map(({ id }) => id);
  const usesLeader = nodes.every(({ role }) => role !== 'proposer');
  const held = nodes.reduce((sum, node) => sum + countHeldMessages(node), 0);
  const parts = [
    ...(leaders.length === 0 && usesLeader ? ['there is no leader'] : leaders),
    ...describeNodes(down, 'down'),
    ...describeNodes(paused, 'paused'),
    ...describeNodes(listCutOffNodes({ nodes, faults }), 'cut off'),
    ...(held === 0 ? [] : [held === 1 ? '1 message is held' : `${held} messages are held`]),
  ];
  return parts.length === 0 ? '' : `Currently ${parts.join('; ')}.`;
}

function describeNodes(ids: readonly NodeId[], state: string): string[] {
  return ids.length === 0 ? [] : [`${formatList(ids)} ${ids.length === 1 ? 'is' : 'are'} ${state}`];
}
