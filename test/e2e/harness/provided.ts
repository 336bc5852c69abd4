/** The values that the global setup of the end-to-end tests provides to every test file. */
import 'vitest';
import type { ChromiumFound } from '../runtime/chromium.ts';
import type { TestRuntime } from '../runtime/provision.ts';

declare module 'vitest' {
  interface ProvidedContext {
    electron: TestRuntime;
    /** The names of the X displays. Empty if windows open on the user's desktop. */
    displays: readonly string[];
    /** A folder that all test files share. It is removed when they have finished. */
    shared: string;
    chromium: ChromiumFound;
    /** Benchmarks time the window themselves, so their actions do not wait until it is idle. */
    isBenchmark: boolean;
  }
}
