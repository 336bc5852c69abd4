/**
 * A Vitest runner that gives each test file its own temporary folder and data folder, so that no test depends on
 * the runs of the user or of another file. After a failed test, it keeps the traces and logs in those folders.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { TestRunner, type RunnerTask, type RunnerTestSuite } from 'vitest';
import { getFailureFolder, copyTraces } from './failures.ts';

/** `stages.ts` creates and removes this folder. If Vitest is started directly, the files stay in the system's folder. */
const SCRATCH = process.env['QUORUM_LAB_TEST_SCRATCH'] || mkdtempSync(path.join(tmpdir(), 'ql-'));

export default class FileSandbox extends TestRunner {
  #folder: string | undefined;

  onBeforeCollect(): void {
    const folder = (this.#folder = mkdtempSync(SCRATCH + path.sep));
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
