/** What the set-up of the end-to-end tests found out once, and hands to every test file. */
import 'vitest';
import type { ChromiumFound } from '../runtime/chromium.ts';
import type { TestRuntime } from '../runtime/provision.ts';

declare module 'vitest' {
  interface ProvidedContext {
    electron: TestRuntime;
    /** Names of X displays. Empty where windows open on the user's own desktop. */
    displays: readonly string[];
    /** A folder that all test files may put things in, and that goes when they are done. */
    shared: string;
    chromium: ChromiumFound;
  }
}
