/** Loads what became of the writes of a whole run, for its summary and its JSON output. */
import type { FateFields } from '../../formats/model/incidents.ts';
import type { Fate, FateTotals, WriteFates } from '../../trace/model/fates/write-fate.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { OptionalParts } from '../summary/opening/optional-parts.ts';

export interface RunFates extends WriteFates {
  /** Null if the writes were not counted. */
  readonly totals: FateTotals | null;
  /** Set if a query failed. It says so, with the cause. */
  readonly failure?: string;
}

/** A live run with more operations than this is under load, and following its writes at every refresh would slow it. */
const LIVE_OPERATIONS_MAX = 1_000;
const PART = 'what became of the writes';
const NO_WRITES = { isFinal: false, writes: [], staleReads: [] };
const NO_COUNTS: Record<Fate, number> = {
  committed: 0,
  pending: 0,
  removed: 0,
  'not-stored': 0,
  lost: 0,
  unknown: 0,
};

export async function loadRunFates(ask: TraceQueryFunction, info: TraceInfo): Promise<RunFates> {
  if (info.operations === 0) return { ...NO_WRITES, totals: { counts: NO_COUNTS, unacknowledged: 0 } };
  // A live run grows between queries, so both ask about the same time.
  const time = info.status === 'recording' ? { atNs: info.durationNs } : {};
  const parts = new OptionalParts(ask);
  const listed = await parts.load(PART, (ask) => ask('fates', time));
  // Each query that exceeds a limit brings an external trace closer to being refused.
  const totals = listed && (await parts.load(PART, (ask) => loadTotals(ask, time)));
  const [failure] = parts.failures;
  return { ...(listed ?? NO_WRITES), totals: totals ?? null, ...(failure !== undefined && { failure }) };
}

async function loadTotals(ask: TraceQueryFunction, time: { atNs?: number }): Promise<FateTotals> {
  const totals = { counts: { ...NO_COUNTS }, unacknowledged: 0 };
  for (;;) {
    const part = await ask('fateCounts', { ...time, skip: countWrites(totals) });
    for (const [fate, count] of Object.entries(part.counts)) totals.counts[fate as Fate] += count;
    totals.unacknowledged += part.unacknowledged;
    if (!part.isPartial) return totals;
  }
}

function countWrites({ counts }: FateTotals): number {
  return Object.values(counts).reduce((sum, n) => sum + n, 0);
}

/** Like {@link loadRunFates}, for a view that keeps reloading while the run is live. */
export async function loadLiveFates(ask: TraceQueryFunction, info: TraceInfo): Promise<RunFates> {
  const isLoaded = info.status === 'recording' && info.operations > LIVE_OPERATIONS_MAX;
  return isLoaded ? { ...NO_WRITES, totals: null } : loadRunFates(ask, info);
}

/** True if `writes` has every write of the run, so that no workload made any. */
export function areAllWritesListed({ writes, totals }: RunFates): boolean {
  return totals !== null && countWrites(totals) === writes.length;
}

/** Returns the fields that the JSON output of `run`, `diagnose` and `report` shares. */
export function toFateFields({ writes, totals }: RunFates): FateFields {
  return { fates: writes, fateCounts: totals?.counts ?? null };
}
