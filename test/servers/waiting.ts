import { setTimeout as wait } from 'node:timers/promises';

const LOOK_MS = 50;

/** Polls until `look` returns a value. The default timeout is generous enough for a busy machine. */
export async function until<T>(
  what: string,
  look: () => Promise<T | undefined> | T | undefined,
  msMax = 60_000,
): Promise<T> {
  const startedMs = performance.now();
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() - startedMs > msMax)
      throw new Error(`Timed out after ${msMax / 1_000} s waiting until ${what}`);
    await wait(LOOK_MS);
  }
}
