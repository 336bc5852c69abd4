import { ref, type Ref } from 'vue';
import { formatError } from '../../src-main/explain/wording/format.ts';
import { useAnnouncer } from './announcer.ts';

interface ActionRunner {
  /**
   * The error message of the last action that was run. It is also shown as a status message, and remains
   * until the next action.
   */
  readonly error: Ref<string | null>;
  /** Runs `work` and returns true if it succeeded. */
  attempt(work: () => Promise<unknown>): Promise<boolean>;
}

/** Runs user actions that the backend may reject, and keeps the last error. */
export function useActionWithError(): ActionRunner {
  const announcer = useAnnouncer();
  const error = ref<string | null>(null);

  async function attempt(work: () => Promise<unknown>): Promise<boolean> {
    error.value = null;
    try {
      await work();
      return true;
    } catch (cause) {
      error.value = formatError(cause);
      announcer.announceError(error.value);
      return false;
    }
  }

  return { error, attempt };
}
