import { defineStore } from 'pinia';
import { ref, shallowRef, watch } from 'vue';
import type { Incident, IncidentSummary, TraceInfo } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { getErrorMessage } from '../../wording/format.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { getCloseUpRange } from './close-up.ts';
import { loadSummary } from './load-summary.ts';

/** The summary of the open run. */
export const useSummaryStore = defineStore('summary', () => {
  const run = useRunStore();
  const checks = useChecksStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const views = useViewStore();
  const summary = shallowRef<IncidentSummary | null>(null);
  /** The run as it was when the summary was loaded. A live run has grown since. */
  const info = shallowRef<TraceInfo | null>(null);
  const error = ref<string | null>(null);
  /** Identifies the latest load, so that the result of an earlier one is dropped. */
  let loads = 0;

  async function load(): Promise<void> {
    const own = ++loads;
    try {
      const loaded = await loadSummary(run.query, checks.check);
      const loadedInfo = await run.query('info', {});
      if (own !== loads) return;
      info.value = loadedInfo;
      summary.value = loaded;
      error.value = null;
    } catch (cause) {
      if (own === loads) error.value = getErrorMessage(cause);
    }
  }

  /** Shows an incident in the Timeline, with the cursor at its start or at the given event. */
  function show(incident: Incident, event?: Pick<Incident['evidence'][number], 'id' | 'atNs'>): void {
    if (info.value === null) return;
    const { fromNs, toNs } = getCloseUpRange(incident, info.value);
    const atNs = event?.atNs ?? incident.atNs;
    cursor.pause();
    timeline.show(Math.min(fromNs, atNs), Math.max(toNs, atNs), 0.02);
    cursor.seek(atNs);
    if (event) selection.select('event', event.id);
    else selection.clear();
    views.show('timeline');
  }

  watch(
    () => run.runId,
    () => {
      loads++;
      summary.value = null;
      info.value = null;
      error.value = null;
    },
    { flush: 'sync' },
  );

  return { summary, info, error, load, show };
});
