import { useStorage, type StorageLike } from '@vueuse/core';
import type { Ref } from 'vue';

/**
 * Returns state that survives a reload, and lasts until the tab or window is closed. It is for what does not belong in
 * a URL, such as a form. If the browser's storage is full or unavailable, the state is only kept in memory.
 *
 * @param shrink Returns the part of a large value that is stored.
 */
export function useSessionState<Value>(
  name: string,
  initial: Value,
  shrink = (value: Value): Value => value,
): Ref<Value> {
  return useStorage(`quorum-lab.session.${name}`, initial, findSessionStorage(), {
    serializer: {
      read: (text) => JSON.parse(text) as Value,
      write: (value) => JSON.stringify(shrink(value)),
    },
    listenToStorageChanges: false,
    writeDefaults: false,
    onError: () => undefined,
  });
}

function findSessionStorage(): StorageLike {
  try {
    return window.sessionStorage;
  } catch {
    // A replay page in a sandboxed frame may not even read the property.
    return { getItem: () => null, setItem: () => undefined, removeItem: () => undefined };
  }
}
