import { defineStore } from 'pinia';
import { ref } from 'vue';
import { readDeclaredFormat, queryTrace, MAX_EXERCISE_FILE_CHARS } from '../../../src-main/api/index.ts';
import type { NewRunRequest, RunId, StartedRun, BrowserFile } from '../../../src-main/api/index.ts';
import type { RunLocation } from '../../../src-main/api/links.ts';
import { readTextFile } from '../../bridge/text-file.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useSettingsStore } from '../../stores/settings.ts';
import { useViewStore } from '../../stores/view.ts';
import { getErrorMessage } from '../../wording/format.ts';
import { useCourseStore } from '../exercises/course-store.ts';
import { useExperimentsStore } from '../experiments/experiments-store.ts';
import { useLocationStore } from '../places/location-store.ts';
import { selectFilesOfOneRun } from './files-of-one-run.ts';
import { useNewRunNoticeStore } from './notices-store.ts';

/** The operation in progress, so that its button can show a busy state. */
export type RunLibraryAction = 'start' | 'scenario' | 'open' | 'file' | 'sample' | 'delete' | 'rename';

/** Actions that start, open, rename and delete runs, and the error from the last one that failed. */
export const useRunLibraryStore = defineStore('library', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const run = useRunStore();
  const view = useViewStore();
  const experiments = useExperimentsStore();
  const course = useCourseStore();
  const announcer = useAnnouncer();
  const place = useLocationStore();
  const settings = useSettingsStore();
  const notices = useNewRunNoticeStore();
  const busy = ref<RunLibraryAction | null>(null);
  const error = ref<{ task: RunLibraryAction; text: string } | null>(null);
  /**
   * The number of times the user had switched views when the last action started. If the user switches again
   * before the action finishes, the action does not change the view.
   */
  let choices = 0;

  async function attempt<T>(task: RunLibraryAction, work: () => Promise<T>): Promise<T | undefined> {
    if (busy.value) return undefined;
    busy.value = task;
    error.value = null;
    ({ choices } = view);
    try {
      return await work();
    } catch (cause) {
      error.value = { task, text: getErrorMessage(cause) };
      announcer.announce(error.value.text);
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
    await run.open(runId);
    if (!view.needsRun) view.show(run.firstView);
  }

  async function openStarted(answer: StartedRun | null | undefined): Promise<void> {
    if (!answer) return;
    const { runId, leftOut } = answer;
    if (leftOut !== undefined) notices.tell(runId, leftOut);
    await place.go({ runId, view: null }, choices);
  }

  async function start(form: NewRunRequest): Promise<void> {
    await openStarted(
      await attempt('start', () => bridge.call('startRun', { ...form, ...settings.recording })),
    );
  }

  async function startScenario(name: string, stopAtFinding: boolean): Promise<void> {
    await openStarted(
      await attempt('scenario', () =>
        bridge.call('startScenario', { name, stopAtFinding, ...settings.recording }),
      ),
    );
  }

  /**
   * Starts a scenario from the user's own file. `file` is the name used in error messages.
   * @returns True if the scenario started.
   */
  async function startOwnScenario(file: string, text: string, stopAtFinding = false): Promise<boolean> {
    const answer = await attempt('scenario', () =>
      bridge.call('startOwnScenario', { file, text, stopAtFinding, ...settings.recording }),
    );
    await openStarted(answer);
    return answer !== undefined;
  }

  /** Opens a trace through the operating system's file dialog. */
  async function openDialog(): Promise<void> {
    await openStarted(await attempt('open', () => bridge.call('openTraceDialog', {})));
  }

  /**
   * Opens dropped or selected files. Files that may be server logs are imported together as one run, and the
   * others are opened one by one.
   */
  async function openFiles(files: readonly BrowserFile[]): Promise<void> {
    const together = selectFilesOfOneRun(files);
    for (const file of files) if (!together.includes(file)) await openFile(file);
    const [first, ...others] = together;
    if (first !== undefined)
      await openStarted(await attempt('file', () => bridge.openFile(first, ...others)));
  }

  /**
   * Opens a file according to its content: a trace, a file to import, a scenario, an experiment, an exercise
   * pack or exercise results.
   */
  async function openFile(file: BrowserFile, stopAtFinding = false): Promise<void> {
    const isYaml = /\.ya?ml$/i.test(file.name);
    if (isYaml || /\.json$/i.test(file.name)) {
      // Do not read an oversized file here. The backend reports the error for it.
      const read =
        file.size > MAX_EXERCISE_FILE_CHARS ? '' : await readTextFile(file).catch((cause: Error) => cause);
      if (read instanceof Error) {
        // Switch to the Home view, because that is where the error is displayed.
        view.show('home');
        await attempt('scenario', () => Promise.reject(read));
        return;
      }
      switch (readDeclaredFormat(read)) {
        case 'quorum-lab/scenario':
          view.show('home');
          await startOwnScenario(file.name, read, stopAtFinding);
          return;
        case 'quorum-lab/pack':
        case 'quorum-lab/exercise':
          view.show('exercises');
          await course.open(file.name, read);
          return;
        case 'quorum-lab/exercise-results':
          view.show('exercises');
          await course.gather(file.name, read);
          return;
        default:
          if (isYaml) return experiments.addFile(file);
      }
    }
    await openStarted(await attempt('file', () => bridge.openFile(file)));
  }

  /**
   * Opens the bundled sample run in the Timeline, at the first bookmark that has a saved time range.
   * @returns The id of the run, or undefined if it could not be opened.
   */
  async function openSample(): Promise<RunId | undefined> {
    const found = await attempt('sample', async () => {
      const { runId } = await bridge.call('openSample', {});
      const { bookmarks } = await queryTrace(bridge, runId, 'bookmarks', {});
      return { runId, bookmarks };
    });
    if (found === undefined) return undefined;
    const { runId, bookmarks } = found;
    let there: RunLocation = {};
    for (const { atNs, fromNs, toNs } of bookmarks.toReversed())
      if (fromNs !== null && toNs !== null) there = { atNs, fromNs, toNs };
    await place.go({ runId, view: 'timeline', ...there }, choices);
    return runId;
  }

  async function rename(runId: RunId, title: string): Promise<void> {
    const summary = await attempt('rename', () => bridge.call('renameRun', { runId, title }));
    if (summary) runs.put(summary);
  }

  async function remove(runId: RunId): Promise<void> {
    const done = await attempt('delete', () => bridge.call('deleteRun', { runId }));
    if (done === undefined) return;
    if (run.runId === runId) run.close();
    runs.drop(runId);
  }

  function dismiss(): void {
    error.value = null;
  }

  return {
    ...{ busy, error, open, start, startScenario, startOwnScenario },
    ...{ openDialog, openFile, openFiles, openSample, rename, remove, dismiss },
  };
});
