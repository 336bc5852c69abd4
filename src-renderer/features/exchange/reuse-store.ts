import { defineStore } from 'pinia';
import { ref } from 'vue';
import type { MethodParams, RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useDocumentsStore } from '../../stores/documents.ts';

type Kind = 'scenario' | 'exercise';

/** Turns a run into a scenario or an exercise, and opens the new file. Each action returns true if it did. */
export const useReuseStore = defineStore('reuse', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const documents = useDocumentsStore();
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

  return {
    busy,
    error,
    saveAsScenario: (runId: RunId) => create('scenario', () => bridge.call('scenarioOfRun', { runId })),
    makeExercise: (source: MethodParams<'draftExercise'>) =>
      create('exercise', () => bridge.call('draftExercise', source)),
  };
});
