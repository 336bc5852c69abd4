import { useDocumentVisibility } from '@vueuse/core';
import type { Ref, ShallowRef } from 'vue';
import type {
  BallotOutcomeCounts,
  ElectionRow,
  FaultRow,
  LeaderlessPeriodRow,
  OperationBucket,
  QueryResult,
} from '../../../src-main/api/index.ts';
import { getMeasuredEndNs } from '../../../src-main/api/index.ts';
import { listFailovers, type Failover } from '../../../src-main/explain/elections/failovers.ts';
import { markTransfers } from '../../../src-main/explain/elections/mark-transfers.ts';
import { loadRunRows } from '../../../src-main/explain/summary/load-run-rows.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { LIVE_INTERVAL_FACTOR } from '../../stores/paced-loader.ts';
import type { MeasuredClients } from './measured-clients.ts';
import { chooseRunBuckets } from './run-buckets.ts';

/** All the data that the Latency view shows, loaded from the trace in one pass. */
export interface LatencyData {
  readonly endNs: number;
  /** The time until which an outage that never ended is measured. */
  readonly measuredEndNs: number;
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly failovers: readonly Failover[];
  /** The ballot counts per proposer in basic Paxos. Null for other protocols. */
  readonly ballots: readonly BallotOutcomeCounts[] | null;
  readonly faults: readonly FaultRow[];
  readonly buckets: readonly OperationBucket[];
  readonly kinds: QueryResult<'operationKinds'>;
  /** True if clients sent both reads and writes. */
  readonly isMixed: boolean;
  /** The same as `buckets`, but without the reads of a mixed workload. */
  readonly latencyBuckets: readonly OperationBucket[];
  /** Set only for the section that shows it, because its cost grows with the number of operations. */
  readonly clients?: MeasuredClients | null;
}

export function hasOperations({ buckets, kinds }: LatencyData): boolean {
  return kinds.hasReads || kinds.hasWrites || buckets.some(({ invoked }) => invoked > 0);
}

const LIVE_MS = 600;

export function useLatencyData(): { data: ShallowRef<LatencyData | null>; error: Ref<string | null> } {
  const run = useRunStore();
  const visibility = useDocumentVisibility();
  /** Separating writes from reads takes longer as the run grows, so a live run is then reloaded less often. */
  let scanMs = 0;

  async function load(): Promise<LatencyData> {
    const endNs = Math.ceil(run.endNs);
    const buckets = chooseRunBuckets(endNs);
    const [rows, kinds, operations, totals] = await Promise.all([
      loadRunRows(run.query),
      run.query('operationKinds', {}),
      run.query('operationBuckets', buckets),
      run.words.isLed ? null : run.query('totals', {}),
    ]);
    const isMixed = kinds.hasReads && kinds.hasWrites;
    const startedMs = performance.now();
    const writes = isMixed
      ? await run.query('operationBuckets', { ...buckets, writesOnly: true })
      : operations;
    scanMs = performance.now() - startedMs;
    return {
      endNs,
      measuredEndNs: getMeasuredEndNs(rows.info),
      elections: rows.elections,
      leaderless: rows.periods,
      failovers: await markTransfers(run.query, listFailovers(rows), rows),
      ballots: totals?.ballots ?? null,
      faults: rows.faults,
      buckets: operations.buckets,
      kinds,
      isMixed,
      latencyBuckets: writes.buckets,
    };
  }

  const { answer: data, error } = useLoader(
    () => (run.endNs > 0 && visibility.value !== 'hidden' ? [run.endNs, run.live] : null),
    load,
    {
      minIntervalMs: () => Math.max(LIVE_MS, run.live ? LIVE_INTERVAL_FACTOR * scanMs : 0),
      showsOutdated: true,
    },
  );
  return { data, error };
}
