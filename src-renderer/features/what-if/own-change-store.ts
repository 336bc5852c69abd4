import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import {
  createSettingsDraft,
  resolveSettings,
  type SettingsDraft,
} from '../cluster-settings/resolve-settings.ts';
import { useWhatIfStore, type OwnChange } from './what-if-store.ts';

/** The form "Try your own change". It keeps its values for the next try on the same incident. */
export const useOwnChangeStore = defineStore('own-change', () => {
  const run = useRunStore();
  const runs = useRunsStore();
  const whatIf = useWhatIfStore();
  const draft = ref<SettingsDraft | null>(null);
  const isOpen = ref(false);
  const problem = computed(() => (draft.value && resolveSettings(draft.value, runs).problem?.text) ?? null);
  /** The settings that differ from the cluster as it was, or null if none does. */
  const change = computed<OwnChange | null>(() => {
    if (draft.value === null) return null;
    const { original, nodes, protocol, profile } = draft.value;
    const changed = {
      ...(nodes !== original.nodes && { nodes }),
      ...(protocol !== original.protocol && { protocol }),
      ...(profile !== original.profile && { profile }),
      ...resolveSettings(draft.value, runs).changed,
    };
    return Object.keys(changed).length > 0 ? changed : null;
  });

  function begin(): void {
    if (!whatIf.result) return;
    const { nodes, protocol, profile, ...options } = whatIf.result.settings;
    runs.ensureChoices();
    draft.value ??= createSettingsDraft({ nodes, protocol, profile, options });
    isOpen.value = true;
  }

  function start(): void {
    if (change.value === null || problem.value !== null) return;
    isOpen.value = false;
    whatIf.compute(change.value);
  }

  watch([() => run.runId, () => whatIf.incident], () => {
    draft.value = null;
    isOpen.value = false;
  });

  return { draft, isOpen, problem, change, begin, start };
});
