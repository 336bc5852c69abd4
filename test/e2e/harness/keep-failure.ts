import path from 'node:path';
import type { Page } from 'playwright';
import type { RunnerTask } from 'vitest';
import { copyTraces, getFailureFolder } from '../../runner/failures.ts';

let screenshots = 0;

/** Saves a screenshot and the traces of a window, if the test has failed or the window has reported problems. */
export async function keepFailure(
  task: RunnerTask,
  window: { page: Page; home?: string },
  problems: readonly string[] = [],
): Promise<void> {
  if (task.result?.state !== 'fail' && problems.length === 0) return;
  const { page, home } = window;
  const folder = getFailureFolder(task);
  // The runner does not find the data folder of an app that an earlier test file started.
  if (home !== undefined) copyTraces(home, path.join(folder, path.basename(home)));
  // The page may have crashed or hung, and that must not hide the test's own error.
  await page
    .screenshot({ path: path.join(folder, `window-${++screenshots}.png`), timeout: 10_000 })
    .catch((error: unknown) => console.error(`Cannot take a screenshot: ${String(error)}`));
}
