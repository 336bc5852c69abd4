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
import { listFailovers, type Failover } from '../../../src-main/explain/elections/failovers.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { chooseRunBuckets } from './run-buckets.ts';

/** All the data that the Latency view shows, loaded from the trace in one pass. */
export interface LatencyData {
  readonly endNs: number;
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly failovers: readonly Failover[];
  /** The ballot counts per proposer in basic Paxos. Null for other protocols. */
  readonly ballots: readonly BallotOutcomeCounts[] | null;
  readonly faults: readonly FaultRow[];
  readonly buckets: readonly OperationBucket[];
  /** The operation statistics for the whole run, as a single time bucket. */
  readonly whole: OperationBucket | null;
  /** The latency histogram of acknowledged operations. */
  readonly classes: QueryResult<'latencies'>['classes'];
}

const LIVE_MS = 600;

export function useLatencyData(): { data: ShallowRef<LatencyData | null>; error: Ref<string | null> } {
  const run = useRunStore();
  const visibility = useDocumentVisibility();

  async function load(): Promise<LatencyData> {
    const endNs = Math.ceil(run.endNs);
    const buckets = chooseRunBuckets(endNs);
    // A live run grows between queries. The periods are read first, because they refer to elections.
    const [leaderless, elections, faults, operations, whole, latencies, totals] = await Promise.all([
      run.query('leaderless', {}),
      run.query('elections', {}),
      run.query('faults', {}),
      run.query('operationBuckets', buckets.chart),
      run.query('operationBuckets', buckets.whole),
      run.query('latencies', {}),
      run.words.isLed ? null : run.query('totals', {}),
    ]);
    return {
      endNs,
      elections: elections.elections,
      leaderless: leaderless.leaderless,
      failovers: listFailovers({ ...elections, ...leaderless, endNs }, run.coverage),
      ballots: totals?.ballots ?? null,
      faults: faults.faults,
      buckets: operations.buckets,
      whole: whole.buckets[0] ?? null,
      classes: latencies.classes,
    };
  }

  const { answer: data, error } = useLoader(
    () => (run.endNs > 0 && visibility.value !== 'hidden' ? [run.endNs, run.live] : null),
    load,
    { minIntervalMs: () => LIVE_MS, showsOutdated: true },
  );
  return { data, error };
}
