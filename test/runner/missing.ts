/**
 * Skips a test because software is missing, and records the packages so that the runner can print one install
 * command.
 */
import type { TestContext } from 'vitest';
import { isProgramInstalled } from '../../src-main/desktop/packaging/tool.ts';

export interface Missing {
  readonly reason: string;
  /**
   * The Debian packages that provide the missing software. If no package does, the list is empty and `reason`
   * says what to do instead.
   */
  readonly packages: readonly string[];
}

declare module 'vitest' {
  interface TaskMeta {
    /** Set only on a test that was skipped for missing software. */
    missingPackages?: readonly string[];
  }
}

/** Skips the current test because software is missing. Does nothing if `missing` is undefined. */
export function skipIfMissing(context: TestContext, missing: Missing | undefined): void {
  if (missing === undefined) return;
  context.task.meta.missingPackages = missing.packages;
  context.skip(missing.reason);
}

/**
 * Returns the programs that are not installed, or undefined if all are.
 *
 * @param tools Maps each program that the test runs to its Debian package.
 */
export function missingTools(tools: Readonly<Record<string, string>>): Missing | undefined {
  const absent = Object.entries(tools).filter(([tool]) => !isProgramInstalled(tool));
  if (absent.length === 0) return undefined;
  const names = absent.map(([tool]) => tool).join(', ');
  return { reason: `not installed: ${names}`, packages: absent.map(([, name]) => name) };
}
