import { useDocumentVisibility } from '@vueuse/core';
import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type {
  BallotOutcomeCounts,
  ElectionRow,
  FaultRow,
  LeaderlessPeriodRow,
  OperationBucket,
  QueryResult,
} from '../../../src-main/api/index.ts';
import { useQueryLoop } from '../../stores/query-loop.ts';
import { useRunStore } from '../../stores/run.ts';
import { getErrorMessage } from '../../wording/format.ts';
import { chooseRunBuckets } from './run-buckets.ts';

/** All the data that the Latency view shows, loaded from the trace in one pass. */
export interface LatencyData {
  readonly endNs: number;
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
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
  const data = shallowRef<LatencyData | null>(null);
  const error = ref<string | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastMs = -Infinity;

  function scheduleLoad(): void {
    if (timer !== undefined) return;
    const delayMs = Math.max(0, lastMs + LIVE_MS - performance.now());
    timer = setTimeout(() => {
      timer = undefined;
      void load();
    }, delayMs);
  }

  const load = useQueryLoop(
    () => run.runId !== null && run.endNs > 0 && visibility.value !== 'hidden',
    query,
  );
  async function query(): Promise<void> {
    const [runId, endNs] = [run.runId, Math.ceil(run.endNs)];
    lastMs = performance.now();
    try {
      const buckets = chooseRunBuckets(endNs);
      const [elections, leaderless, faults, operations, whole, latencies, totals] = await Promise.all([
        run.query('elections', {}),
        run.query('leaderless', {}),
        run.query('faults', {}),
        run.query('operationBuckets', buckets.chart),
        run.query('operationBuckets', buckets.whole),
        run.query('latencies', {}),
        run.words.isLed ? null : run.query('totals', {}),
      ]);
      if (run.runId !== runId) return;
      data.value = {
        endNs,
        elections: elections.elections,
        leaderless: leaderless.leaderless,
        ballots: totals?.ballots ?? null,
        faults: faults.faults,
        buckets: operations.buckets,
        whole: whole.buckets[0] ?? null,
        classes: latencies.classes,
      };
      error.value = null;
    } catch (cause) {
      if (run.runId === runId) error.value = getErrorMessage(cause);
    } finally {
      if (run.live && data.value?.endNs !== Math.ceil(run.endNs)) scheduleLoad();
    }
  }

  watch(
    () => run.runId,
    () => {
      data.value = null;
      error.value = null;
      lastMs = -Infinity;
    },
    { flush: 'sync' },
  );
  watch([() => run.runId, () => run.endNs, () => run.live, visibility], scheduleLoad, { immediate: true });
  onScopeDispose(() => clearTimeout(timer));
  return { data, error };
}
