/**
 * `npm test [-- STAGE…]`: the tests stage by stage, and beside them, on what they leave of the processors, what only reads the sources; one
 * line each, and a closing count of tests.
 *
 * Exit 0 when all stages passed. What this machine cannot run is skipped with its reason; with CI=true a skip is a
 * failure, so that nothing is left out unseen.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { giveWay } from '../src-main/cluster/priority.ts';
import type { Tally } from './tally.ts';

const root = path.resolve(import.meta.dirname, '..');
const results = path.join(root, 'test/.results');
const bin = (name: string) => path.join(root, 'node_modules/.bin', name);
/** The native compiler checks in a tenth of the time; lint and vue-tsc need the other one, and both call their command `tsc`. */
const tsc = [process.execPath, path.join(root, 'node_modules/typescript-native/bin/tsc')] as const;
const inCi = process.env['CI'] === 'true';

interface Stage {
  readonly name: string;
  readonly commands: readonly (readonly [command: string, ...args: string[]])[];
  /** Writes a tally of tests. */
  readonly counts?: true;
  /** A stage without which this one would say nothing new; it stands before this one. */
  readonly needs?: string;
  /** Its children start from the build that it needs, in half the time; without that build it runs them from the sources. */
  readonly fromBuild?: true;
  /** The stage runs beside all others; what it says comes when it is over. */
  readonly beside?: true;
  /** It gets only the processor time that the tests leave over, so it may take minutes. */
  readonly givesWay?: true;
}

interface Outcome {
  readonly stage: string;
  readonly state: 'passed' | 'failed' | 'skipped';
  readonly tally: Tally;
}

const vitest = (project: string): Pick<Stage, 'commands' | 'counts'> => ({
  commands: [
    [
      bin('vitest'),
      ...['run', '--config', 'test/vitest.config.ts', '--project', project],
      ...['--reporter', 'default', '--reporter', './test/tally.ts'],
    ],
  ],
  counts: true,
});

const stages: readonly Stage[] = [
  {
    name: 'build',
    commands: [[process.execPath, 'src-main/desktop/launcher/build.ts', '--if-stale']],
    beside: true,
  },
  // What windows are tested in: on a new machine it is fetched first, and a part of it compiled.
  {
    name: 'runtime',
    commands: [[process.execPath, 'test/e2e/runtime/provision.ts']],
    needs: 'build',
    beside: true,
    givesWay: true,
  },
  {
    name: 'lint',
    commands: [
      [bin('eslint'), '.', '--max-warnings', '0'],
      [bin('oxfmt'), '--check'],
    ],
    beside: true,
    givesWay: true,
  },
  {
    name: 'types',
    commands: [
      [...tsc, '--noEmit'],
      [...tsc, '--noEmit', '-p', 'src-main/desktop/preload'],
      [...tsc, '--noEmit', '-p', 'test/e2e'],
      [bin('vue-tsc'), '--noEmit', '-p', 'src-renderer'],
    ],
    beside: true,
    givesWay: true,
  },
  { name: 'unit', ...vitest('unit*') },
  { name: 'cluster', ...vitest('cluster*'), needs: 'build', fromBuild: true },
  { name: 'package', ...vitest('package'), needs: 'runtime' },
  { name: 'e2e', ...vitest('e2e*'), needs: 'runtime' },
];

const none = (): Tally => ({ passed: 0, failed: [], skipped: [] });

/** @param said takes what a command beside the tests says; without it, that is shown at once */
function run(
  { givesWay }: Stage,
  [command, ...args]: Stage['commands'][number],
  environment: Readonly<Record<string, string>>,
  said?: string[],
): Promise<number> {
  return new Promise((resolve) => {
    const output = said === undefined ? 'inherit' : 'pipe';
    const child = spawn(command, args, {
      cwd: root,
      stdio: ['ignore', output, output],
      env: { ...process.env, ...environment },
    });
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => said?.push(text));
    if (givesWay && child.pid !== undefined) giveWay(child.pid);
    child.once('error', (error) => {
      console.error(`${command} could not be started: ${error.message}. Run 'npm ci' first.`);
      resolve(1);
    });
    child.once('close', (code, signal) => {
      if (signal) console.error(`${path.basename(command)} was ended by ${signal}`);
      resolve(code ?? 1);
    });
  });
}

function readTally(file: string): Tally {
  if (!existsSync(file)) return none();
  return JSON.parse(readFileSync(file, 'utf8')) as Tally;
}

async function runStage(stage: Stage, needed: Outcome | undefined): Promise<Outcome> {
  const isReady = needed?.state === 'passed';
  if (needed !== undefined && !isReady && !stage.fromBuild) {
    console.log(`${stage.name.padEnd(8)}skipped  the stage '${needed.stage}' did not pass`);
    return { stage: stage.name, state: 'skipped', tally: none() };
  }
  const tallyFile = path.join(results, `${stage.name}.json`);
  rmSync(tallyFile, { force: true });
  const startedAt = performance.now();
  const said: string[] | undefined = stage.beside ? [] : undefined;
  let code = 0;
  const environment = {
    QUORUM_LAB_TALLY: tallyFile,
    QUORUM_LAB_PICTURES: 'none',
    ...(stage.fromBuild && isReady ? { QUORUM_LAB_CHILDREN: path.join(root, 'out/main') } : {}),
  };
  for (const command of stage.commands) code = (await run(stage, command, environment, said)) || code;
  const tally = readTally(tallyFile);
  const unfit = inCi && tally.skipped.length > 0;
  const state = code === 0 && tally.failed.length === 0 && !unfit ? 'passed' : 'failed';

  const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
  if (code !== 0 && said !== undefined) console.log(said.join(''));
  const counts = stage.counts
    ? `  ${tally.passed} passed, ${tally.failed.length} failed, ${tally.skipped.length} skipped`
    : '';
  console.log(`${stage.name.padEnd(8)}${state}  ${seconds} s${counts}`);
  for (const { name, reason } of tally.skipped) console.log(`        skipped: ${name}: ${reason}`);
  if (unfit) console.log('        with CI=true nothing may be skipped');
  return { stage: stage.name, state, tally };
}

/** The nearest stage that runs of those that this one builds on: without `runtime`, windows still wait for `build`. */
function neededBy(stage: Stage, running: ReadonlyMap<string, unknown>): string {
  const name = stage.needs ?? '';
  const needed = stages.find((other) => other.name === name);
  return needed === undefined || running.has(name) ? name : neededBy(needed, running);
}

async function main(asked: readonly string[]): Promise<number> {
  const unknown = asked.filter((name) => !stages.some((stage) => stage.name === name));
  if (unknown.length > 0) {
    const known = stages.map((stage) => stage.name).join(', ');
    console.error(`There is no stage '${unknown.join("', '")}'. Name any of: ${known}.`);
    return 2;
  }
  mkdirSync(results, { recursive: true });
  const running = new Map<string, Promise<Outcome>>();
  let lastTests: Promise<Outcome> | undefined;
  for (const stage of stages) {
    if (asked.length > 0 && !asked.includes(stage.name)) continue;
    const before = stage.beside ? undefined : lastTests;
    const outcome = Promise.all([running.get(neededBy(stage, running)), before]).then(([needed]) =>
      runStage(stage, needed),
    );
    running.set(stage.name, outcome);
    if (!stage.beside) lastTests = outcome;
  }
  const outcomes = await Promise.all(running.values());
  const failedStages = outcomes
    .filter((outcome) => outcome.state === 'failed')
    .map((outcome) => outcome.stage);
  if (failedStages.length > 0) console.log(`failed stages: ${failedStages.join(', ')}`);
  const sum = (count: (tally: Tally) => number) =>
    outcomes.reduce((total, { tally }) => total + count(tally), 0);
  const passed = sum((tally) => tally.passed);
  const failures = outcomes.flatMap(({ tally }) => tally.failed);
  const skipped = sum((tally) => tally.skipped.length);
  // Once more at the end, where everybody looks.
  for (const { name, reason } of failures) console.log(`failed: ${name}: ${reason}`);
  console.log(`${passed} passed, ${failures.length} failed, ${skipped} skipped`);
  return failedStages.length > 0 ? 1 : 0;
}

process.exitCode = await main(process.argv.slice(2));
