import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

/** Tracks pending responses by request key. */
export class PendingResponses<T> {
  readonly #waiting = new Map<string, (answer: T) => void>();

  /** Waits for the response to a request. If `msMax` is given, it resolves with undefined after that time. */
  of(key: string, msMax?: number): Promise<T | undefined> {
    return new Promise((resolve) => {
      const finish = (answer: T | undefined): void => {
        timer?.cancel();
        this.#waiting.delete(key);
        resolve(answer);
      };
      const timer = msMax === undefined ? undefined : new AwakeTimer(() => finish(undefined), msMax);
      this.#waiting.set(key, finish);
    });
  }

  settle(key: string, answer: T): void {
    this.#waiting.get(key)?.(answer);
  }
}
