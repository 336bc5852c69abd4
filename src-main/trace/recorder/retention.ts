/**
 * Enforces the retention policy of a long run. All events around findings (such as rule violations) are kept.
 * So are all recent events, because the checks may still report a finding among them. From the other time
 * ranges, only leader changes, faults, membership changes and the counts for a zoomed-out timeline are kept.
 */
import type { EventKind, Nanoseconds } from '../model/events.ts';
import type { NewFinding } from '../model/rows.ts';
import {
  findUncoveredIntervals,
  getTotalDurationNs,
  addInterval,
  type TimeInterval,
} from '../model/time-intervals.ts';
import type { RetentionPolicy } from '../trace-messages.ts';
import { getDiscardedRangeEndNs } from '../reader/discarded-range.ts';
import { DENSITY_SLOT_WIDTHS_NS, getRetainedSlotWidthNs, MESSAGE_DELAY_THRESHOLDS_NS } from '../schema.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';

/**
 * The kinds of events that are never discarded. They are infrequent, and the timeline, elections and faults
 * are derived from them.
 */
const RETAINED_KINDS: readonly EventKind[] = [
  ...(['run-started', 'run-stopped', 'inherited', 'gap', 'forgotten', 'verdict'] as const),
  ...(['process-spawned', 'process-ready', 'process-exited', 'process-paused', 'process-resumed'] as const),
  ...(['node-started', 'node-stopped', 'operator', 'fault-started', 'fault-ended'] as const),
  ...(['fault-applied', 'fault-lifted'] as const),
  ...(['role', 'term', 'vote', 'tally', 'lease', 'configuration', 'transfer'] as const),
];
const SLOT_TABLES = ['density', 'log_density', 'operation_density', 'link_density', 'mark'];
/**
 * In time ranges whose events are discarded, one keyframe (a stored copy of the cluster state) is kept per
 * interval of this length.
 */
const RETAINED_KEYFRAME_NS = 10_000_000_000;
/**
 * Old events are discarded in this many small batches per retention period, so that recording is never
 * blocked for long.
 */
const STEPS_PER_PERIOD = 16;

export class RetentionEnforcer {
  readonly #database: SqliteDatabase;
  readonly #kept: RetentionPolicy;
  readonly #nextSeq: () => number;
  readonly #atOf: SqliteStatement;
  readonly #keyframeBefore: SqliteStatement;
  readonly #erasures: readonly SqliteStatement[];
  readonly #slotErasures: readonly SqliteStatement[];
  /**
   * The width of the shortest time intervals whose precomputed counts are still kept where events have been
   * discarded.
   */
  #slotNs = 0;
  #windows: TimeInterval[] = [];
  /** Everything before this time has been either discarded or kept for good. */
  #doneNs: Nanoseconds;
  /**
   * The end of the time range that the last attempt tried to discard. Discarding stops at a keyframe (a
   * stored copy of the cluster state), so in a quiet run with few keyframes an attempt may remove nothing.
   */
  #triedNs = 0;
  #last: TimeInterval | undefined;

  /**
   * Resumes from the discarded ranges and findings that an earlier recorder wrote to the same file.
   *
   * @param nextSeq Returns the sequence number for the recorder's next event.
   */
  constructor(database: SqliteDatabase, kept: RetentionPolicy, nextSeq: () => number) {
    this.#database = database;
    this.#kept = kept;
    this.#nextSeq = nextSeq;
    this.#atOf = database
      .prepare('SELECT at_ns FROM event WHERE source = ? AND incarnation = ? AND seq = ?')
      .pluck();
    this.#keyframeBefore = database.prepare('SELECT max(at_ns) FROM keyframe WHERE at_ns <= ?').pluck();
    this.#erasures = erasures().map((sql) => database.prepare(sql));
    this.#slotErasures = SLOT_TABLES.map((table) =>
      database.prepare(`DELETE FROM ${table} WHERE slot_ns = ? AND slot >= ? AND slot < ?`),
    );
    this.#doneNs = getDiscardedRangeEndNs(database);
    const found = database.prepare('SELECT at_ns AS atNs, detail FROM finding ORDER BY key').all();
    for (const { atNs, detail } of found as { atNs: number; detail: string }[])
      this.#keepAround(atNs, (JSON.parse(detail) as { events: string[] }).events);
  }

  /**
   * Protects the time range around each finding from being discarded, as long as the total retained stays
   * within the policy's limit. The range starts before the finding's first event.
   */
  keep(findings: readonly NewFinding[]): void {
    for (const { atNs, events } of findings) this.#keepAround(atNs, events);
  }

  /**
   * Returns the time up to which events should be discarded now, or undefined if too little has accumulated.
   */
  due(newestNs: Nanoseconds): Nanoseconds | undefined {
    const periodNs = this.#kept.newestMs * 1e6;
    const untilNs = newestNs - periodNs;
    const sinceNs = untilNs - Math.max(this.#doneNs, this.#triedNs);
    return sinceNs < periodNs / STEPS_PER_PERIOD ? undefined : untilNs;
  }

  /** Discards the events before `untilNs`, except those in the retained ranges around findings. */
  forget(untilNs: Nanoseconds): void {
    this.#triedNs = untilNs;
    this.#widenSlots(untilNs);
    for (const { fromNs, toNs } of findUncoveredIntervals(this.#windows, {
      fromNs: this.#doneNs,
      toNs: untilNs,
    })) {
      // End the discarded range at a keyframe (a stored copy of the cluster state), because later states are
      // computed by replaying events from that keyframe.
      const endNs = (this.#keyframeBefore.get(toNs) as Nanoseconds | null) ?? 0;
      if (endNs > fromNs) this.#erase({ fromNs, toNs: endNs });
      this.#doneNs = toNs === untilNs ? Math.max(fromNs, endNs) : toNs;
    }
  }

  #keepAround(atNs: Nanoseconds, events: readonly string[]): void {
    const { beforeMs, afterMs, windowsMsMax } = this.#kept;
    let firstNs = atNs;
    for (const id of events) {
      const shownNs = this.#atOf.get(...id.split('/')) as Nanoseconds | undefined;
      if (shownNs !== undefined && shownNs >= this.#doneNs) firstNs = Math.min(firstNs, shownNs);
    }
    const window = { fromNs: Math.max(0, firstNs - beforeMs * 1e6), toNs: atNs + afterMs * 1e6 };
    const windows = addInterval(this.#windows, window);
    if (getTotalDurationNs(windows) <= windowsMsMax * 1e6) this.#windows = windows;
  }

  #erase({ fromNs, toNs }: TimeInterval): void {
    const isAdjacent = this.#lastForgotten()?.toNs === fromNs;
    const range = { fromNs: isAdjacent ? (this.#last?.fromNs ?? fromNs) : fromNs, toNs };
    for (const erasure of this.#erasures) erasure.run({ fromNs, toNs, sinceNs: range.fromNs });
    this.#eraseSlots({ fromNs, toNs });
    this.#recordRange(range, isAdjacent);
    this.#last = range;
  }

  #lastForgotten(): TimeInterval | undefined {
    this.#last ??= this.#forgotten().at(-1);
    return this.#last;
  }

  #forgotten(): TimeInterval[] {
    return this.#database
      .prepare(
        `SELECT body ->> '$.fromNs' AS fromNs, body ->> '$.toNs' AS toNs FROM event
        WHERE kind = 'forgotten' ORDER BY at_ns`,
      )
      .all() as TimeInterval[];
  }

  /**
   * Deletes the precomputed counts for short time intervals as the run grows, because longer intervals are
   * enough to draw a longer run.
   */
  #widenSlots(runNs: Nanoseconds): void {
    const slotNs = getRetainedSlotWidthNs(runNs);
    if (slotNs <= this.#slotNs) return;
    this.#slotNs = slotNs;
    for (const range of this.#forgotten()) this.#eraseSlots(range);
  }

  #eraseSlots({ fromNs, toNs }: TimeInterval): void {
    for (const widthNs of DENSITY_SLOT_WIDTHS_NS) {
      if (widthNs >= this.#slotNs) return;
      for (const erasure of this.#slotErasures)
        erasure.run(widthNs, Math.ceil(fromNs / widthNs), Math.floor(toNs / widthNs));
    }
  }

  /**
   * Records a discarded range as one `forgotten` event, extending the previous one if the ranges are
   * adjacent.
   */
  #recordRange({ fromNs, toNs }: TimeInterval, isAdjacent: boolean): void {
    const body = JSON.stringify({ kind: 'forgotten', fromNs, toNs });
    if (isAdjacent)
      this.#database
        .prepare("UPDATE event SET body = ? WHERE kind = 'forgotten' AND at_ns = ?")
        .run(body, fromNs);
    else
      this.#database
        .prepare(
          `INSERT INTO event (source, incarnation, seq, at_ns, step, cause, kind, term, body)
          VALUES ('recorder', 1, ?, ?, 0, NULL, 'forgotten', NULL, ?)`,
        )
        .run(this.#nextSeq(), fromNs, body);
  }
}

/**
 * Returns the SQL statements that discard data from `@fromNs` to `@toNs`. Rows that overlap a retained range
 * remain. `@sinceNs` is the end of the previous retained range.
 */
function erasures(): string[] {
  const lasting = RETAINED_KINDS.map((kind) => `'${kind}'`).join(', ');
  const spans = Array.from({ length: MESSAGE_DELAY_THRESHOLDS_NS.length + 1 }, (_, span) => span).join(', ');
  return [
    `DELETE FROM event INDEXED BY event_by_time
    WHERE at_ns >= @fromNs AND at_ns < @toNs AND kind NOT IN (${lasting})`,
    `DELETE FROM message INDEXED BY message_by_rank WHERE rank IN (0, 1, 2) AND span IN (${spans})
    AND sent_ns >= @sinceNs AND sent_ns < @toNs AND ended_ns < @toNs`,
    `DELETE FROM operation INDEXED BY operation_by_completion
    WHERE completed_ns >= @fromNs AND completed_ns < @toNs AND invoked_ns >= @sinceNs`,
    'DELETE FROM entry WHERE to_ns >= @fromNs AND to_ns < @toNs AND from_ns >= @sinceNs',
    `DELETE FROM keyframe WHERE at_ns >= @fromNs AND at_ns < @toNs AND EXISTS (
      SELECT 1 FROM keyframe AS earlier WHERE earlier.at_ns < keyframe.at_ns
        AND earlier.at_ns >= keyframe.at_ns / ${RETAINED_KEYFRAME_NS} * ${RETAINED_KEYFRAME_NS}
    )`,
  ];
}
