/**
 * The commands of each stage. Every tool runs as a script of the current Node, because Windows cannot spawn
 * `node_modules/.bin/NAME`.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { CheckStage, Suite, TestStage } from './selection.ts';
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
const VITEST: Command = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'test/vitest.config.ts'];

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
    [
      'node_modules/vue-tsc/bin/vue-tsc.js',
      '-p',
      'src-renderer',
      '--incremental',
      '--tsBuildInfoFile',
      `${CACHE}/renderer.tsbuildinfo`,
    ],
  ],
  lint: () => [
    ['node_modules/oxfmt/bin/oxfmt', '--check'],
    ['node_modules/oxlint/bin/oxlint'],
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

/**
 * Runs a command and returns its exit code.
 *
 * @param collect Receives the output. By default, the output goes to the terminal.
 */
function runCommand(
  [script, ...args]: Command,
  environment: Readonly<Record<string, string>>,
  collect?: (text: string) => void,
): Promise<number> {
  const file = path.join(root, script);
  if (!existsSync(file)) {
    console.error(`${script} is missing. Run "npm ci" first.`);
    return Promise.resolve(1);
  }
  return new Promise((resolve, reject) => {
    const output = collect === undefined ? 'inherit' : 'pipe';
    const child = spawn(process.execPath, [file, ...args], {
      cwd: root,
      stdio: ['ignore', output, output],
      env: { ...process.env, ...environment },
    });
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', collect!);
    child.once('error', reject);
    child.once('close', (code, signal) => {
      if (signal) console.error(`${script} was killed by ${signal}.`);
      resolve(code ?? 1);
    });
  });
}

const secondsSince = (startMs: number): number => (performance.now() - startMs) / 1000;

/** Runs a stage that has no tests. A command's output is printed only if it fails, so stages can run side by side. */
export async function runTools(stage: ToolStage): Promise<Outcome> {
  const startMs = performance.now();
  let exitCode = 0;
  for (const command of COMMANDS[stage]()) {
    let output = '';
    const code = await runCommand(command, {}, (text) => (output += text));
    if (code !== 0) console.log(output.trimEnd());
    exitCode ||= code;
  }
  return { stage, exitCode, seconds: secondsSince(startMs) };
}

/** Runs test files of one stage. All but the quick unit tests need a current build. */
export async function runTests(
  stage: TestStage,
  files: readonly string[],
  suite: Suite,
  vitestFlags: readonly string[] = [],
): Promise<Outcome> {
  const startMs = performance.now();
  const tallyFile = path.join(root, 'test/.results', `${suite}-${stage}.json`);
  mkdirSync(path.dirname(tallyFile), { recursive: true });
  rmSync(tallyFile, { force: true });
  // The workflow splits a stage among several machines, as in `1/2`.
  const shard = process.env['QUORUM_LAB_SHARD'];
  const flags = ['--project', `${stage}*`, ...(shard ? [`--shard=${shard}`] : [])];
  const scratch = mkdtempSync(path.join(tmpdir(), 'ql-'));
  const reporters = ['--reporter', 'default', '--reporter', './test/runner/tally.ts'];
  const exitCode = await runCommand([...VITEST, ...flags, ...vitestFlags, ...reporters, ...files], {
    QUORUM_LAB_TALLY: tallyFile,
    QUORUM_LAB_TEST_SCRATCH: scratch,
    ...(suite === 'full' ? { QUORUM_LAB_FULL_SIZE: '1' } : {}),
    // Start child processes from the build, which takes half as long as starting them from the sources.
    ...(stage === 'cluster' || (stage === 'unit' && suite !== 'quick')
      ? { QUORUM_LAB_CHILDREN: path.join(root, 'out/main') }
      : {}),
  });
  rmSync(scratch, { recursive: true, force: true, maxRetries: 10 });
  const tally = existsSync(tallyFile) ? (JSON.parse(readFileSync(tallyFile, 'utf8')) as Tally) : emptyTally();
  return { stage, exitCode, seconds: secondsSince(startMs), tally };
}
