/** Turns the names of stages and paths into the checks and test files to run. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { importsOf } from '../lint/graph.ts';
import { DOCUMENTS, findDependents } from './dependents.ts';
import { findFeatures, isTestOfFeature } from './features.ts';
import { SMOKE_TESTS } from './named-files.ts';

/**
 * The test suites. `full` is the test campaign, which runs every test file with all its cases instead of a
 * sample.
 */
export type Suite = 'quick' | 'slow' | 'full';

/** The stages that run tests. Each is also a folder under `test`. */
const TEST_STAGES = ['unit', 'cluster', 'package', 'e2e'] as const;
const CHECK_STAGES = ['types', 'lint', 'vue-types', 'vue-lint'] as const;

export type TestStage = (typeof TEST_STAGES)[number];
export type CheckStage = (typeof CHECK_STAGES)[number];

/** The checks that can read `.vue` files. They are several times slower than the others. */
export const VUE_CHECKS: readonly CheckStage[] = ['vue-types', 'vue-lint'];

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
const IS_SHIPPED = /^(?:src-.*(?<!\.md)$|resources\/)/;
const IS_CODE = /^(?:src-main|src-renderer|test)\/.*\.(?:ts|vue|[cm]js|css)$/;

/** Returns the smallest suite that includes the file. */
export function suiteOf(file: string): Suite {
  if (file.endsWith('.campaign.test.ts')) return 'full';
  return file.endsWith('.slow.test.ts') ? 'slow' : 'quick';
}

const isWithin = (file: string, place: string): boolean => file === place || file.startsWith(`${place}/`);

const isTestCode = (file: string): boolean => isWithin(file, 'test') && IS_CODE.test(file);

const isTestStage = (argument: string): boolean => TEST_STAGES.some((stage) => stage === argument);

/** `types` and `lint` include their stage for Vue. */
const checksOf = (argument: string): CheckStage[] =>
  CHECK_STAGES.filter((stage) => stage === argument || stage === `vue-${argument}`);

const STAGE_LIST = `The stages are ${[...CHECK_STAGES, ...TEST_STAGES].join(', ')}.`;

const withSlashes = (file: string): string => file.replaceAll('\\', '/');

/** Lists the files in a folder and its subfolders. For a file, lists that file. */
function listFiles(root: string, place: string): string[] {
  if (statSync(path.join(root, place)).isFile()) return [place];
  return readdirSync(path.join(root, place), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => withSlashes(path.relative(root, path.join(entry.parentPath, entry.name))));
}

function listTestFiles(root: string): string[] {
  return TEST_STAGES.flatMap((stage) => listFiles(root, `test/${stage}`))
    .filter((file) => file.endsWith('.test.ts'))
    .sort();
}

/** Groups test files by their stage, and omits the stages without files. */
export function groupByStage(files: readonly string[]): Selection['tests'] {
  return TEST_STAGES.map((stage) => ({
    stage,
    files: files.filter((file) => isWithin(file, `test/${stage}`)),
  })).filter((group) => group.files.length > 0);
}

/** Returns the path, relative to the checkout, that a command-line argument names. */
function placeOf(root: string, argument: string): string {
  if (isTestStage(argument)) return `test/${argument}`;
  const absolute = path.resolve(root, argument);
  const place = withSlashes(path.relative(root, absolute)) || 'test';
  if (existsSync(absolute) && !place.startsWith('..')) return place;
  throw new SelectionError(`"${argument}" is neither a path in the checkout nor a stage. ${STAGE_LIST}`);
}

/** Returns those of the test files `all` that a change of `files` can affect. */
function findAffected(root: string, files: readonly string[], all: readonly string[]): readonly string[] {
  // The graph does not show who reads data or configuration, so any test may depend on them.
  if (!files.every((file) => IS_CODE.test(file) || DOCUMENTS.test(file))) return all;
  const testCode = files.filter(isTestCode);
  if (testCode.length > 0 && findDependents(root, testCode).has('test/vitest.config.ts')) return all;
  const dependents = findDependents(root, files);
  const changesBuild = files.some((file) => IS_SHIPPED.test(file));
  return all.filter((file) => dependents.has(file) || (changesBuild && RUNS_THE_BUILD.test(file)));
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
  const all = listTestFiles(root);
  const isWhole = args.length === 0;
  const checks = isWhole && suite === 'quick' ? CHECK_STAGES : [...new Set(args.flatMap(checksOf))];
  const named = isWhole ? ['test'] : args.filter((argument) => checksOf(argument).length === 0);
  const testsIn = (argument: string): string[] => {
    const place = placeOf(root, argument);
    return all.filter((file) => isWithin(file, place));
  };
  const changed = named.filter((argument) => testsIn(argument).length === 0);
  const limits = changed.length > 0 ? named.filter(isTestStage) : [];
  const candidates = limits.length > 0 ? limits.flatMap(testsIn) : all;
  const find = (argument: string): readonly string[] =>
    changed.includes(argument)
      ? findAffected(root, listFiles(root, placeOf(root, argument)), candidates)
      : testsIn(argument);
  const wanted = new Set(
    named
      .filter((argument) => !limits.includes(argument))
      .flatMap((argument) => keepSuite(suite, argument, find(argument))),
  );
  return { checks, tests: groupByStage([...wanted]) };
}

/**
 * Narrows the tests that a change of `files` affects. It keeps the quick tests, and each slow test that belongs to a
 * changed feature, imports a changed file itself, or has changed test code. It adds the smoke tests.
 */
export function narrowToFeatures(
  root: string,
  files: readonly string[],
  affected: readonly string[],
): string[] {
  const features = [...new Set(files.filter((file) => !isTestCode(file)).flatMap(findFeatures))];
  const withChangedCode = findDependents(root, files.filter(isTestCode));
  const isKept = (test: string): boolean =>
    suiteOf(test) === 'quick' ||
    features.some((feature) => isTestOfFeature(test, feature)) ||
    importsOf(root, test).some(({ target = '', typeOnly }) => !typeOnly && files.includes(target)) ||
    withChangedCode.has(test);
  return [...new Set([...affected.filter(isKept), ...SMOKE_TESTS])];
}

/** Lists the tests of the quick and slow suites that a change of `files` can affect. */
export function listAffected(root: string, files: readonly string[]): readonly string[] {
  return findAffected(
    root,
    files,
    listTestFiles(root).filter((file) => suiteOf(file) !== 'full'),
  );
}

/**
 * Selects every check and the given test files.
 *
 * @param stages Limits the selection to these stages, if there are any.
 * @throws SelectionError if a stage is unknown
 */
export function limitToStages(files: readonly string[], stages: readonly string[]): Selection {
  const unknown = stages.find((stage) => !isTestStage(stage) && checksOf(stage).length === 0);
  if (unknown !== undefined) throw new SelectionError(`"${unknown}" is not a stage. ${STAGE_LIST}`);
  const tests = groupByStage(files);
  if (stages.length === 0) return { checks: CHECK_STAGES, tests };
  return {
    checks: [...new Set(stages.flatMap(checksOf))],
    tests: tests.filter(({ stage }) => stages.includes(stage)),
  };
}
