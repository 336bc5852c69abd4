import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { EXPERIMENT_FILE_CHARS_MAX } from '../../../src-main/api/index.ts';
import type {
  ExperimentSummary,
  ResultsId,
  ExperimentRunSummary,
  RunningExperiment,
  ElectionTimeoutRange,
  MethodParams,
  BrowserFile,
} from '../../../src-main/api/index.ts';
import { readTextFile } from '../../bridge/text-file.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge, useConnectionStore } from '../../stores/bridge.ts';
import { makeStoreAppWide } from '../../stores/scope.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { listPresetPoints, type ExperimentPreset } from './presets.ts';
import { usePageParam } from '../../stores/place/page-params.ts';

/**
 * A UTF-8 file has at least as many bytes as characters, so this byte limit also enforces the character
 * limit.
 */
const FILE_BYTES_MAX = EXPERIMENT_FILE_CHARS_MAX;

/** Holds the available experiments, their past results and the running experiment. */
export const useExperimentsStore = makeStoreAppWide(
  defineStore('experiments', () => {
    const bridge = useBridge();
    const announcer = useAnnouncer();
    const view = useViewStore();
    const connection = useConnectionStore();
    const experiments = shallowRef<readonly ExperimentSummary[]>([]);
    const results = shallowRef<readonly ExperimentRunSummary[]>([]);
    const running = shallowRef<RunningExperiment | null>(null);
    const loaded = ref(false);
    /** `error` holds the last failed action's message, or the reason why an experiment ended early. */
    const { error, attempt } = useActionWithError();
    /** True while an experiment is being started. */
    const starting = ref(false);
    /** Why no experiment can be started now, or null if one can. */
    const obstacle = computed(() => {
      if (connection.state === 'lost') return 'The connection to the lab was lost.';
      return running.value === null && !starting.value ? null : 'An experiment is already running.';
    });
    /** The id of the experiment results that are open, or null while `page` is shown. */
    const openId = usePageParam('experiments', 'results', null);
    /** `questions`, `results`, `own` or the id of a question. Closing the open results returns to this page. */
    const page = usePageParam('experiments', 'page', 'questions');
    const own = computed(() => experiments.value.filter(({ isOwn }) => isOwn));
    const chosenName = usePageParam('experiments', 'experiment', '');
    /** The selected one of the user's own experiments. */
    const chosen = computed(() => own.value.find(({ name }) => name === chosenName.value) ?? own.value[0]);
    /** The validation error of the last opened file, with its line and column. */
    const fileError = ref<string | null>(null);
    const byId = computed(() => new Map(results.value.map((one) => [one.id, one])));

    let isListed = false;
    /** The last error that the backend reported. */
    let lastLabError: string | null = null;

    /** Subscribes to updates of the results, and returns a function that unsubscribes. */
    function look(): () => void {
      // The user's files may have been edited since they were listed.
      void load();
      return bridge.subscribe('experiments', {}, (snapshot) => {
        if (running.value !== null && snapshot.running === null) {
          const ended = snapshot.results.find(({ id }) => id === running.value?.id);
          announcer.announce(
            ended?.state === 'complete'
              ? `“${ended.title}” has finished.`
              : 'The experiment was interrupted.',
          );
        }
        // Every progress update resends the whole list, which rarely changes, so avoid needless re-rendering.
        if (JSON.stringify(snapshot.results) !== JSON.stringify(results.value))
          results.value = snapshot.results;
        running.value = snapshot.running;
        if (snapshot.error !== lastLabError) {
          if (snapshot.error !== null || error.value === lastLabError) error.value = snapshot.error;
          lastLabError = snapshot.error;
        }
        loaded.value = true;
      });
    }

    async function load(): Promise<void> {
      try {
        const listed = (await bridge.call('listExperiments', {})).experiments;
        // A form resets its fields when it gets another object, so unchanged experiments keep theirs.
        const known = new Map(experiments.value.map((one) => [JSON.stringify(one), one]));
        experiments.value = listed.map((one) => known.get(JSON.stringify(one)) ?? one);
        isListed = true;
      } catch (cause) {
        error.value = formatError(cause);
      }
    }

    function show(next: string): void {
      page.value = next;
      openId.value = null;
    }
    function choose(name: string): void {
      chosenName.value = name;
      fileError.value = null;
    }

    /** Adds a dropped or opened file to the user's experiments and selects it. */
    async function addFile(file: BrowserFile): Promise<void> {
      view.show('experiments');
      show('own');
      fileError.value = null;
      try {
        if (file.size > FILE_BYTES_MAX)
          throw new Error(
            `${file.name}: an experiment file must not be larger than ${FILE_BYTES_MAX / 1024} KiB.`,
          );
        const text = await readTextFile(file);
        const { experiment } = await bridge.call('addExperiment', { file: file.name, text });
        experiments.value = [...without(experiment.name), experiment];
        chosenName.value = experiment.name;
        announcer.announce(`“${experiment.title}” is ready to run.`);
      } catch (cause) {
        fileError.value = formatError(cause);
        announcer.announceError(fileError.value);
      }
    }
    function without(name: string): ExperimentSummary[] {
      return experiments.value.filter((one) => one.name !== name);
    }

    async function start(request: MethodParams<'startExperiment'>): Promise<void> {
      starting.value = true;
      await attempt(async () => {
        openId.value = (await bridge.call('startExperiment', request)).resultsId;
      });
      starting.value = false;
    }
    /** Runs a built-in experiment in the simulation. */
    async function startPreset(preset: ExperimentPreset): Promise<void> {
      starting.value = true;
      if (!isListed) await load();
      const grid = experiments.value.find(({ name }) => name === preset.name)?.grid;
      if (grid)
        await start({
          name: preset.name,
          engine: 'simulation',
          trials: preset.trials,
          points: listPresetPoints(grid, preset),
        });
      starting.value = false;
    }
    /**
     * Generates an experiment that compares the given election timeout ranges, adds it to the user's
     * experiments and runs it.
     */
    async function compareTimeouts(ranges: ElectionTimeoutRange[]): Promise<void> {
      starting.value = true;
      await attempt(async () => {
        const { experiment } = await bridge.call('compareTimeouts', { ranges });
        experiments.value = [...without(experiment.name), experiment];
        chosenName.value = experiment.name;
        await start({ name: experiment.name, engine: 'simulation', trials: experiment.trials });
      });
      starting.value = false;
    }
    /** Tests the claims with these ids, or all claims if the list is empty. */
    async function measureClaims(claims: string[]): Promise<void> {
      starting.value = true;
      await attempt(() => bridge.call('measureClaims', { claims }));
      starting.value = false;
    }
    const resume = (resultsId: ResultsId): Promise<boolean> =>
      attempt(() => bridge.call('resumeExperiment', { resultsId }));
    const stop = (): Promise<boolean> => attempt(() => bridge.call('stopExperiment', {}));

    return {
      experiments,
      results,
      running,
      loaded,
      error,
      starting,
      openId,
      page,
      obstacle,
      own,
      chosen,
      fileError,
      byId,
      look,
      load,
      show,
      choose,
      addFile,
      start,
      startPreset,
      compareTimeouts,
      measureClaims,
      resume,
      stop,
    };
  }),
);
