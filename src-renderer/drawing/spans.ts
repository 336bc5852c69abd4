/** Elections and faults: things with a beginning and an end that lie above the lanes. */
import { RAFT_WORDS } from '../../src-main/api/index.ts';
import type { ElectionRow, FaultRow, LeaderlessRow, ProtocolWords } from '../../src-main/api/index.ts';
import { electionTermName } from '../wording/election-times.ts';

/** A fault and the row that it is drawn in. */
export interface StackedFault {
  readonly item: FaultRow;
  readonly row: number;
}

/** So short that it is a moment to whoever looks at seconds. */
const INSTANT_NS_MAX = 50e6;

/** It happened, it did not last: a clock that was stepped. */
export function isInstant({ type, fromNs, toNs }: FaultRow): boolean {
  return type === 'clock-step' || (toNs !== null && toNs - fromNs < INSTANT_NS_MAX);
}

/** Gives each span the first row in which it overlaps nothing earlier. Spans come in order of their beginning. */
export function stackSpans<T>(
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

/** An election is selected by its number or, when stepped to, by the event in which its leader took office. */
export function findElection(elections: readonly ElectionRow[], id: string): ElectionRow | undefined {
  return elections.find((row) => String(row.number) === id || row.event === id);
}

/** A fault is selected by its id or, when stepped to, by the event in which it began. */
export function findFault(faults: readonly FaultRow[], id: string): FaultRow | undefined {
  return faults.find((row) => row.id === id || row.event === id);
}

/** Where its leaderless time ends. */
export function electionEndNs({ firstCommitMs, firstCommitNs, electedNs }: ElectionRow): number {
  return firstCommitMs === null ? electedNs : (firstCommitNs ?? electedNs);
}

/** A leader without a quorum that came back to it: no election has to be told beside it. */
export function isInterruption({ election, toNs }: LeaderlessRow): boolean {
  return election === null && toNs !== null;
}

export function interruptionTitle({ leader }: LeaderlessRow, words: ProtocolWords = RAFT_WORDS): string {
  return `${leader ?? 'the leader'} could not ${words.toCommit}`;
}

export function electionTitle(election: ElectionRow, words: ProtocolWords = RAFT_WORDS): string {
  return `election → ${election.leader}, ${electionTermName(election, words)}`;
}
