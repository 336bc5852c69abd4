/**
 * Lists the periods in which no leader could commit, whether or not an election ended them. This module does
 * no I/O.
 */
import type { Nanoseconds } from '../events.ts';
import { isFirstElection } from './find-failover.ts';
import type { LeaderlessTimeTracker } from './leaderless.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../queries/rows.ts';

/**
 * Returns the time from the loss of the leader until the new leader's first commit or, if it had nothing to commit, until its
 * election.
 */
export function getLeaderlessTimeMs({
  detectionMs,
  campaignMs,
  firstCommitMs,
}: Pick<ElectionRow, 'detectionMs' | 'campaignMs' | 'firstCommitMs'>): number {
  return detectionMs + campaignMs + (firstCommitMs ?? 0);
}

/** The leaderless time that no election has ended. */
type UnelectedTime = Pick<LeaderlessTimeTracker, 'interruptions' | 'sinceNs' | 'lost'>;

/**
 * Whether the latest election has ended its leaderless period. If not, its winner can still commit, or was lost
 * before it had committed.
 */
export type LastElectionState = 'over' | 'awaiting-commit' | 'failed';

const STILL_OPEN = { toNs: null, endedBy: null } as const satisfies Partial<LeaderlessPeriodRow>;

export class LeaderlessPeriods {
  readonly #stored: readonly LeaderlessPeriodRow[];
  readonly #beforeNs: Nanoseconds;
  #madeOf: readonly unknown[] = [];
  #rows: LeaderlessPeriodRow[] = [];

  /**
   * Creates the list, starting with the leaderless periods that were already computed.
   *
   * @param stored The periods that started before `beforeNs`, in order. They cannot be recomputed, because
   *   their events may have been discarded.
   */
  constructor(stored: readonly LeaderlessPeriodRow[], beforeNs: Nanoseconds) {
    this.#stored = stored.filter(
      ({ election, fromNs, toNs }) => election === null && fromNs < beforeNs && toNs !== null,
    );
    this.#beforeNs = beforeNs;
  }

  /**
   * Returns the leaderless periods in order; the last one may still be open. The time before the first leader
   * does not count. The same array is returned until something changes.
   */
  rows(
    elections: readonly ElectionRow[],
    clock: UnelectedTime,
    state: LastElectionState,
  ): LeaderlessPeriodRow[] {
    const { interruptions, sinceNs } = clock;
    const madeOf = [elections, interruptions.length, sinceNs, state];
    if (madeOf.some((part, at) => part !== this.#madeOf[at])) {
      this.#madeOf = madeOf;
      this.#rows = this.#join(elections, clock, state);
    }
    return this.#rows;
  }

  #join(
    elections: readonly ElectionRow[],
    { interruptions, sinceNs, lost }: UnelectedTime,
    state: LastElectionState,
  ): LeaderlessPeriodRow[] {
    const ended = elections.filter((election) => !isFirstElection(election)).map(getPeriodEndedBy);
    const last = ended.at(-1);
    if (state !== 'over' && last !== undefined)
      Object.assign(last, STILL_OPEN, state === 'failed' && { election: null });
    const knownNs = this.#stored.at(-1)?.toNs ?? 0;
    const others: LeaderlessPeriodRow[] = interruptions
      .filter(({ fromNs, toNs }) => fromNs >= knownNs && (toNs ?? Infinity) >= this.#beforeNs)
      .map((interruption) => ({ ...interruption, election: null }));
    if (sinceNs !== null)
      others.push({ leader: lost, fromNs: sinceNs, toNs: null, endedBy: null, election: null });
    // If a new leader loses its quorum before its first commit, that time counts as part of the election.
    const isApart = ({ fromNs }: LeaderlessPeriodRow): boolean =>
      !ended.some((one) => one.fromNs < fromNs && fromNs < (one.toNs ?? Infinity));
    const rows = [...this.#stored, ...ended, ...others.filter(isApart)];
    // If a new leader could not commit either, the period continues, so keep only the last row for each start
    // time. The first row names the leader that was lost.
    return [...Map.groupBy(rows, ({ fromNs }) => fromNs).values()]
      .flatMap((alike) => alike.slice(-1).map((row) => ({ ...row, leader: alike[0]?.leader ?? row.leader })))
      .sort((a, b) => a.fromNs - b.fromNs);
  }
}

/** Returns the leaderless period that the election ended. */
export function getPeriodEndedBy(election: ElectionRow): LeaderlessPeriodRow {
  const { number, previousLeader: leader, startedNs: fromNs, firstCommitMs } = election;
  const toNs = fromNs + Math.round(getLeaderlessTimeMs(election) * 1e6);
  return { leader, fromNs, toNs, endedBy: firstCommitMs === null ? 'election' : 'commit', election: number };
}
