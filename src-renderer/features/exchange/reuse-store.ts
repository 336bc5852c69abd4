import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import {
  findExerciseObstacle,
  findScenarioObstacle,
  getScenarioOfRanges,
  type MethodParams,
  type RunId,
  type TraceInfo,
} from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { useRunsStore } from '../../stores/runs.ts';

type Kind = 'scenario' | 'exercise';

/** Turns a run into a scenario or an exercise, and opens the new file. Each action returns true if it did. */
export const useReuseStore = defineStore('reuse', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const documents = useDocumentsStore();
  const runs = useRunsStore();
  const { error, attempt } = useActionWithError();
  /** The kind of file that is being written. */
  const busy = ref<Kind | null>(null);

  async function create(kind: Kind, write: () => Promise<{ text: string }>): Promise<boolean> {
    if (busy.value !== null) return false;
    busy.value = kind;
    announcer.announce(`Writing the ${kind}…`);
    let isCreated = false;
    await attempt(async () => (isCreated = await documents.create(kind, (await write()).text)));
    if (isCreated) announcer.announce(`The ${kind} was saved under “My ${kind}s”.`);
    busy.value = null;
    return isCreated;
  }

  const profiles = computed(() => runs.profiles.map(({ name }) => name));

  return {
    // Both are false until the run's details and the lab's profiles have been loaded.
    canSaveAsScenario: (info: TraceInfo | null) =>
      info !== null && (getScenarioOfRanges(info) !== null || !findScenarioObstacle(info, profiles.value)),
    canMakeExercise: (info: TraceInfo | null) => info !== null && !findExerciseObstacle(info, profiles.value),
    busy,
    error,
    saveAsScenario: (runId: RunId) => create('scenario', () => bridge.call('scenarioOfRun', { runId })),
    makeExercise: (source: MethodParams<'draftExercise'>) =>
      create('exercise', () => bridge.call('draftExercise', source)),
  };
});
