/** Quorum sizes from a run's options. Paxos quorums do not have to be majorities. This module does no I/O. */
import { isQuorum, majoritySize } from '../../../consensus/members.ts';
import type { QuorumSizes } from '../../../consensus/paxos/options.ts';
import type { Configuration, NodeId } from '../../../consensus/replica.ts';

export type { QuorumSizes } from '../../../consensus/paxos/options.ts';

/** Majority quorums for both phases. As in the options, 0 means a majority. */
export const MAJORITY_QUORUMS: QuorumSizes = { prepare: 0, accept: 0 };

/** Reads the quorum sizes from a run's options. Missing or invalid values default to a majority. */
export function readQuorums(options: object): QuorumSizes {
  const { quorums } = options as { quorums?: { prepare?: unknown; accept?: unknown } | null };
  return { prepare: countOr0(quorums?.prepare), accept: countOr0(quorums?.accept) };
}

/** True for the options of either Paxos variant, because only those have quorum sizes. */
export function arePaxosOptions(options: object): boolean {
  return 'quorums' in options;
}

/** True for the options of basic Paxos, because only its proposers back off. */
export function areBasicPaxosOptions(options: object): boolean {
  return 'backOffMs' in options;
}

function countOr0(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : 0;
}

export function resolveQuorumSize(voters: number, quorum: number): number {
  return quorum === 0 ? majoritySize(voters) : quorum;
}

/**
 * True if the nodes that satisfy `isAvailable` form a quorum. A joint configuration needs a majority in both
 * halves.
 */
export function formsQuorum(
  configuration: Pick<Configuration, 'voters' | 'outgoing'>,
  quorum: number,
  isAvailable: (node: NodeId) => boolean,
): boolean {
  if (quorum === 0) return isQuorum(configuration as Configuration, isAvailable);
  return configuration.voters.filter(isAvailable).length >= quorum;
}
