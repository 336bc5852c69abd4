/** A vitest reporter that counts the tests, times the files and keeps the reason for each failure and skip, for `test/run.ts` to add up. */
import { writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import type { Durations } from './durations.ts';
import type {} from './missing.ts';

interface Entry {
  readonly file: string;
  /** The full name of the test or group. Empty for an error of the whole file. */
  readonly name: string;
  readonly reason: string;
}

export interface Skip extends Entry {
  /**
   * The packages that the test needs. Absent if the test was skipped for another reason: it does not apply to
   * this system or user.
   */
  readonly packages?: readonly string[] | undefined;
}

export interface Tally {
  passed: number;
  readonly failed: Entry[];
  readonly skipped: Skip[];
  readonly durations: Durations;
}

export const emptyTally = (): Tally => ({ passed: 0, failed: [], skipped: [], durations: {} });

/** Writes the tally to the file that `QUORUM_LAB_TALLY` names, if it is set. */
export default class TallyReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const output = process.env['QUORUM_LAB_TALLY'];
    if (!output) return;
    const tally = emptyTally();
    const fail = (file: string, name: string, errors: readonly unknown[]): void => {
      if (errors.length > 0) tally.failed.push({ file, name, reason: firstLine(errors[0]) });
    };
    for (const module of modules) {
      const file = module.relativeModuleId;
      const { collectDuration, duration } = module.diagnostic();
      tally.durations[file] = Math.round(collectDuration + duration) / 1000;
      for (const test of module.children.allTests()) {
        const result = test.result();
        const name = test.fullName;
        if (result.state === 'passed') tally.passed += 1;
        else if (result.state === 'failed') fail(file, name, result.errors);
        else {
          const reason = (result.state === 'skipped' ? result.note : undefined) ?? 'not run on this system';
          tally.skipped.push({ file, name, reason, packages: test.meta().missingPackages });
        }
      }
      // Hooks can fail too, and so can loading the file.
      for (const suite of module.children.allSuites()) fail(file, suite.fullName, suite.errors());
      fail(file, '', module.errors());
    }
    for (const error of unhandledErrors) fail('outside of a test', '', [error]);
    writeFileSync(output, JSON.stringify(tally));
  }
}

function firstLine(error: unknown): string {
  const { message } = error as { message?: unknown };
  return String(message ?? error).split('\n', 1)[0] ?? '';
}
