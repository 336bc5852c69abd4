/**
 * The commands of each stage. Every tool runs as a script of the current Node, because Windows cannot spawn
 * `node_modules/.bin/NAME`.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isBuildUpToDate } from '../../src-main/desktop/launcher/build.ts';
import { runScript, type ScriptResult } from './run-script.ts';
import { suiteOf, type CheckStage, type TestStage } from './selection.ts';
import type { Outcome } from './summary.ts';
import { emptyTally, type Tally } from './tally.ts';

export const root = path.resolve(import.meta.dirname, '../..');
/** Outside `node_modules`, which `npm ci` deletes. */
const CACHE = '.cache/checks';

type ToolStage = CheckStage | 'build';

/** A script, relative to the checkout, and its arguments. */
type Command = readonly [script: string, ...args: string[]];

/**
 * The native TypeScript compiler, which is ten times faster than the JavaScript one. ESLint and vue-tsc still
 * need the JavaScript one.
 */
const TSC = 'node_modules/typescript-native/bin/tsc';

/** Returns the command that makes Vitest run or list files of one stage. */
export function vitestCommand(action: 'run' | 'list', stage: TestStage, files: readonly string[]): Command {
  return [
    'node_modules/vitest/vitest.mjs',
    action,
    '--config',
    'test/vitest.config.ts',
    '--project',
    `${stage}*`,
    ...files,
  ];
}

/**
 * Returns the ESLint cache path. Each version of the project's own lint rules gets a separate cache, because
 * ESLint does not notice when the code of a rule changes.
 */
function lintCache(): string {
  const folder = path.join(root, 'test/lint');
  const hash = createHash('sha256');
  for (const name of readdirSync(folder).sort()) hash.update(readFileSync(path.join(folder, name)));
  return `${CACHE}/eslint-${hash.digest('hex').slice(0, 12)}`;
}

const COMMANDS: Readonly<Record<ToolStage, () => Command[]>> = {
  types: () => [
    [TSC, '-p', '.'],
    [TSC, '-p', 'src-main'],
  ],
  'vue-types': () => [
    [
      'node_modules/vue-tsc/bin/vue-tsc.js',
      '-p',
      'src-renderer',
      '--incremental',
      '--tsBuildInfoFile',
      `${CACHE}/renderer.tsbuildinfo`,
    ],
  ],
  lint: () => [['node_modules/oxfmt/bin/oxfmt', '--check'], ['node_modules/oxlint/bin/oxlint']],
  'vue-lint': () => [
    [
      'node_modules/eslint/bin/eslint.js',
      'src-renderer',
      '--max-warnings',
      '0',
      '--cache',
      '--cache-strategy',
      'content',
      '--cache-location',
      lintCache(),
    ],
  ],
  build: () => [['src-main/desktop/launcher/build.ts', '--if-stale']],
};

async function runCommand(
  [script, ...args]: Command,
  output: 'pipe' | 'inherit',
  environment: Readonly<Record<string, string>> = {},
): Promise<ScriptResult> {
  const file = path.join(root, script);
  if (!existsSync(file))
    return { exitCode: 1, output: `${script} is missing. Run "npm ci" first.`, cpuSeconds: undefined };
  return runScript([file, ...args], { cwd: root, env: { ...process.env, ...environment }, output });
}

/** Combines the results of the commands of a stage that started at `startMs`. */
function toOutcome(stage: string, startMs: number, results: readonly ScriptResult[]): Outcome {
  const failed = results.filter(({ exitCode }) => exitCode !== 0);
  const times = results.map(({ cpuSeconds }) => cpuSeconds);
  return {
    stage,
    exitCode: failed[0]?.exitCode ?? 0,
    errors: failed.map(({ output }) => output.trimEnd()).join('\n'),
    seconds: (performance.now() - startMs) / 1000,
    cpuSeconds: times.every((time) => time !== undefined)
      ? times.reduce((sum, time) => sum + time, 0)
      : undefined,
  };
}

/** Runs a stage that has no tests. Its output is captured, so that stages can run side by side. */
export async function runTools(stage: ToolStage): Promise<Outcome> {
  const startMs = performance.now();
  const results: ScriptResult[] = [];
  for (const command of COMMANDS[stage]()) results.push(await runCommand(command, 'pipe'));
  return toOutcome(stage, startMs, results);
}

/** Whether any of the test files needs a current build. Only the short and long unit tests do not. */
export function needsBuild(files: readonly string[]): boolean {
  return files.some((file) => !file.startsWith('test/unit/') || !['short', 'long'].includes(suiteOf(file)));
}

interface TestOptions {
  /** Runs all seeds, engines and hosts instead of a sample. */
  readonly isFullSize?: boolean;
  readonly vitestFlags?: readonly string[];
}

/** Runs test files of one stage. */
export async function runTests(
  stage: TestStage,
  files: readonly string[],
  { isFullSize = false, vitestFlags = [] }: TestOptions,
): Promise<Outcome> {
  const startMs = performance.now();
  const tallyFile = path.join(root, 'test/.results', `${stage}.json`);
  mkdirSync(path.dirname(tallyFile), { recursive: true });
  rmSync(tallyFile, { force: true });
  const scratch = mkdtempSync(path.join(tmpdir(), 'ql-'));
  const reporters = ['--reporter', 'default', '--reporter', './test/runner/tally.ts'];
  const usesBuild = stage === 'cluster' || (stage === 'unit' && (await isBuildUpToDate(root)));
  const result = await runCommand(
    [...vitestCommand('run', stage, files), ...vitestFlags, ...reporters],
    'inherit',
    {
      QUORUM_LAB_TALLY: tallyFile,
      QUORUM_LAB_TEST_SCRATCH: scratch,
      ...(isFullSize ? { QUORUM_LAB_FULL_SIZE: '1' } : {}),
      // Start child processes from the build, which takes half as long as starting them from the sources.
      ...(usesBuild ? { QUORUM_LAB_CHILDREN: path.join(root, 'out/main') } : {}),
    },
  );
  rmSync(scratch, { recursive: true, force: true, maxRetries: 10 });
  const tally = existsSync(tallyFile) ? (JSON.parse(readFileSync(tallyFile, 'utf8')) as Tally) : emptyTally();
  return { ...toOutcome(stage, startMs, [result]), tally };
}
