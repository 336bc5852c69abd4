/**
 * A Vitest runner that gives each test file its own temporary folder and data folder, so that no test depends on
 * the runs of the user or of another file. After a failed test, it keeps the traces and logs in those folders.
 */
import { cpSync, globSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { TestRunner, type RunnerTestCase } from 'vitest';
import { getFailureFolder } from './failures.ts';

const KEPT_FILES = '**/*.{qlab,qlab-wal,spool,log}';

export default class FileSandbox extends TestRunner {
  #folder: string | undefined;

  onBeforeCollect(): void {
    // `stages.ts` creates and removes this folder. It is not set if Vitest is started directly.
    const scratch = process.env['QUORUM_LAB_TEST_SCRATCH'];
    if (!scratch) return;
    const folder = (this.#folder = mkdtempSync(scratch + path.sep));
    Object.assign(process.env, { TMPDIR: folder, TEMP: folder, QUORUM_LAB_HOME: path.join(folder, 'home') });
  }

  /** Runs before the hooks that remove the test's files. */
  onTaskFinished(test: RunnerTestCase): void {
    if (test.result?.state !== 'fail' || this.#folder === undefined) return;
    for (const name of globSync(KEPT_FILES, { cwd: this.#folder })) {
      try {
        cpSync(path.join(this.#folder, name), path.join(getFailureFolder(test), name));
      } catch (error) {
        // A running cluster may remove a file meanwhile, and that must not hide the test's own error.
        console.error(`Cannot keep ${name}: ${String(error)}`);
      }
    }
  }
}
