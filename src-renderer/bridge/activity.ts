/** Records what the window is working on, so that a test driver can wait until it is idle. */
import { watch } from 'vue';

declare global {
  interface Window {
    quorumLabActivities?: typeof listActivities;
  }
}

const activities = new Set<{ readonly name: string }>();

/** Returns one name for each activity in progress. */
export function listActivities(): string[] {
  return [...activities].map(({ name }) => name);
}

/** Lists an activity until the returned function is called. */
export function beginActivity(name: string): () => void {
  const activity = { name };
  activities.add(activity);
  return () => activities.delete(activity);
}

/** Lists an activity until the promise settles. */
export function trackPromise<T>(name: string, promise: Promise<T>): Promise<T> {
  return promise.finally(beginActivity(name));
}

/** Lists an activity whenever the condition holds, until the current scope is disposed. */
export function trackWhile(name: string, condition: () => boolean): void {
  watch(condition, (holds, _, onCleanup) => holds && onCleanup(beginActivity(name)), { immediate: true });
}
