/** Runs `exercise check` on one file's text. A check continues while the window shows another page. */
import { shallowRef, type Ref } from 'vue';
import type { ExerciseCheck } from '../../../../src-main/api/index.ts';
import { useBridge } from '../../../stores/bridge.ts';

export type CheckResult = ExerciseCheck | { readonly failure: string };

export interface ExerciseChecker {
  /** The latest check, with the `checkKey` of its exercise. It has no result while it runs. */
  readonly latest: Readonly<Ref<{ readonly key: string; readonly result?: CheckResult } | undefined>>;
  start(text: string, key: string): void;
  cancel(): void;
}

export function createExerciseChecker(): ExerciseChecker {
  const bridge = useBridge();
  const latest = shallowRef<ExerciseChecker['latest']['value']>();
  let unsubscribe: (() => void) | undefined;

  function cancel(): void {
    unsubscribe?.();
    unsubscribe = undefined;
    if (latest.value?.result === undefined) latest.value = undefined;
  }

  function start(text: string, key: string): void {
    cancel();
    latest.value = { key };
    const finish = (result: CheckResult): void => {
      cancel();
      latest.value = { key, result };
    };
    unsubscribe = bridge.subscribe('checkExercise', { text }, finish, (failure) => finish({ failure }));
  }

  return { latest, start, cancel };
}
