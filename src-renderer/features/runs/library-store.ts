import { until } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { readIntendedFormat, MAX_EXERCISE_FILE_CHARS } from '../../../src-main/api/index.ts';
import type {
  GivenLogs,
  NewRunRequest,
  RunId,
  ScenarioRunRequest,
  StartedRun,
  BrowserFile,
  Tour,
} from '../../../src-main/api/index.ts';
import { readTextFile } from '../../bridge/text-file.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge, useConnectionStore } from '../../stores/bridge.ts';
import { useComparisonRunStore } from '../../stores/other-run.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { useViewStore, type ViewName } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useCourseStore } from '../exercises/course-store.ts';
import { useExperimentsStore } from '../experiments/experiments-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { useTourStore } from '../tour/tour-store.ts';
import { selectFilesOfOneRun } from './files-of-one-run.ts';
import { useLogsDialogStore } from './logs-store.ts';
import { useNewRunNoticeStore } from './notices-store.ts';

const YAML = /\.ya?ml$/i;

/** The operation in progress, so that its button can show a busy state. */
type RunLibraryAction =
  | 'start'
  | 'scenario'
  | 'given-logs'
  | 'open'
  | 'file'
  | 'sample'
  | 'tour'
  | 'stop'
  | 'delete'
  | 'rename';

/** Actions that start, open, rename and delete runs, and the error from the last one that failed. */
export const useRunLibraryStore = defineStore('library', () => {
  const bridge = useBridge();
  const connection = useConnectionStore();
  const runs = useRunsStore();
  const run = useRunStore();
  const other = useComparisonRunStore();
  const view = useViewStore();
  const experiments = useExperimentsStore();
  const course = useCourseStore();
  const announcer = useAnnouncer();
  const place = useLocationStore();
  const settings = useSettingsStore();
  const notices = useNewRunNoticeStore();
  const tour = useTourStore();
  const logsDialog = useLogsDialogStore();
  const busy = ref<RunLibraryAction | null>(null);
  const error = ref<{ task: RunLibraryAction; text: string } | null>(null);
  /** True from the request for the only cluster until the window shows it. */
  const isStarting = ref(false);
  /** The live run, unless the user is still waiting for it to open. Only one cluster runs at a time. */
  const running = computed(() =>
    isStarting.value ? null : (runs.runs.find(({ status }) => status === 'live') ?? null),
  );
  /** Why no run can be opened or started now, or null. */
  const obstacle = computed(() => {
    if (connection.state === 'lost') return 'the connection to the lab is lost.';
    return busy.value === null ? null : 'another run is being opened or started.';
  });
  /**
   * The number of times the user had switched views when the last action started. If the user switches again
   * before the action finishes, the action does not change the view.
   */
  let choices = 0;
  let isCancelled = false;

  async function attempt<T>(task: RunLibraryAction, work: () => Promise<T>): Promise<T | undefined> {
    if (busy.value) return undefined;
    busy.value = task;
    error.value = null;
    isCancelled = false;
    ({ choices } = view);
    try {
      return await work();
    } catch (cause) {
      const text = formatError(cause);
      if (isCancelled) announcer.announce(text);
      else {
        error.value = { task, text };
        announcer.announceError(text);
      }
      return undefined;
    } finally {
      busy.value = null;
    }
  }

  /**
   * Opens a live or saved run. A trace that failed validation is not opened; its row in the Home view shows
   * the reason.
   */
  async function open(runId: RunId): Promise<void> {
    if (runs.byId.get(runId)?.status === 'refused') return;
    dismiss();
    await place.go({ runId, view: null });
  }

  async function openStarted(
    answer: StartedRun | null | undefined,
    firstView: ViewName | null = null,
  ): Promise<void> {
    if (!answer) return;
    const { runId, leftOut, hasRanges } = answer;
    if (leftOut !== undefined) notices.tell(runId, leftOut);
    await place.go({ runId, view: hasRanges ? 'ranges' : firstView }, choices);
  }

  /** Starts a cluster and shows it. Returns true if it started. */
  async function launch(task: RunLibraryAction, request: () => Promise<StartedRun>): Promise<boolean> {
    const hasStarted = await attempt(task, async () => {
      isStarting.value = running.value === null;
      try {
        await openStarted(await request(), 'cluster');
      } finally {
        isStarting.value = false;
      }
      return true;
    });
    return hasStarted ?? false;
  }

  async function start(form: NewRunRequest): Promise<void> {
    await launch('start', () => bridge.call('startRun', { ...form, ...settings.recording }));
  }

  async function startScenario(name: string, how: ScenarioRunRequest): Promise<void> {
    await launch('scenario', () => bridge.call('startScenario', { name, ...how, ...settings.recording }));
  }

  /**
   * Starts a scenario from the user's own file. `file` is the name used in error messages.
   * @returns True if the scenario started.
   */
  function startOwnScenario(file: string, text: string, how: ScenarioRunRequest = {}): Promise<boolean> {
    return launch('scenario', () =>
      bridge.call('startOwnScenario', { file, text, ...how, ...settings.recording }),
    );
  }

  /** True if the open run is live and has given logs. New logs replace such a run without asking. */
  const isGivenLogsRunning = computed(() => run.live && run.snapshot?.state.givenLogs !== undefined);

  async function startGivenLogs(logs: GivenLogs): Promise<void> {
    await launch('given-logs', async () => {
      if (isGivenLogsRunning.value && run.runId !== null) await bridge.call('stopRun', { runId: run.runId });
      return bridge.call('startGivenLogs', { logs: logs.map((log) => [...log]), ...settings.recording });
    });
  }

  /** Saves the run that the editor previews, and opens it. */
  async function openPreview(text: string, seed: number, firstView: ViewName): Promise<void> {
    await openStarted(await attempt('scenario', () => bridge.call('openPreview', { text, seed })), firstView);
  }

  function cancelScenario(): void {
    isCancelled = true;
    bridge.call('cancelScenario', {}).catch(() => undefined);
  }

  /** Opens a trace through the operating system's file dialog. */
  async function openDialog(): Promise<void> {
    await openStarted(await attempt('open', () => bridge.call('openTraceDialog', {})));
  }

  /**
   * Opens dropped or selected files. Files that may be server logs are imported together as one run, and the
   * others are opened one by one. YAML files come last, because a tour needs its trace.
   *
   * @param areResults True if the user was asked for packs and students' results.
   */
  async function openFiles(given: readonly BrowserFile[], areResults = false): Promise<void> {
    const files = await course.gather(given, areResults);
    // Buttons are disabled during another action, but files can be dropped at any time.
    while (busy.value !== null) await until(busy).toBeNull();
    const together = selectFilesOfOneRun(files);
    const alone = files.filter((file) => !together.includes(file));
    const isYaml = ({ name }: BrowserFile): boolean => YAML.test(name);
    for (const file of alone) if (!isYaml(file)) await openFile(file);
    const [first, ...others] = together;
    if (first !== undefined)
      await openStarted(await attempt('file', () => bridge.openFile(first, ...others)));
    for (const file of await course.openWithExercises(alone.filter(isYaml))) await openFile(file);
  }

  /**
   * Opens a file according to its content: a trace, a file to import, a scenario, an experiment, a tour, an
   * exercise pack or exercise results.
   */
  async function openFile(file: BrowserFile, how: ScenarioRunRequest = {}): Promise<void> {
    const isYaml = YAML.test(file.name);
    if (isYaml || /\.json$/i.test(file.name)) {
      // Do not read an oversized file here. The backend reports the error for it.
      const read =
        file.size > MAX_EXERCISE_FILE_CHARS ? '' : await readTextFile(file).catch((cause: Error) => cause);
      if (read instanceof Error) {
        await attempt('scenario', () => Promise.reject(read));
        return;
      }
      switch (readIntendedFormat(read)) {
        case 'quorum-lab/scenario':
          await startOwnScenario(file.name, read, how);
          return;
        case 'quorum-lab/tour':
          await startTour(() => bridge.call('openTour', { file: file.name, text: read }));
          return;
        case 'quorum-lab/pack':
        case 'quorum-lab/exercise':
          view.show('exercises');
          await course.open(file.name, read);
          return;
        case 'quorum-lab/exercise-results':
          await course.addResults(file);
          return;
        default:
          if (isYaml) return experiments.addFile(file);
      }
    }
    await openStarted(await attempt('file', () => bridge.openFile(file)));
  }

  /** Diagnoses pasted logs, or follows a pasted link. While a diagnosis is shown, offers to add the logs to it. */
  async function openPasted(text: string): Promise<void> {
    if (text.trim() === '')
      announcer.announce('The clipboard has no text. Copy the lines of a server log first.');
    else if (!(await place.goToLink(text))) {
      const shown = view.needsRun && run.hasServerClocks ? run.runId : null;
      if (shown !== null && (await logsDialog.offerToAdd(text, shown))) return;
      await openStarted(await attempt('file', () => bridge.openLogs(text)));
    }
  }

  /**
   * Loads a tour and starts it.
   * @param firstStep Returns the index of the step to start at.
   */
  async function startTour(load: () => Promise<Tour>, firstStep = (_: Tour) => 0): Promise<void> {
    const opened = await attempt('tour', load);
    if (opened) await tour.start(opened, firstStep(opened));
  }

  function openBundledTour(): Promise<void> {
    return startTour(() => bridge.call('openBundledTour', {}));
  }

  /** Plays the notes of the bundled sample run as a tour, from the first one that has a time range. */
  function openSample(): Promise<void> {
    return startTour(
      async () =>
        bridge.call('openTour', await bridge.call('tourOfRun', await bridge.call('openSample', {}))),
      ({ steps }) =>
        Math.max(
          0,
          steps.findIndex(({ range }) => range !== null),
        ),
    );
  }

  async function openSampleIncident(): Promise<void> {
    await openStarted(await attempt('sample', () => bridge.call('openSample', { name: 'incident' })));
  }

  /** Stops the live run, whether or not it is open. */
  async function stop(): Promise<void> {
    const runId = running.value?.runId;
    if (runId !== undefined) await attempt('stop', () => bridge.call('stopRun', { runId }));
  }

  async function rename(runId: RunId, title: string): Promise<void> {
    const summary = await attempt('rename', () => bridge.call('renameRun', { runId, title }));
    if (summary) runs.put(summary);
  }

  async function remove(runId: RunId): Promise<void> {
    const done = await attempt('delete', () => bridge.call('deleteRun', { runId }));
    if (done === undefined) return;
    if (run.runId === runId) run.close();
    if (other.runId === runId) other.forget();
    runs.drop(runId);
  }

  function dismiss(): void {
    error.value = null;
  }

  // An error belongs to the view in which the user saw it.
  watch(() => view.name, dismiss, { flush: 'sync' });

  return {
    busy,
    error,
    running,
    obstacle,
    open,
    start,
    stop,
    startScenario,
    startOwnScenario,
    isGivenLogsRunning,
    startGivenLogs,
    openPreview,
    cancelScenario,
    openDialog,
    openFile,
    openFiles,
    openPasted,
    openBundledTour,
    openSample,
    openSampleIncident,
    rename,
    remove,
    dismiss,
  };
});
