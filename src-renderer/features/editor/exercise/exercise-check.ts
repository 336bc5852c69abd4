/** Runs `exercise check` on the editor's text. */
import { computed, onScopeDispose, shallowRef, type Ref } from 'vue';
import type { ExerciseCheck } from '../../../../src-main/api/index.ts';
import { useBridge } from '../../../stores/bridge.ts';

type CheckResult = ExerciseCheck | { readonly failure: string };

export interface ExerciseChecker {
  readonly isRunning: Readonly<Ref<boolean>>;
  readonly result: Readonly<Ref<CheckResult | undefined>>;
  /** True if the text differs from the one that gave the result. */
  readonly isOutdated: Readonly<Ref<boolean>>;
  start(): void;
  cancel(): void;
}

export function useExerciseCheck(getText: () => string): ExerciseChecker {
  const bridge = useBridge();
  const unsubscribe = shallowRef<() => void>();
  const last = shallowRef<{ readonly text: string; readonly result: CheckResult }>();

  function cancel(): void {
    unsubscribe.value?.();
    unsubscribe.value = undefined;
  }

  function start(): void {
    cancel();
    const text = getText();
    const finish = (result: CheckResult): void => {
      cancel();
      last.value = { text, result };
    };
    unsubscribe.value = bridge.subscribe('checkExercise', { text }, finish, (failure) => finish({ failure }));
  }

  onScopeDispose(cancel);
  return {
    isRunning: computed(() => unsubscribe.value !== undefined),
    result: computed(() => last.value?.result),
    isOutdated: computed(() => last.value !== undefined && last.value.text !== getText()),
    start,
    cancel,
  };
}
