import { onScopeDispose } from 'vue';

/**
 * Returns a function that loads data with one query in flight at a time. After each load, the loop loads
 * again only if the wanted key has changed, so a fast cursor skips positions instead of queueing them. A call
 * during the loop joins it. The loop ends on an error, and for good when the current scope is disposed.
 *
 * @param wanted Returns a key for the data that is needed now, or a falsy value if nothing is needed.
 * @param onError By default errors are ignored, for views in which another query reports the same error.
 */
export function useQueryLoop<Key extends string | number | true>(
  wanted: () => Key | false | null,
  load: (key: Key) => Promise<void>,
  onError?: (cause: unknown) => void,
): () => Promise<void> {
  let isRunning = false;
  let isDisposed = false;
  let finished = Promise.resolve();
  onScopeDispose(() => (isDisposed = true));

  async function loop(): Promise<void> {
    isRunning = true;
    try {
      let loaded: Key | undefined;
      for (let key = wanted(); key && key !== loaded && !isDisposed; key = wanted()) {
        await load(key);
        loaded = key;
      }
    } catch (cause) {
      onError?.(cause);
    } finally {
      isRunning = false;
    }
  }
  return () => (isRunning ? finished : (finished = loop()));
}
