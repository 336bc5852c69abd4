import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { GalleryIncident, RunId, Tour } from '../../../src-main/api/index.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge, useConnectionStore } from '../../stores/bridge.ts';
import { useComparisonRunStore } from '../../stores/other-run.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { WHOLE_RUN } from '../../stores/place/what-if-place.ts';
import { useCompareStore } from '../compare/compare-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useTourStore } from '../tour/tour-store.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useSessionState } from '../../stores/place/session-state.ts';

/** The scenario that the lab is running for the gallery. */
export interface GalleryTask {
  readonly incident: GalleryIncident;
  readonly scenario: string;
  /** When the user asked for it, as a value of `performance.now()`. */
  readonly startedMs: number;
}

interface FinishedRun {
  readonly runId: RunId;
  readonly tour: Tour;
}

/** Adds a last step that repeats the mechanism and names the fix. */
function appendFixStep(tour: Tour, { mechanism, fix }: GalleryIncident): Tour {
  const closing = tour.steps.slice(-1).map((last) => ({
    ...last,
    title: 'The mechanism and its fix',
    text: `${mechanism}\n\nThe fix: ${fix.title}. ${fix.text}`,
    play: null,
    highlight: [],
  }));
  return { ...tour, steps: [...tour.steps, ...closing] };
}

/** Lists the well-known incidents, plays them as tours, and compares each with its fix. */
export const useGalleryStore = defineStore('gallery', () => {
  const bridge = useBridge();
  const connection = useConnectionStore();
  const announcer = useAnnouncer();
  const view = useViewStore();
  const run = useRunStore();
  const other = useComparisonRunStore();
  const compare = useCompareStore();
  const place = useLocationStore();
  const tour = useTourStore();
  const incidents = shallowRef<readonly GalleryIncident[]>([]);
  const wantedName = usePageParam('incidents', 'story', null);
  const selected = computed(
    () => incidents.value.find(({ name }) => name === wantedName.value) ?? incidents.value[0],
  );
  const task = shallowRef<GalleryTask | null>(null);
  /** Why the last action failed. `name` is its incident, or null if the list could not be loaded. */
  const error = shallowRef<{ name: string | null; text: string } | null>(null);
  /** The incident's name for each pair of runs that was compared, by both run ids. */
  const pairs = useSessionState<Readonly<Record<string, string>>>('compared-fixes', {});
  const comparedName = computed(() => pairs.value[`${run.runId} ${other.runId}`]);
  /** The incident that Compare shows together with its fix, if it does. */
  const compared = computed(() => incidents.value.find(({ name }) => name === comparedName.value));
  /** Why no incident can be run now, or null. */
  const obstacle = computed(() => {
    if (connection.state === 'lost') return 'the connection to the lab is lost.';
    return task.value && `“${task.value.incident.title}” is running.`;
  });
  let isCancelled = false;

  async function load(): Promise<void> {
    if (incidents.value.length > 0) return;
    try {
      incidents.value = (await bridge.call('listIncidents', {})).incidents;
      error.value = null;
    } catch (cause) {
      error.value = { name: null, text: formatError(cause) };
    }
  }

  /** Runs the scenarios in order. Returns no runs after an error, or if the user has cancelled or left the page. */
  async function runAll(incident: GalleryIncident, ...scenarios: string[]): Promise<FinishedRun[]> {
    if (task.value) return [];
    wantedName.value = incident.name;
    error.value = null;
    isCancelled = false;
    if (view.name !== 'what-if') view.show('incidents');
    const page = view.name;
    const startedMs = performance.now();
    const finished: FinishedRun[] = [];
    try {
      for (const scenario of scenarios) {
        task.value = { incident, scenario, startedMs };
        finished.push(await bridge.call('runIncident', { name: scenario }));
        if (isCancelled) return [];
      }
      if (view.name === page && selected.value?.name === incident.name) return finished;
      announcer.announce(`“${incident.title}” is ready. Open it again under Learn.`);
    } catch (cause) {
      if (isCancelled) return [];
      error.value = { name: incident.name, text: formatError(cause) };
      announcer.announceError(error.value.text);
    } finally {
      task.value = null;
    }
    return [];
  }

  /** Plays notes as a tour. The button of its last step has the given label, and runs `command`. */
  function play(incident: GalleryIncident, notes: Tour, label: string, command: string): Promise<void> {
    const ending = { label, command };
    return tour.start(notes, 0, { subject: incident.name, ending, showsClients: true });
  }

  async function watchIncident(incident: GalleryIncident): Promise<void> {
    const [failed] = await runAll(incident, incident.name);
    if (failed) await play(incident, appendFixStep(failed.tour, incident), 'Try the fix', 'incidents.fix');
  }

  async function watchFix(incident: GalleryIncident): Promise<void> {
    const [fixed] = await runAll(incident, incident.fixedName);
    if (fixed) await play(incident, fixed.tour, 'Compare', 'incidents.compare-fix');
  }

  /** Opens What if for the run of the incident. The lab recognises the run, and tries its fix. */
  async function tryFix(incident: GalleryIncident): Promise<void> {
    const [failed] = await runAll(incident, incident.name);
    if (!failed) return;
    tour.leave();
    await place.navigate(() => place.go({ runId: failed.runId, view: 'what-if', incident: WHOLE_RUN }));
  }

  async function compareFix(incident: GalleryIncident): Promise<void> {
    const [failed, fixed] = await runAll(incident, incident.name, incident.fixedName);
    if (!failed || !fixed) return;
    // An open tour of one of these runs would cover the comparison.
    tour.leave();
    pairs.value = { ...pairs.value, [`${failed.runId} ${fixed.runId}`]: incident.name };
    await place.navigate(() => compare.start(failed.runId, fixed.runId, 'whole', { plays: true }));
  }

  async function cancel(): Promise<void> {
    if (!task.value) return;
    isCancelled = true;
    await bridge.call('cancelIncident', { name: task.value.scenario });
  }

  // After a reload, an open tour or comparison needs its incident.
  watch(
    () => tour.extras?.subject ?? comparedName.value,
    (name) => name && load(),
    { immediate: true },
  );

  return {
    incidents,
    wantedName,
    selected,
    task,
    error,
    compared,
    obstacle,
    load,
    watchIncident,
    watchFix,
    tryFix,
    compareFix,
    cancel,
  };
});
