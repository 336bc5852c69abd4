import {
  loadWritesAnswer,
  type WritesAnswer,
} from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import type { Loader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { hasOperations, type LatencyData } from './latency-data.ts';
import { usePacedLoader } from '../../stores/paced-loader.ts';

const LIVE_INTERVAL_MS = 4_000;

/**
 * Loads the headline and the sentence of the Writes half.
 *
 * @param data Returns null while that half is not shown.
 */
export function useWritesAnswer(data: () => LatencyData | null): Loader<WritesAnswer> {
  const run = useRunStore();
  const incidents = useIncidentsStore();
  return usePacedLoader(
    () => {
      const shown = data();
      if (!shown || !hasOperations(shown)) return null;
      return [shown.kinds.hasWrites, shown.buckets.some(({ acknowledged }) => acknowledged > 0)];
    },
    () => {
      // The stored incidents of a live run change with its faults and leaders, but not with its latency.
      const { loaded } = incidents;
      const isCurrent = !run.live && loaded?.run.info.durationNs === run.endNs;
      return loadWritesAnswer(incidents.bindQuery(), isCurrent ? loaded : undefined);
    },
    { endNs: () => data()?.endNs, intervalMs: LIVE_INTERVAL_MS },
  );
}
