import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { ComputedRef, Ref, ShallowRef } from 'vue';
import { formatError } from '../../src-main/explain/wording/format.ts';
import { trackWhile } from '../bridge/activity.ts';
import { useRunStore } from './run.ts';

export interface LoaderOptions<Answer> {
  /** Returns the id of the run or experiment that is read, or null if there is none. By default, the open run. */
  readonly source?: () => string | null;
  /** The load is repeated whenever the value returned by this getter changes. */
  readonly again?: () => unknown;
  /**
   * Returns the minimum time between the starts of two loads.
   *
   * @param isRepeat True if the parameters are the same as in the previous load.
   */
  readonly minIntervalMs?: (isRepeat: boolean) => number;
  /** Called after each load, even a failed one. Returns the time until the load is repeated, or null. */
  readonly pollMs?: () => number | null;
  /**
   * Set this for parameters that may change faster than loads complete, such as the cursor. An answer is then
   * used even if its parameters have changed since, and it stays while nothing is wanted.
   */
  readonly showsOutdated?: boolean;
  /** Receives each answer that is used, before the next load is chosen. */
  readonly onAnswer?: (answer: Answer) => void;
}

export interface Loader<Answer> {
  /** The previous answer stays until a new one arrives, even after an error, so that the layout does not jump. */
  readonly answer: ShallowRef<Answer | null>;
  readonly error: Ref<string | null>;
  /** True until the load for the current parameters has succeeded or failed. */
  readonly isLoading: ComputedRef<boolean>;
  /** Repeats the load. Resolves when a load that started after the call has ended, or nothing is wanted. */
  readonly reload: () => Promise<void>;
}

/**
 * Loads data, and loads it again whenever its parameters or its source change. One load is in flight at a
 * time, and only the latest parameters are loaded next. When the source changes, the answer and the error are
 * cleared, and the new source is loaded without waiting for the old one.
 *
 * @param params Returns the parameters, which are compared as JSON, or null if nothing is wanted.
 */
export function useLoader<Params, Answer>(
  params: () => Params | null,
  load: (params: Params) => Promise<Answer>,
  options: LoaderOptions<Answer> = {},
): Loader<Answer> {
  const { source = followOpenRun(), again, minIntervalMs, pollMs, showsOutdated = false, onAnswer } = options;
  const answer: ShallowRef<Answer | null> = shallowRef(null);
  const error = ref<string | null>(null);
  /** Incremented whenever the source changes, even if it changes back at once. */
  const epoch = ref(0);
  const isDisposed = ref(false);
  const key = computed(() => {
    const wanted = source() === null || isDisposed.value ? null : params();
    return wanted === null ? null : JSON.stringify([epoch.value, wanted]);
  });
  const finishedKey = ref<string | null>(null);
  const isLoading = computed(() => key.value !== null && key.value !== finishedKey.value);
  let startedKey: string | null = null;
  let startedMs = -Infinity;
  let isRepeatDue = false;
  let isInFlight = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const waiting: (() => void)[] = [];

  function schedule(): void {
    clearTimeout(timer);
    if (key.value === null) {
      startedKey = finishedKey.value = null;
      if (!showsOutdated) answer.value = error.value = null;
      for (const resolve of waiting.splice(0)) resolve();
      return;
    }
    if (isInFlight) return;
    const isRepeat = key.value === startedKey;
    const waitMs =
      isRepeat && !isRepeatDue
        ? (pollMs?.() ?? null)
        : startedMs + (minIntervalMs?.(isRepeat) ?? 0) - performance.now();
    if (waitMs === null) return;
    if (waitMs > 0) timer = setTimeout(() => void start(), waitMs);
    else void start();
  }

  async function start(): Promise<void> {
    const [ownKey, ownEpoch, wanted] = [key.value, epoch.value, params()];
    if (ownKey === null || wanted === null) return;
    const served = waiting.splice(0);
    const isAbandoned = (): boolean => isDisposed.value || epoch.value !== ownEpoch;
    const isUsed = (): boolean => !isAbandoned() && (showsOutdated || key.value === ownKey);
    [startedKey, startedMs, isRepeatDue, isInFlight] = [ownKey, performance.now(), false, true];
    try {
      const loaded = await load(wanted);
      if (isUsed()) {
        answer.value = loaded;
        error.value = null;
        onAnswer?.(loaded);
      }
    } catch (cause) {
      if (isUsed()) error.value = formatError(cause);
    }
    for (const resolve of served) resolve();
    if (isAbandoned()) return;
    isInFlight = false;
    if (isUsed()) finishedKey.value = ownKey;
    else startedKey = null;
    schedule();
  }

  function repeat(): void {
    isRepeatDue = true;
    schedule();
  }

  watch(
    source,
    () => {
      epoch.value++;
      clearTimeout(timer);
      [startedMs, isInFlight] = [-Infinity, false];
      answer.value = error.value = null;
    },
    { flush: 'sync' },
  );
  watch([key, () => again?.()], (now, before) => (now[1] === before[1] ? schedule() : repeat()), {
    immediate: true,
  });
  trackWhile('load', () => isLoading.value);
  onScopeDispose(() => {
    isDisposed.value = true;
    clearTimeout(timer);
  });

  return {
    answer,
    error,
    isLoading,
    reload: () =>
      new Promise((resolve) => {
        waiting.push(resolve);
        repeat();
      }),
  };
}

function followOpenRun(): () => string | null {
  const run = useRunStore();
  return () => run.runId;
}
