import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { computeGroupOutages } from '../../../src-main/api/index.ts';
import { findLastChangeNs, getRangeStates } from '../../../src-main/explain/ranges/range-states.ts';
import { mapNodesToZones } from '../../../src-main/explain/wording/zones.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useViewStore } from '../../stores/view.ts';
import { useLocationStore } from '../places/location-store.ts';

/** All ranges of the open run, and the opening of one of them. */
export const useRangesStore = defineStore('ranges', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const view = useViewStore();
  const cursor = useCursorStore();
  const place = useLocationStore();
  const announcer = useAnnouncer();
  const { answer: overview, error } = useTraceQuery('groups', () => (run.info?.groups ? {} : null));
  const zones = computed(() => mapNodesToZones(run.info?.zones, overview.value?.nodes ?? []));
  const outages = computed(() => overview.value && computeGroupOutages(overview.value));
  const changedNs = computed(() => (overview.value ? findLastChangeNs(overview.value, cursor.atNs) : 0));
  /** The states at the cursor. During playback, they are computed again only after a change. */
  const states = computed(
    () => overview.value && outages.value && getRangeStates(overview.value, outages.value, changedNs.value),
  );
  /** Why only the range in the trace can be opened, or null if all can. */
  const obstacle = computed(() => {
    const only = `holds the events of range ${run.info?.groups?.selected} only`;
    if (!HAS_LAB) return `This replay page ${only}. To open another range, open the trace in Quorum Lab.`;
    return run.info?.scenario === null
      ? `This trace ${only}. It has no scenario, so the other ranges cannot be opened.`
      : null;
  });
  /** The range that the lab is simulating, and the progress from 0 to 1. */
  const opening = shallowRef<{ readonly group: number; readonly share: number } | null>(null);
  /** Why the last range could not be opened. */
  const problem = ref<string | null>(null);
  let unsubscribe: (() => void) | undefined;

  /** Shows a range in the Cluster view, at the time of the cursor. */
  function open(group: number): void {
    const { runId } = run;
    if (runId === null || opening.value?.group === group) return;
    cancel();
    if (group === overview.value?.selected) return view.show('cluster');
    if (obstacle.value !== null) return announcer.announce(obstacle.value);
    opening.value = { group, share: 0 };
    announcer.announce(`Opening range ${group}.`, 'screen-readers');
    unsubscribe = bridge.subscribe(
      'openRange',
      { runId, group },
      (snapshot) => {
        if (opening.value?.group !== group) return;
        if ('share' in snapshot) opening.value = { group, share: snapshot.share };
        else {
          cancel();
          void place.go({ runId: snapshot.runId, view: 'cluster', atNs: cursor.atNs });
        }
      },
      (reason) => {
        cancel();
        problem.value = `Cannot open range ${group}. ${reason}`;
      },
    );
  }

  function cancel(): void {
    unsubscribe?.();
    unsubscribe = undefined;
    opening.value = problem.value = null;
  }

  function seek(atNs: number): void {
    cursor.pauseAt(atNs);
  }

  watch(() => run.runId, cancel, { flush: 'sync' });

  return { overview, zones, error, outages, states, obstacle, opening, problem, open, cancel, seek };
});
