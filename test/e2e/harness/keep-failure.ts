import path from 'node:path';
import type { Page } from 'playwright';
import type { RunnerTestCase } from 'vitest';
import { copyTraces, getFailureFolder } from '../../runner/failures.ts';

/** If the test has failed, saves a screenshot and the traces of each window. */
export async function keepFailure(
  test: RunnerTestCase,
  ...windows: readonly { page: Page; home?: string }[]
): Promise<void> {
  if (test.result?.state !== 'fail') return;
  const folder = getFailureFolder(test);
  for (const [index, { page, home }] of windows.entries()) {
    // The runner does not find the data folder of an app that an earlier test file started.
    if (home !== undefined) copyTraces(home, path.join(folder, path.basename(home)));
    // The page may have crashed or hung, and that must not hide the test's own error.
    await page
      .screenshot({ path: path.join(folder, `window-${index + 1}.png`), timeout: 10_000 })
      .catch((error: unknown) => console.error(`Cannot take a screenshot: ${String(error)}`));
  }
}
