/** Reduces a copy of a trace to one time range, in the same form as a trace that keeps only time windows. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import { addInterval, findUncoveredIntervals, type TimeInterval } from '../../trace/model/time-intervals.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { queryTraceInfo } from '../../trace/reader/queries/overview.ts';
import { getClusterStateAt } from '../../trace/reader/queries/state-at.ts';
import { EventEraser } from '../../trace/recorder/event-eraser.ts';
import { openDatabase, type SqliteDatabase } from '../../trace/sqlite.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';

interface Plan {
  readonly durationNs: Nanoseconds;
  /** The ranges to discard, merged with those that are already discarded. */
  readonly ranges: readonly TimeInterval[];
  /** The state just before the end of each newly discarded range, as JSON. */
  readonly keyframes: readonly { readonly atNs: Nanoseconds; readonly state: string }[];
}

/**
 * Discards the detailed events outside `range`, and shrinks the file. Elections, faults, findings and totals
 * still cover the whole run.
 *
 * @param file A closed copy of a trace.
 * @throws ExchangeError if the range contains no part of the run.
 */
export function keepOnlyRange(file: string, range: TimeInterval): void {
  const plan = planRanges(file, range);
  if (plan.keyframes.length === 0) return;
  const database = openDatabase(file);
  try {
    database.transaction(() => discard(database, plan))();
    database.exec('VACUUM');
  } finally {
    database.close();
  }
}

function planRanges(file: string, range: TimeInterval): Plan {
  const trace = new TraceConnection(file);
  try {
    const { durationNs, forgotten } = queryTraceInfo(trace);
    const kept = { fromNs: Math.floor(range.fromNs), toNs: Math.ceil(range.toNs) };
    if (!(kept.fromNs < kept.toNs && kept.fromNs < durationNs && kept.toNs > 0))
      throw new ExchangeError('The time range contains no part of the run. Choose another range.');
    const outside = findUncoveredIntervals([kept], { fromNs: 0, toNs: durationNs });
    return {
      durationNs,
      ranges: outside.reduce(addInterval, forgotten),
      keyframes: outside.map(({ toNs }) => ({
        atNs: toNs,
        state: JSON.stringify(getClusterStateAt(trace, toNs - 1)),
      })),
    };
  } finally {
    trace.close();
  }
}

function discard(database: SqliteDatabase, { durationNs, ranges, keyframes }: Plan): void {
  // Later states are replayed from these keyframes. An empty source sorts before every event of the same time.
  const insert = database.prepare(
    "INSERT OR REPLACE INTO keyframe (at_ns, source, incarnation, seq, state) VALUES (?, '', 0, 0, ?)",
  );
  for (const { atNs, state } of keyframes) insert.run(atNs, state);
  database.exec("DELETE FROM event WHERE kind = 'forgotten'");
  const nextSeq = database.prepare('UPDATE run SET recorder_seq = recorder_seq + 1 RETURNING recorder_seq');
  const eraser = new EventEraser(database, () => nextSeq.pluck().get() as number);
  eraser.widenSlots(durationNs);
  // Entries that are still in a log keep their rows, but their commands would dominate the file's size.
  const dropCommands = database.prepare(
    'UPDATE entry SET commands = NULL WHERE from_ns >= @fromNs AND from_ns < @toNs',
  );
  for (const range of ranges) {
    eraser.erase(range);
    dropCommands.run(range);
  }
}
