/**
 * A Vitest runner that gives each test file its own temporary folder and data folder, so that no test depends on
 * the runs of the user or of another file. After a failed test, it keeps the traces and logs in those folders.
 */
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { TestRunner, type RunnerTask, type RunnerTestSuite } from 'vitest';
import { getFailureFolder, copyTraces } from './failures.ts';

export default class FileSandbox extends TestRunner {
  #folder: string | undefined;

  onBeforeCollect(): void {
    // `stages.ts` creates and removes this folder. It is not set if Vitest is started directly.
    const scratch = process.env['QUORUM_LAB_TEST_SCRATCH'];
    if (!scratch) return;
    const folder = (this.#folder = mkdtempSync(scratch + path.sep));
    Object.assign(process.env, { TMPDIR: folder, TEMP: folder, QUORUM_LAB_HOME: path.join(folder, 'home') });
  }

  /** Keeps the files of a failed `beforeAll`. The hook that is added last runs first. */
  override onBeforeRunSuite(suite: RunnerTestSuite): Promise<void> {
    TestRunner.getSuiteHooks(suite)?.afterAll.push(() => this.onTaskFinished(suite));
    return super.onBeforeRunSuite(suite);
  }

  /** Runs before the hooks that remove the test's files. */
  onTaskFinished(task: RunnerTask): void {
    if (task.result?.state !== 'fail' || this.#folder === undefined) return;
    copyTraces(this.#folder, getFailureFolder(task));
  }
}
