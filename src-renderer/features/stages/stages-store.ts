import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { ListedStage, StageOverview } from '../../../src-main/api/index.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { useLocationStore } from '../places/location-store.ts';
import { usePageParam } from '../../stores/place/page-params.ts';

/** How much time the Timeline shows before a failure that has no finding. */
const CONTEXT_NS = 2e9;
const MARGIN_NS = 50e6;

/** Holds the stages with the results of one program, and the stage that the user selected. */
export const useStagesStore = defineStore('stages', () => {
  const bridge = useBridge();
  const runs = useRunsStore();
  const location = useLocationStore();
  const { error, attempt } = useActionWithError();
  const overview = shallowRef<StageOverview | null>(null);
  /** The key of the program that the user selected. By default, the lab chooses. */
  const wantedKey = usePageParam('stages', 'program', null);
  const wantedStage = usePageParam('stages', 'stage', null);

  const stages = computed(() => overview.value?.stages ?? []);
  const program = computed(() => overview.value?.programs.find(({ key }) => key === overview.value?.shown));
  /** The running stage, if it tests the program that is shown. */
  const running = computed(() => {
    const { running: stage, shown } = overview.value ?? {};
    return stage && stage.key === shown ? stage : undefined;
  });
  /** The latest stage that did not pass. It stays selected while the user edits the program to fix it. */
  const latestFailure = computed(
    () =>
      stages.value
        .flatMap(({ name, result }) => (result && result.outcome !== 'passed' ? { name, ...result } : []))
        .sort((a, b) => b.finishedAt.localeCompare(a.finishedAt))[0],
  );
  const suggested = computed(
    () =>
      running.value?.name ?? latestFailure.value?.name ?? overview.value?.next ?? stages.value.at(-1)?.name,
  );
  const selected = computed(
    () =>
      stages.value.find(({ name }) => name === wantedStage.value) ??
      stages.value.find(({ name }) => name === suggested.value),
  );
  watch(
    [() => latestFailure.value?.finishedAt ?? '', () => program.value?.key, () => overview.value !== null],
    ([at, key], [atBefore, keyBefore, hadOverview]) => {
      // The first overview must not clear a stage that the URL selected.
      if (hadOverview && (at > atBefore || key !== keyBefore)) wantedStage.value = null;
    },
  );
  watch([() => selected.value?.name, () => program.value?.key], () => (error.value = null));

  /** Follows the results until the returned function is called. */
  function follow(): () => void {
    return watch(
      wantedKey,
      (key, _, onCleanup) =>
        onCleanup(
          bridge.subscribe(
            'stages',
            key === null ? {} : { key },
            (snapshot) => (overview.value = snapshot),
            (reason) => (error.value = reason),
          ),
        ),
      { immediate: true },
    );
  }

  /** Runs one stage, or those that have not passed. */
  function start(stage?: string): Promise<boolean> {
    const id = program.value?.id ?? '';
    wantedStage.value = stage ?? null;
    return attempt(() =>
      bridge.call('runStages', { program: id, ...(stage === undefined ? {} : { stage }) }),
    );
  }

  function stop(): Promise<boolean> {
    return attempt(() => bridge.call('stopStages', {}));
  }

  function clear(): Promise<boolean> {
    return attempt(() => bridge.call('clearStageResults', { key: overview.value?.shown ?? '' }));
  }

  function chooseProgram(): Promise<boolean> {
    return attempt(async () => {
      const before = runs.program;
      await runs.chooseProgram();
      if (runs.program !== before) wantedKey.value = null;
    });
  }

  /** Opens the Timeline of a stage's result at its finding, or at the time of its failure. */
  function openTrace({ name, result }: ListedStage): Promise<boolean> {
    return attempt(async () => {
      if (result === null) return;
      const { outcome } = result;
      const key = overview.value?.shown ?? '';
      const { runId, atNs } = await bridge.call('openStageTrace', { key, stage: name, outcome });
      const place = { runId, view: 'timeline' };
      if (outcome === 'violated') await location.go({ ...place, finding: 'first' });
      else if (atNs === null) await location.go(place);
      else
        await location.go({ ...place, atNs, fromNs: Math.max(0, atNs - CONTEXT_NS), toNs: atNs + MARGIN_NS });
    });
  }

  return {
    overview,
    stages,
    program,
    running,
    selected,
    wantedKey,
    wantedStage,
    error,
    follow,
    start,
    stop,
    clear,
    chooseProgram,
    openTrace,
  };
});
