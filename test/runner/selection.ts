/** Turns the arguments of `npm test` and `npm run test:slow` into the stages and test files to run. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { findDependents } from './dependents.ts';

/**
 * The test suites. `full` is the test campaign, which runs every test file with all its cases instead of a
 * sample.
 */
export type Suite = 'quick' | 'slow' | 'full';

/** The stages that run tests. Each is also a folder under `test`. */
const TEST_STAGES = ['unit', 'cluster', 'package', 'e2e'] as const;
const CHECK_STAGES = ['types', 'lint'] as const;

export type TestStage = (typeof TEST_STAGES)[number];
export type CheckStage = (typeof CHECK_STAGES)[number];

export interface Selection {
  readonly checks: readonly CheckStage[];
  /** The stages that have selected test files. Paths are relative to the checkout and use forward slashes. */
  readonly tests: readonly { readonly stage: TestStage; readonly files: readonly string[] }[];
}

/** Thrown if an argument selects no tests. The message suggests what to type instead. */
export class SelectionError extends Error {}

const COMMANDS: Readonly<Record<Suite, string>> = {
  quick: 'npm test --',
  slow: 'npm run test:slow --',
  full: 'npm run campaign -- full',
};

/** The tests of these stages run the whole build instead of importing its sources. */
const RUNS_THE_BUILD = /^test\/(?:e2e|package)\//;
const IS_CODE = /\.(?:ts|vue|[cm]js|css)$/;

/** Returns the smallest suite that includes the file. */
function suiteOf(file: string): Suite {
  if (file.endsWith('.campaign.test.ts')) return 'full';
  return file.endsWith('.slow.test.ts') ? 'slow' : 'quick';
}

const isWithin = (file: string, place: string): boolean => file === place || file.startsWith(`${place}/`);

const isTestStage = (argument: string): boolean => TEST_STAGES.some((stage) => stage === argument);

const withSlashes = (file: string): string => file.replaceAll('\\', '/');

/** Lists the files in a folder and its subfolders. For a file, lists that file. */
function listFiles(root: string, place: string): string[] {
  if (statSync(path.join(root, place)).isFile()) return [place];
  return readdirSync(path.join(root, place), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => withSlashes(path.relative(root, path.join(entry.parentPath, entry.name))));
}

/** Returns the path, relative to the checkout, that a command-line argument names. */
function placeOf(root: string, argument: string): string {
  if (isTestStage(argument)) return `test/${argument}`;
  const absolute = path.resolve(root, argument);
  const place = withSlashes(path.relative(root, absolute)) || 'test';
  if (existsSync(absolute) && !place.startsWith('..')) return place;
  const stages = [...CHECK_STAGES, ...TEST_STAGES].join(', ');
  throw new SelectionError(
    `"${argument}" is neither a path in the checkout nor a stage. The stages are ${stages}.`,
  );
}

/** Returns the test files that a change in `place` can affect. */
function findAffected(root: string, place: string, all: readonly string[]): readonly string[] {
  const files = listFiles(root, place);
  const code = files.filter((file) => IS_CODE.test(file));
  const isSource = place.startsWith('src-');
  // The graph does not show who reads data or configuration, so any test may depend on them.
  const isInGraph = isSource ? code.length > 0 : isWithin(place, 'test') && code.length === files.length;
  if (!isInGraph) return all;
  const dependents = findDependents(root, code);
  if (!isSource && dependents.has('test/vitest.config.ts')) return all;
  return all.filter((file) => dependents.has(file) || (isSource && RUNS_THE_BUILD.test(file)));
}

/** Returns those of an argument's test files that belong to the suite. */
function keepSuite(suite: Suite, argument: string, found: readonly string[]): string[] {
  if (found.length === 0)
    throw new SelectionError(`No test loads "${argument}". Name a stage or a test file.`);
  const files = found.filter((file) => suite === 'full' || suiteOf(file) === suite);
  if (files.length > 0) return files;
  const command = `${COMMANDS[suiteOf(found[0]!)]} ${argument}`;
  throw new SelectionError(`"${argument}" has no tests in the ${suite} suite. Run: ${command}`);
}

/**
 * Selects the stages and test files to run. With no arguments, it selects the whole suite. The quick suite
 * includes types and lint.
 *
 * A stage, a test file or a folder of tests selects those tests. Any other path selects the tests that it can
 * affect, and the named stages then only limit that selection.
 *
 * @throws SelectionError if any argument selects nothing
 */
export function select(root: string, suite: Suite, args: readonly string[]): Selection {
  const all = TEST_STAGES.flatMap((stage) => listFiles(root, `test/${stage}`))
    .filter((file) => file.endsWith('.test.ts'))
    .sort();
  const isWhole = args.length === 0;
  const checks = CHECK_STAGES.filter((stage) => (isWhole ? suite === 'quick' : args.includes(stage)));
  const named = (isWhole ? ['test'] : args).filter((argument) => !checks.some((stage) => stage === argument));
  const testsIn = (argument: string): string[] => {
    const place = placeOf(root, argument);
    return all.filter((file) => isWithin(file, place));
  };
  const changed = named.filter((argument) => testsIn(argument).length === 0);
  const limits = changed.length > 0 ? named.filter(isTestStage) : [];
  const candidates = limits.length > 0 ? limits.flatMap(testsIn) : all;
  const find = (argument: string): readonly string[] =>
    changed.includes(argument) ? findAffected(root, placeOf(root, argument), candidates) : testsIn(argument);
  const wanted = new Set(
    named
      .filter((argument) => !limits.includes(argument))
      .flatMap((argument) => keepSuite(suite, argument, find(argument))),
  );
  const tests = TEST_STAGES.map((stage) => ({
    stage,
    files: [...wanted].filter((file) => isWithin(file, `test/${stage}`)),
  }));
  return { checks, tests: tests.filter(({ files }) => files.length > 0) };
}
