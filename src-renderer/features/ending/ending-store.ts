import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useAsked } from '../../stores/asked.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { formatMoment } from '../../wording/time.ts';
import { toldMoments, type ToldMoment } from './moment-words.ts';

/** How the open run ended, once it has. Its cursor stands at the first key moment until somebody chooses another. */
export const useEndingStore = defineStore('ending', () => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const announcer = useAnnouncer();
  const isOver = computed(
    () => run.info !== null && run.summary !== null && !run.live && run.snapshot === null,
  );
  const verdict = computed(() => (isOver.value ? run.summary?.verdict : undefined));
  const { answer } = useAsked('keyMoments', () => (isOver.value ? {} : null));
  // Logs of servers tell of no clients, and an incident is often more than one loss.
  const { answer: stretches } = useAsked('leaderless', () => (isOver.value && !run.hasClients ? {} : null));
  const moments = computed(() =>
    answer.value === null
      ? []
      : toldMoments(answer.value, verdict.value, run.words, stretches.value?.leaderless.slice(1)),
  );

  watch(answer, (found) => {
    if (found !== null) cursor.suggest(moments.value[0]?.atNs ?? found.upNs);
  });

  function show({ atNs, text, item }: ToldMoment): void {
    cursor.pause();
    cursor.seek(atNs);
    if (item === undefined) selection.clear();
    else selection.select(item.kind, item.id);
    announcer.announce(`${formatMoment(atNs, 6)}: ${text}`);
  }

  return { isOver, verdict, moments, show };
});
