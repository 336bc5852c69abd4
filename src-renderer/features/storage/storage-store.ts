import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { CleanupResult, StorageUsage } from '../../../src-main/api/index.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';

/** The size of the data folder, and the state of the dialog that frees space. */
export const useStorageStore = defineStore('storage', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const usage = shallowRef<StorageUsage | null>(null);
  const isOpen = ref(false);
  /** Selects the saved runs to delete. Null keeps them all. */
  const olderThanDays = ref<number | null>(null);
  const isDeleting = ref(false);
  const result = shallowRef<CleanupResult | null>(null);
  const error = ref<string | null>(null);
  let measuredMs = -Infinity;

  const {
    answer: plan,
    error: planError,
    isLoading,
    reload,
  } = useLoader(
    () => (olderThanDays.value === null ? {} : { olderThanDays: olderThanDays.value }),
    (selection) => bridge.call('planCleanup', selection),
    { source: () => (isOpen.value && result.value === null ? 'data folder' : null) },
  );

  /** Measures the data folder, unless that was done within the last `ageMsMax`. */
  async function measure(ageMsMax = 0): Promise<void> {
    if (performance.now() - measuredMs < ageMsMax) return;
    measuredMs = performance.now();
    usage.value = await bridge.call('measureStorage', {}).catch(() => null);
  }

  function open(): void {
    if (!isDeleting.value) olderThanDays.value = result.value = error.value = null;
    isOpen.value = true;
    void measure();
  }

  /** Deletes the items that the dialog lists. */
  async function free(): Promise<void> {
    if (plan.value === null) return;
    isDeleting.value = true;
    error.value = null;
    try {
      result.value = await bridge.call('freeSpace', { planId: plan.value.planId });
      if (result.value.deleted.some(({ kind, runId }) => kind === 'run' && runId === run.runId)) run.close();
    } catch (cause) {
      error.value = formatError(cause);
      await reload();
    }
    isDeleting.value = false;
    await measure();
  }

  return {
    usage,
    isOpen,
    olderThanDays,
    plan,
    planError,
    isLoading,
    isDeleting,
    result,
    error,
    measure,
    open,
    free,
  };
});
