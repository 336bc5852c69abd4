import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import type { PublishedLatencyCurves, RunId } from '../../../src-main/api/index.ts';
import { getMeasuredEndNs, queryTrace } from '../../../src-main/api/index.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import type { LatencyData } from './latency-data.ts';
import { loadMeasuredClients } from './measured-clients.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

/** The latency data of another run that is overlaid on the open run. */
export interface OverlaidRun extends Pick<
  LatencyData,
  'elections' | 'leaderless' | 'measuredEndNs' | 'clients'
> {
  readonly runId: RunId;
  readonly title: string;
}

/** The maximum number of overlaid curves. There are six chart colours, and the open run uses one. */
export const MAX_OVERLAID_CURVES = 5;

/** The other runs and published curves that are overlaid on the latency distribution of the open run. */
export const useOverlaidCurvesStore = defineStore('overlay', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const dialogOpen = ref(false);
  const runs = useSessionState<readonly OverlaidRun[]>('overlaid-runs', []);
  const published = useSessionState<readonly PublishedLatencyCurves[]>('published-curves', []);
  /** The keys of the selected published curves, such as `election-latency/150-300`. */
  const curves = useSessionState<string[]>('overlaid-curves', []);
  const error = ref<string | null>(null);
  const count = computed(() => runs.value.length + curves.value.length);

  /** Opens the overlay dialog. Rejects if the published curves cannot be loaded. */
  async function open(): Promise<void> {
    dialogOpen.value = true;
    if (published.value.length === 0) published.value = (await bridge.call('listPublished', {})).published;
  }

  async function toggleRun(runId: RunId, title: string): Promise<void> {
    const others = runs.value.filter((other) => other.runId !== runId);
    if (others.length < runs.value.length) {
      runs.value = others;
      return;
    }
    try {
      const info = await queryTrace(bridge, runId, 'info', {});
      const [{ elections }, { leaderless }, clients] = await Promise.all([
        queryTrace(bridge, runId, 'elections', {}),
        queryTrace(bridge, runId, 'leaderless', {}),
        loadMeasuredClients((query, params) => queryTrace(bridge, runId, query, params)),
      ]);
      error.value = null;
      // Avoid adding the run twice if the user clicked it again while it was loading.
      if (runs.value.some((other) => other.runId === runId)) return;
      runs.value = [
        ...runs.value,
        {
          runId,
          title,
          elections,
          leaderless,
          measuredEndNs: getMeasuredEndNs(info),
          clients,
        },
      ];
    } catch (cause) {
      error.value = formatError(cause);
    }
  }

  function toggleCurve(key: string): void {
    curves.value = curves.value.includes(key)
      ? curves.value.filter((other) => other !== key)
      : [...curves.value, key];
  }

  // When the user opens a run that is overlaid on the chart, remove it from the list of overlays.
  watch(
    () => run.runId,
    (runId) => {
      runs.value = runs.value.filter((other) => other.runId !== runId);
    },
  );

  return { dialogOpen, runs, published, curves, error, count, open, toggleRun, toggleCurve };
});
