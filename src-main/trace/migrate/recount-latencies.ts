import type { Nanoseconds } from '../model/events.ts';
import { getLatencyBucketIndex } from '../model/queries/latency.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/**
 * Recomputes the latencies in `operation_density` from the operations. A time bucket keeps its values if some of its
 * operations were discarded.
 */
export function recountLatencies(database: SqliteDatabase): void {
  const operations = database
    .prepare(
      `SELECT completed_ns, completed_ns - coalesce(due_ns, completed_ns) FROM operation
      WHERE outcome = 'ok' AND typeof(completed_ns) = 'integer'`,
    )
    .raw()
    .all() as [completedNs: Nanoseconds, latencyNs: Nanoseconds][];
  const update = database.prepare(
    'UPDATE operation_density SET max_ns = ?, latencies = ? WHERE slot_ns = ? AND slot = ? AND acknowledged = ?',
  );
  for (const widthNs of COARSE_SLOT_WIDTHS_NS)
    for (const [slot, own] of Map.groupBy(operations, ([atNs]) => Math.floor(atNs / widthNs))) {
      const histogram: Record<number, number> = {};
      let maxNs = 0;
      for (const [, ns] of own) {
        const at = getLatencyBucketIndex(ns);
        histogram[at] = (histogram[at] ?? 0) + 1;
        maxNs = Math.max(maxNs, ns);
      }
      update.run(maxNs, JSON.stringify(histogram), widthNs, slot, own.length);
    }
}
