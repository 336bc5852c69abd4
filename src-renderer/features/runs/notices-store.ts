import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useRunStore } from '../../stores/run.ts';

/** The notice about a newly started run, kept until the user dismisses it. */
export const useNewRunNoticeStore = defineStore('run-notices', () => {
  const run = useRunStore();
  const announcer = useAnnouncer();
  const notice = shallowRef<{ readonly runId: RunId; readonly text: string } | null>(null);
  const text = computed(() => (notice.value?.runId === run.runId ? (notice.value?.text ?? null) : null));

  function tell(runId: RunId, what: string): void {
    notice.value = { runId, text: what };
    announcer.announce(what);
  }
  function dismiss(): void {
    notice.value = null;
  }
  return { text, tell, dismiss };
});
