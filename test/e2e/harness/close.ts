import path from 'node:path';
import type { RunnerTestCase } from 'vitest';
import { getFailureFolder } from '../../runner/failures.ts';
import type { LabWindow } from './launch.ts';

/** Closes a window, even if its page has crashed, and returns the problems that it reported. */
export async function closeAndCollectProblems(window: LabWindow): Promise<string[]> {
  try {
    return await window.problems.all();
  } catch (error) {
    return [`cannot collect problems from the page: ${String(error)}`];
  } finally {
    await window.close();
  }
}

/** Saves a screenshot of each window, if the test has failed. */
export async function photographFailure(
  test: RunnerTestCase,
  windows: readonly Pick<LabWindow, 'page'>[],
): Promise<void> {
  if (test.result?.state !== 'fail') return;
  for (const [index, { page }] of windows.entries()) {
    const file = path.join(getFailureFolder(test), `window-${index + 1}.png`);
    // The page may have crashed or hung, and that must not hide the test's own error.
    await page
      .screenshot({ path: file, timeout: 10_000 })
      .catch((error: unknown) => console.error(`Cannot take a screenshot: ${String(error)}`));
  }
}
