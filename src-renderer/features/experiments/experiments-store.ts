import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { EXPERIMENT_FILE_CHARS_MAX } from '../../../src-main/api/index.ts';
import type {
  ExperimentResults,
  ExperimentSummary,
  FigureChoice,
  QuestionFile,
  RealRun,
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

type StartRequest = MethodParams<'startExperiment'>;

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
    /**
     * `questions`, `studies`, `results`, `claims`, `own` or the id of a study. Closing the open results returns to this page. On the
     * page `answer`, the open results are shown below the question form.
     */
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
            view.name === 'experiments' && openId.value === ended?.id ? 'screen-readers' : 'everyone',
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
      fileError.value = null;
    }
    /** Shows the options of one of the user's experiments. */
    function showOwn(name: string): void {
      chosenName.value = name;
      show('own');
    }

    /** Adds a dropped or opened file to the user's experiments and selects it. */
    async function addFile(file: BrowserFile): Promise<void> {
      view.show('experiments');
      try {
        if (file.size > FILE_BYTES_MAX)
          throw new Error(
            `${file.name}: an experiment file must not be larger than ${FILE_BYTES_MAX / 1024} KiB.`,
          );
        const text = await readTextFile(file);
        const experiment = await add(file.name, text);
        showOwn(experiment.name);
        announcer.announce(`“${experiment.title}” is ready to run.`);
      } catch (cause) {
        show('questions');
        fileError.value = formatError(cause);
        announcer.announceError(fileError.value);
      }
    }
    async function add(file: string, text: string): Promise<ExperimentSummary> {
      return list((await bridge.call('addExperiment', { file, text })).experiment);
    }
    function list(experiment: ExperimentSummary): ExperimentSummary {
      experiments.value = [...experiments.value.filter(({ name }) => name !== experiment.name), experiment];
      return experiment;
    }
    /** Adds a generated file to the user's experiments. Returns undefined if that fails. */
    async function storeFile({ file, text }: QuestionFile): Promise<ExperimentSummary | undefined> {
      let stored: ExperimentSummary | undefined;
      await attempt(async () => (stored = await add(file, text)));
      return stored;
    }

    /** Runs an action that starts an experiment. No other can be started meanwhile. */
    async function whileStarting(action: () => Promise<unknown>): Promise<void> {
      starting.value = true;
      await attempt(action);
      starting.value = false;
    }
    /** Starts an experiment and opens its results, on `figure` if that is given. */
    async function begin(request: StartRequest, figure?: FigureChoice, isAnswer = false): Promise<void> {
      const { resultsId } = await bridge.call('startExperiment', request);
      if (figure) await bridge.call('saveFigureChoice', { resultsId, choice: { ...figure } });
      if (isAnswer) page.value = 'answer';
      else if (page.value === 'answer') page.value = 'questions';
      openId.value = resultsId;
    }
    const start = (request: StartRequest, figure?: FigureChoice): Promise<void> =>
      whileStarting(() => begin(request, figure));
    /** Stores a generated file and runs it in the simulation. With `isAnswer`, its results are shown below the form. */
    const startFile = (
      { file, text, figure }: Pick<QuestionFile, 'file' | 'text' | 'figure'>,
      isAnswer = false,
    ): Promise<void> =>
      whileStarting(async () => {
        const { name, trials } = await add(file, text);
        await begin({ name, engine: 'simulation', trials }, figure, isAnswer);
      });
    /** Runs the file of simulated results again. If that file has changed, the text that ran is stored as a new one. */
    const repeatOnProcesses = (
      results: ExperimentResults,
      run: RealRun,
      figure: FigureChoice,
    ): Promise<void> =>
      whileStarting(async () => {
        const { origin } = await bridge.call('experimentOrigin', { resultsId: results.id });
        const { name } =
          origin?.isChanged === false ? origin : await add(`${results.title}.yaml`, results.text);
        const points = results.points.map(({ point }) => point);
        const selection = {
          name,
          engine: 'process',
          points,
          ...(run.system && { system: run.system }),
        } as const;
        const { unobservable } = await bridge.call('previewExperiment', selection);
        await begin(
          { ...selection, without: [...unobservable], trials: run.trials },
          figure,
          page.value === 'answer',
        );
      });
    /** Runs a built-in experiment in the simulation. */
    const startPreset = (preset: ExperimentPreset): Promise<void> =>
      whileStarting(async () => {
        if (!isListed) await load();
        const { name, trials, figure } = preset;
        const grid = experiments.value.find((one) => one.name === name)?.grid;
        if (grid)
          await begin({ name, engine: 'simulation', trials, points: listPresetPoints(grid, preset) }, figure);
      });
    /** Generates an experiment that compares election timeout ranges, adds it to the user's experiments and runs it. */
    const compareTimeouts = (ranges: ElectionTimeoutRange[]): Promise<void> =>
      whileStarting(async () => {
        const { name, trials } = list((await bridge.call('compareTimeouts', { ranges })).experiment);
        await begin({ name, engine: 'simulation', trials });
      });
    /** Tests the claims with these ids, or all claims if the list is empty. */
    const measureClaims = (claims: string[]): Promise<void> =>
      whileStarting(() => bridge.call('measureClaims', { claims }));
    const resume = (resultsId: ResultsId): Promise<void> =>
      whileStarting(() => bridge.call('resumeExperiment', { resultsId }));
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
      showOwn,
      addFile,
      storeFile,
      start,
      startFile,
      repeatOnProcesses,
      startPreset,
      compareTimeouts,
      measureClaims,
      resume,
      stop,
    };
  }),
);
