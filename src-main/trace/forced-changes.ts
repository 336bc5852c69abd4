/** Finds the times at which an operator forced a new cluster. Log indexes from different sides of one do not compare. */
import type { LogIndex, NodeId } from '../consensus/replica.ts';
import type { Nanoseconds } from './model/events.ts';
import type { SqliteDatabase } from './sqlite.ts';

interface ForcedChange {
  readonly atNs: Nanoseconds;
  readonly survivor: NodeId;
  /** The last entry that the new cluster took over. */
  readonly keptIndex: LogIndex;
}

/** Returns the forced changes of a run, in order. */
export function readForcedChanges(trace: SqliteDatabase): ForcedChange[] {
  return trace
    .prepare(
      `SELECT at_ns AS atNs, source AS survivor, (body ->> '$.index') - 1 AS keptIndex FROM event
      WHERE kind = 'configuration' AND body ->> '$.forced' ORDER BY at_ns`,
    )
    .all() as ForcedChange[];
}
