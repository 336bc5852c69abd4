/** Helpers for elections and faults, which the Timeline draws as horizontal bars above the nodes' rows. */
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRow, FaultRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { formatLabelledElectionTerm } from '../wording/election-times.ts';
import type { Span } from '../../formats/model/lane-picture.ts';

/** True if two time ranges overlap or share an end, so that a range of no length also counts. */
export function spansTouch(a: Span, b: Span): boolean {
  return a.fromNs <= (b.toNs ?? Infinity) && b.fromNs <= (a.toNs ?? Infinity);
}

/** A fault shorter than this looks instantaneous on a scale of seconds. */
const INSTANT_NS_MAX = 50e6;

/** Returns true if a fault has no visible duration: a clock step, or any very short fault. */
export function isInstantFault({ type, fromNs, toNs }: FaultRow): boolean {
  return type === 'clock-step' || (toNs !== null && toNs - fromNs < INSTANT_NS_MAX);
}

/**
 * Assigns each span to the first row in which it overlaps no earlier span. Returns the spans ordered by start
 * time.
 */
export function assignSpansToRows<T>(
  items: readonly T[],
  fromOf: (item: T) => number,
  toOf: (item: T) => number,
): { item: T; row: number }[] {
  const rowEnds: number[] = [];
  return [...items]
    .sort((a, b) => fromOf(a) - fromOf(b))
    .map((item) => {
      const free = rowEnds.findIndex((end) => end <= fromOf(item));
      const row = free === -1 ? rowEnds.length : free;
      rowEnds[row] = toOf(item);
      return { item, row };
    });
}

/**
 * Finds an election by its number, or by the id of the event in which its winner became leader. The event id
 * is accepted because next/previous navigation selects elections by that id.
 */
export function findElection(elections: readonly ElectionRow[], id: string): ElectionRow | undefined {
  return elections.find((row) => String(row.number) === id || row.event === id);
}

/**
 * Finds a fault by its id, or by the id of the event that started it. The event id is accepted because
 * next/previous navigation selects faults by that id.
 */
export function findFault(faults: readonly FaultRow[], id: string): FaultRow | undefined {
  return faults.find((row) => row.id === id || row.event === id);
}

/**
 * Returns the time at which the cluster has a working leader again after an election. This is the new
 * leader's first commit or, if it never committed, the time it was elected.
 */
export function getElectionEndNs({ firstCommitMs, firstCommitNs, electedNs }: ElectionRow): number {
  return firstCommitMs === null ? electedNs : (firstCommitNs ?? electedNs);
}

/** Returns true if a leaderless period ended without an election, because the leader regained its quorum. */
export function endedWithoutElection({ election, toNs }: LeaderlessPeriodRow): boolean {
  return election === null && toNs !== null;
}

export function formatQuorumLossTitle(
  { leader }: LeaderlessPeriodRow,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  return `${leader ?? 'the leader'} could not ${words.toCommit}`;
}

export function formatElectionTitle(
  election: ElectionRow,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  return `election → ${election.leader}, ${formatLabelledElectionTerm(election, words)}`;
}
