/** Maintains the `election`, `leaderless` and `outage` tables from the availability tracker's results. */
import { isDeepStrictEqual } from 'node:util';
import { readCoverageTable } from '../coverage-rows.ts';
import { correctOlderImport } from '../migrate/older-imports.ts';
import { hasServerClocks, type Coverage } from '../model/coverage/coverage.ts';
import { repairOlderEvents } from '../migrate/older-events.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../model/events.ts';
import {
  AvailabilityTracker,
  getElectionEventKinds,
  isUnrelatedCommand,
} from '../model/elections/availability-tracker.ts';
import { STEADY_STATE_EVENT_KINDS } from '../model/elections/leaderless.ts';
import type { StoredElectionRows } from '../model/elections/availability-tracker.ts';
import type { ElectionRow, LeaderlessPeriodRow, OutageRow } from '../model/queries/rows.ts';
import { getDiscardedRangeEndNs } from '../reader/discarded-range.ts';
import {
  compareEvents,
  readElections,
  readEventsOfKinds,
  readLeaderlessPeriods,
  readOutages,
} from '../reader/rows.ts';
import { readRunOptions } from '../run-row.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { ThrottledTask } from './throttled-task.ts';

const COLUMNS =
  'number, term, leader, previous_leader, lost_ns, started_ns, first_candidacy_ns, elected_ns, first_commit_ns, detection_ms, campaign_ms, first_commit_ms, split_votes, candidates, voters, event';

/**
 * While the run is in progress, each flush rewrites only this many of the latest rows. All rows are rewritten
 * when the trace is closed.
 */
const CHANGING_ROWS = 8;

export class ElectionTableWriter {
  readonly #options: object;
  readonly #coverage: Coverage;
  readonly #kinds: ReadonlySet<EventKind>;
  #detector = new AvailabilityTracker();
  #last: TraceEvent | undefined;
  /** The time of the earliest event that arrived out of order. */
  #lateNs = Infinity;
  /**
   * The time of the latest event that can affect an election, that is, any event other than a client
   * operation, append or commit.
   */
  #turnNs = 0;
  readonly #detecting = new ThrottledTask(() => this.#recompute());
  #written: ElectionRow[] = [];
  #writtenPeriods: LeaderlessPeriodRow[] = [];
  #writtenOutages: OutageRow[] | undefined;
  /** The time of the latest event of any kind. */
  #nowNs: Nanoseconds = 0;
  readonly #database: SqliteDatabase;
  readonly #write: SqliteStatement;
  readonly #removeAbove: SqliteStatement;
  readonly #insertPeriod: SqliteStatement;
  readonly #removePeriods: SqliteStatement;

  /**
   * Resumes from the events that an earlier recorder wrote to the same file.
   *
   * @param deferDetection Leaves the reading of those events to `finish`, for a caller that adds none.
   */
  constructor(database: SqliteDatabase, { deferDetection = false }: { deferDetection?: boolean } = {}) {
    this.#database = database;
    this.#options = readRunOptions(database);
    this.#coverage = readCoverageTable(database);
    this.#kinds = getElectionEventKinds(this.#coverage);
    const marks = COLUMNS.replaceAll(/\w+/g, '?');
    this.#write = database.prepare(`INSERT OR REPLACE INTO election (${COLUMNS}) VALUES (${marks})`);
    this.#removeAbove = database.prepare('DELETE FROM election WHERE number > ?');
    this.#insertPeriod = database.prepare(
      'INSERT INTO leaderless (from_ns, to_ns, leader, ended_by, election) VALUES (?, ?, ?, ?, ?)',
    );
    this.#removePeriods = database.prepare('DELETE FROM leaderless WHERE from_ns >= ?');
    if (deferDetection) this.#lateNs = 0;
    else this.#detecting.run();
  }

  /** Returns the elections so far, in term order. */
  rows(): ElectionRow[] {
    this.#correct();
    return this.#detector.elections();
  }

  /** Returns the leaderless periods so far, in order. */
  leaderless(): LeaderlessPeriodRow[] {
    this.#correct();
    return this.#detector.leaderless();
  }

  /** Returns the outages so far, in order. */
  outages(): OutageRow[] {
    this.#correct();
    return this.#detector.outages(this.#nowNs);
  }

  feed(event: TraceEvent): void {
    this.#nowNs = Math.max(this.#nowNs, event.atNs);
    if (!this.#kinds.has(event.kind) || isUnrelatedCommand(event)) return;
    if (this.#last !== undefined && compareEvents(event, this.#last) < 0)
      this.#lateNs = Math.min(this.#lateNs, event.atNs);
    else this.#last = event;
    if (!STEADY_STATE_EVENT_KINDS.has(event.kind)) this.#turnNs = Math.max(this.#turnNs, event.atNs);
    this.#detector.feed(event);
  }

  /** Writes the rows that may have changed. */
  flush(): void {
    const rows = this.rows();
    if (rows !== this.#written) this.#writeRows(rows, rows.length - CHANGING_ROWS);
    const periods = this.#detector.leaderless();
    if (periods !== this.#writtenPeriods) this.#writePeriods(periods, periods.length - CHANGING_ROWS);
    this.#writeOutages(this.#detector.outages(this.#nowNs));
  }

  /** Writes the final rows before the trace is closed, recomputing them if any event arrived out of order. */
  finish(): void {
    const repaired = repairOlderEvents(this.#database, this.#kinds);
    if (repaired !== undefined) this.#recompute(repaired);
    else if (this.#lateNs < Infinity) this.#detecting.run();
    this.#writeRows(this.#detector.elections(), 0);
    this.#writePeriods(this.#detector.leaderless(), 0);
    this.#writeOutages(this.#detector.outages(this.#nowNs));
    if (hasServerClocks(this.#coverage)) correctOlderImport(this.#database);
  }

  /**
   * Recomputes the elections after an event has arrived out of order. This reads all events, so it is
   * deferred until an event follows that can affect an election. Client operations, appends and commits
   * cannot.
   */
  #correct(): void {
    if (this.#turnNs >= this.#lateNs && this.#detecting.due) this.#detecting.run();
  }

  /** Reads the stored rows for discarded time ranges, which cannot be recomputed from events. */
  #readStoredRows(): StoredElectionRows {
    const beforeNs = getDiscardedRangeEndNs(this.#database);
    if (beforeNs === 0) return { elections: [], leaderless: [], beforeNs };
    const elections = readElections(this.#database, Number.MAX_SAFE_INTEGER);
    return {
      elections: elections.filter(({ electedNs }) => electedNs < beforeNs),
      leaderless: readLeaderlessPeriods(this.#database, Number.MAX_SAFE_INTEGER),
      outages: readOutages(this.#database, Number.MAX_SAFE_INTEGER),
      beforeNs,
    };
  }

  #writeRows(rows: ElectionRow[], from: number): void {
    for (const row of rows.slice(Math.max(0, from))) {
      this.#write.run(
        row.number,
        row.term,
        row.leader,
        row.previousLeader,
        row.lostNs,
        row.startedNs,
        row.firstCandidacyNs,
        row.electedNs,
        row.firstCommitNs,
        row.detectionMs,
        row.campaignMs,
        row.firstCommitMs,
        row.splitVotes,
        JSON.stringify(row.candidates),
        JSON.stringify(row.voters),
        row.event,
      );
    }
    this.#removeAbove.run(rows.length);
    this.#written = rows;
  }

  /**
   * Writes the leaderless periods. The start time of the last period can change, so the affected rows are
   * deleted and inserted again.
   */
  #writePeriods(periods: LeaderlessPeriodRow[], from: number): void {
    const changing = periods.slice(Math.max(0, from));
    this.#removePeriods.run(from > 0 ? (changing[0]?.fromNs ?? 0) : 0);
    for (const { fromNs, toNs, leader, endedBy, election } of changing)
      this.#insertPeriod.run(fromNs, toNs, leader, endedBy, election);
    this.#writtenPeriods = periods;
  }

  /** Rewrites the outages from the first one that has changed. Any row can change when the normal latency does. */
  #writeOutages(outages: OutageRow[]): void {
    const written = this.#writtenOutages;
    if (outages === written) return;
    this.#writtenOutages = outages;
    let same = 0;
    while (same < outages.length && isDeepStrictEqual(outages[same], written?.[same])) same++;
    if (same === outages.length && same === written?.length) return;
    this.#database.prepare('DELETE FROM outage WHERE from_ns > ?').run(outages[same - 1]?.fromNs ?? -1);
    const insert = this.#database.prepare('INSERT INTO outage (from_ns, to_ns, kind) VALUES (?, ?, ?)');
    for (const { fromNs, toNs, kind } of outages.slice(same)) insert.run(fromNs, toNs, kind);
  }

  /** Finalizes the elections that ended before `beforeNs` and frees their data. */
  forget(beforeNs: Nanoseconds): void {
    // A postponed correction needs the events that are about to be discarded.
    if (this.#turnNs >= this.#lateNs && this.#lateNs < beforeNs) {
      this.#detecting.run();
      this.flush();
    }
    this.#detector.forget(beforeNs);
  }

  #recompute(events: Iterable<TraceEvent> = readEventsOfKinds(this.#database, this.#kinds)): void {
    this.#detector = new AvailabilityTracker(this.#options, this.#readStoredRows(), this.#coverage);
    for (const event of events) {
      this.#detector.feed(event);
      if (!isUnrelatedCommand(event)) this.#last = event;
    }
    this.#lateNs = Infinity;
  }
}
