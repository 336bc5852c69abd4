/**
 * Defines when a leader is able to commit entries. Trace analysis, experiments and the UI all use this
 * definition.
 */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import { formatLinkName } from '../faults/links.ts';
import { blocksLink, type AnyFault } from '../faults/effects.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import { formsQuorum, getVoters, type QuorumRule, type Voters } from '../quorums.ts';

interface CommitAbilityInputs {
  /** Returns the term of a running node, or undefined if the node is down, paused or unknown. */
  termIfRunning(node: NodeId): Term | undefined;
  readonly faults: readonly (AnyFault & { readonly targets: readonly string[] })[];
  /** The leader's own configuration, if it is known. */
  readonly configuration: Voters | null | undefined;
  /** The nodes that count as voters if the configuration is unknown. */
  readonly nodes: readonly NodeId[];
  /** The quorum that commits an entry. */
  readonly quorum: QuorumRule;
}

const [ENTRIES, REPLIES] = ROUND_TRIPS.entry;

/**
 * True if the leader can commit entries. It must be running, and be able to exchange messages in both
 * directions with a quorum of running voters whose terms are not higher than its own.
 */
export function canCommit(leader: NodeId, conditions: CommitAbilityInputs): boolean {
  const { faults, configuration, nodes, quorum } = conditions;
  const term = conditions.termIfRunning(leader);
  if (term === undefined) return false;
  const isStopped = (link: string, types: readonly string[]): boolean =>
    faults.some((fault) => fault.targets.includes(link) && blocksLink(fault, types));
  const reaches = (node: NodeId): boolean =>
    node === leader ||
    ((conditions.termIfRunning(node) ?? Infinity) <= term &&
      !isStopped(formatLinkName(leader, node), ENTRIES) &&
      !isStopped(formatLinkName(node, leader), REPLIES));
  const voters = getVoters(configuration, nodes);
  return voters.voters.length === 0 || formsQuorum(voters, quorum, reaches);
}
