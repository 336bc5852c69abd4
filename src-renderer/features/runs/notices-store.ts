import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useRunStore } from '../../stores/run.ts';

/** The notice about a newly started run, kept until the user dismisses it. */
export const useNoticesStore = defineStore('run-notices', () => {
  const run = useRunStore();
  const announcer = useAnnouncer();
  const told = shallowRef<{ readonly runId: RunId; readonly text: string } | null>(null);
  const text = computed(() => (told.value?.runId === run.runId ? (told.value?.text ?? null) : null));

  function tell(runId: RunId, what: string): void {
    told.value = { runId, text: what };
    announcer.announce(what);
  }
  function dismiss(): void {
    told.value = null;
  }
  return { text, tell, dismiss };
});
