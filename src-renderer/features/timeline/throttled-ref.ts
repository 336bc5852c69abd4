import { onScopeDispose, shallowRef, watch } from 'vue';
import type { ShallowRef } from 'vue';

/**
 * Returns a ref that tracks the getter `newest`, updating at most once every `everyMs` milliseconds and
 * always ending on the latest value. Use it for text that describes values that change every frame. It keeps
 * one timer running, because resetting a timer in every frame would cost more than updating the text.
 */
export function useThrottledRef<T>(newest: () => T, everyMs: number): Readonly<ShallowRef<T>> {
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
