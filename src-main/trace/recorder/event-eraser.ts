/**
 * Discards the detailed events of a time range, and marks the range with a `forgotten` event. Leader changes,
 * faults, membership changes and the counts for a zoomed-out timeline are kept.
 */
import type { EventKind, Nanoseconds } from '../model/events.ts';
import type { TimeInterval } from '../model/time-intervals.ts';
import { DENSITY_SLOT_WIDTHS_NS, getRetainedSlotWidthNs, MESSAGE_DELAY_THRESHOLDS_NS } from '../schema.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';

/**
 * The kinds of events that are never discarded. They are infrequent, and the timeline, elections and faults
 * are derived from them.
 */
const RETAINED_KINDS: readonly EventKind[] = [
  'run-started',
  'run-stopped',
  'machine-slept',
  'inherited',
  'gap',
  'forgotten',
  'verdict',
  'process-spawned',
  'process-ready',
  'process-exited',
  'process-paused',
  'process-resumed',
  'node-started',
  'node-stopped',
  'operator',
  'fault-started',
  'fault-ended',
  'fault-applied',
  'fault-lifted',
  'role',
  'term',
  'vote',
  'tally',
  'lease',
  'configuration',
  'transfer',
  'revealed',
];
const SLOT_TABLES = ['density', 'log_density', 'operation_density', 'link_density', 'mark'];
/**
 * In time ranges whose events are discarded, one keyframe (a stored copy of the cluster state) is kept per
 * interval of this length.
 */
const RETAINED_KEYFRAME_NS = 10_000_000_000;

export class EventEraser {
  readonly #database: SqliteDatabase;
  readonly #nextSeq: () => number;
  readonly #erasures: readonly SqliteStatement[];
  readonly #slotErasures: readonly SqliteStatement[];
  /**
   * The width of the shortest time intervals whose precomputed counts are still kept where events have been
   * discarded.
   */
  #slotNs = 0;
  #last: TimeInterval | undefined;

  /** @param nextSeq Returns the sequence number for the recorder's next event. */
  constructor(database: SqliteDatabase, nextSeq: () => number) {
    this.#database = database;
    this.#nextSeq = nextSeq;
    this.#erasures = erasures().map((sql) => database.prepare(sql));
    this.#slotErasures = SLOT_TABLES.map((table) =>
      database.prepare(`DELETE FROM ${table} WHERE slot_ns = ? AND slot >= ? AND slot < ?`),
    );
  }

  /** Discards a range that follows all earlier ones. It must end at a keyframe. */
  erase({ fromNs, toNs }: TimeInterval): void {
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
  widenSlots(runNs: Nanoseconds): void {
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
