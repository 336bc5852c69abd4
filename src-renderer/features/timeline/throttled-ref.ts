import { onScopeDispose, shallowRef, watch } from 'vue';
import type { ShallowRef } from 'vue';

/**
 * Returns a ref that follows `newest` at most once per `everyMs` and always ends on the latest value. It is
 * meant for text about values that change every frame. It keeps one timer running, because resetting a timer
 * in every frame would cost more than updating the text.
 */
export function throttledRef<T>(newest: () => T, everyMs: number): Readonly<ShallowRef<T>> {
  const shown = shallowRef(newest());
  let timer: ReturnType<typeof setTimeout> | undefined;
  watch(newest, () => {
    timer ??= setTimeout(() => {
      timer = undefined;
      shown.value = newest();
    }, everyMs);
  });
  onScopeDispose(() => clearTimeout(timer));
  return shown;
}
