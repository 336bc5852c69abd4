/** Turns the arguments of the test runner into the checks and test files to run. */
import { existsSync, globSync } from 'node:fs';
import path from 'node:path';

/** A test file belongs to the suite that its suffix names, as in `a.slow.test.ts`. Without a suffix, it is `short`. */
export const SUITES = ['short', 'long', 'slow', 'nightly', 'campaign'] as const;
/** The stages that run tests. Each is also a folder under `test`. */
const TEST_STAGES = ['unit', 'cluster', 'package', 'e2e'] as const;

export type Suite = (typeof SUITES)[number];
export type TestStage = (typeof TEST_STAGES)[number];
export type CheckStage = 'types' | 'lint' | 'vue-types' | 'vue-lint';

/** The checks that can read `.vue` files. They are several times slower than the others. */
export const VUE_CHECKS: readonly CheckStage[] = ['vue-types', 'vue-lint'];
const CHECKS: Readonly<Partial<Record<Suite, readonly CheckStage[]>>> = {
  short: ['types', 'lint'],
  long: VUE_CHECKS,
};

export interface Selection {
  readonly checks: readonly CheckStage[];
  /** The stages that have selected test files. Paths are relative to the checkout and use forward slashes. */
  readonly tests: readonly { readonly stage: TestStage; readonly files: readonly string[] }[];
}

/** Thrown if an argument selects no tests. The message suggests what to type instead. */
export class SelectionError extends Error {}

export function suiteOf(file: string): Suite {
  return SUITES.find((suite) => file.endsWith(`.${suite}.test.ts`)) ?? 'short';
}

/** Parses a list such as `long,slow`. */
export function parseSuites(list: string): Suite[] {
  return list.split(',').map((name) => {
    const suite = SUITES.find((known) => known === name);
    if (suite !== undefined) return suite;
    throw new SelectionError(`"${name}" is not a suite. The suites are ${SUITES.join(', ')}.`);
  });
}

/** `types` and `lint` include their stage for Vue. */
const checksOf = (argument: string): CheckStage[] =>
  Object.values(CHECKS)
    .flat()
    .filter((stage) => stage === argument || stage === `vue-${argument}`);

const isWithin = (file: string, place: string): boolean => file === place || file.startsWith(`${place}/`);

const withSlashes = (file: string): string => file.replaceAll('\\', '/');

/** Returns the test files of a stage, folder or file that belong to one of the suites. */
function findTests(root: string, suites: readonly Suite[], argument: string, all: string[]): string[] {
  const isStage = TEST_STAGES.some((stage) => stage === argument);
  const absolute = path.resolve(root, isStage ? `test/${argument}` : argument);
  if (!existsSync(absolute))
    throw new SelectionError(
      `"${argument}" is neither a path nor a stage. The stages are types, lint, ${TEST_STAGES.join(', ')}.`,
    );
  const found = all.filter((file) => isWithin(file, withSlashes(path.relative(root, absolute))));
  const files = found.filter((file) => suites.includes(suiteOf(file)));
  if (files.length > 0) return files;
  if (found.length === 0)
    throw new SelectionError(`"${argument}" has no tests. Name a test file, or a folder under "test".`);
  const command = found.every((file) => suiteOf(file) === 'campaign')
    ? 'npm run campaign -- exhaustive'
    : 'npm test --';
  throw new SelectionError(`"${argument}" has no ${suites.join(' or ')} tests. Run: ${command} ${argument}`);
}

/**
 * Selects the checks and test files of some suites.
 *
 * @param args Stages, test files and folders, which limit the selection.
 * @throws SelectionError if any argument selects nothing
 */
export function select(root: string, suites: readonly Suite[], args: readonly string[] = []): Selection {
  const all = globSync(`test/{${TEST_STAGES.join()}}/**/*.test.ts`, { cwd: root }).map(withSlashes).sort();
  const places = args.length === 0 ? ['test'] : args.filter((argument) => checksOf(argument).length === 0);
  const files = [...new Set(places.flatMap((place) => findTests(root, suites, place, all)))];
  return {
    checks:
      args.length === 0
        ? suites.flatMap((suite) => CHECKS[suite] ?? [])
        : [...new Set(args.flatMap(checksOf))],
    tests: TEST_STAGES.map((stage) => ({
      stage,
      files: files.filter((file) => isWithin(file, `test/${stage}`)),
    })).filter((group) => group.files.length > 0),
  };
}

/** Without arguments, only the short check runs. A named stage or path runs all its tests, except campaigns. */
export function getDefaultSuites(args: readonly string[]): Suite[] {
  return args.length === 0 ? ['short'] : SUITES.filter((suite) => suite !== 'campaign');
}
