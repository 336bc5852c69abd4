/**
 * `npm run campaign -- scenarios [ROUNDS [NAME…] [--at-once N] [--keep FOLDER]]`: runs every shipped scenario
 * with each of its protocols, ROUNDS times on real processes (default: 10) and once in the simulation if it
 * supports that. The rounds use consecutive seeds. Each planted-bug scenario, `bugs/ID`, runs both with
 * and without its bug. With the bug, it must be found during the run and again in the saved trace. Without
 * it, there must be no finding.
 *
 * A NAME is a scenario, `shipped`, `bugs` or `random`. By default all of them run, `shipped` first. Up to N
 * runs execute in parallel (default: one per CPU), and a run with many clients counts as two. The traces of
 * failed runs are kept in FOLDER (default: `test/.results/campaign`). Exits with 0 if every run passed.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import type { TraceCheckResult } from '../../src-main/checks/model/verdict.ts';
import type { ScenarioEngine, ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import type { ProtocolId } from '../../src-main/consensus/protocols.ts';
import { listApplicableProtocols } from '../../src-main/scenarios/cluster-setup.ts';
import {
  listPlantedBugScenarios,
  listBuiltInScenarios,
  type BuiltInScenario,
} from '../../src-main/scenarios/scenario.ts';
import { getSystem } from '../../src-main/systems/systems.ts';
import { TEST_SEED } from '../support/seed.ts';

const root = path.resolve(import.meta.dirname, '../..');
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    'at-once': { type: 'string', default: String(availableParallelism()) },
    keep: { type: 'string', default: path.join(root, 'test/.results/campaign') },
  },
});
const folder = path.resolve(values.keep);
const places = Number(values['at-once']);
const [rounds = '10', ...asked] = positionals;

/**
 * A run with at least this many clients keeps the cluster's processes busy, so it counts as two parallel
 * runs.
 */
const MANY_CLIENTS = 4;

interface Run {
  readonly name: string;
  readonly engine: ScenarioEngine;
  readonly seed: number;
  readonly protocol: ProtocolId;
  /** True to run the scenario without its planted bug. */
  readonly sound: boolean;
  readonly places: number;
}

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

function lab(...args: string[]): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [path.join(root, 'src-main/cli/main.ts'), ...args], { cwd: root });
    const said = { stdout: '', stderr: '' };
    child.stdout.setEncoding('utf8').on('data', (text: string) => (said.stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said.stderr += text));
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, ...said }));
  });
}

/** Returns the reasons why a run failed, or an empty list if it passed. */
function complaintsOf(result: Partial<ScenarioResult>, { code, stderr }: Ended): string[] {
  if (result.ok === true && code === 0) return [];
  const { expectations = [], findings = [], failure } = result;
  return [
    ...expectations.filter(({ met }) => !met).map(({ text, measured }) => `${text}: ${measured}`),
    ...findings.map(({ rule, text }) => `${rule}: ${text}`),
    failure ?? stderr.trim(),
  ];
}

/**
 * Checks the saved trace. A bug found during the run must be found again, and a run without a bug must have
 * no violation.
 */
async function complaintsOfTrace(trace: string, found: readonly string[]): Promise<string[]> {
  const { code, stdout, stderr } = await lab('check', trace, '--json');
  if (stdout === '') return [`the saved trace: ${stderr.trim()}`];
  const { rules, linearizability } = JSON.parse(stdout) as TraceCheckResult;
  const violated = rules.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id);
  const isSame = found.length === 0 ? code === 0 : found.some((rule) => violated.includes(rule));
  return isSame
    ? []
    : [`the saved trace violates ${violated.join(', ') || 'no rule'} and is ${linearizability.verdict}`];
}

/** Runs one scenario, prints a result line followed by any problems, and returns true if the run passed. */
async function held({ name, engine, seed, protocol, sound }: Run): Promise<boolean> {
  const startedAt = performance.now();
  const title = `${name.replace('/', '-')}-${protocol}${sound ? '-sound' : ''}-${engine}-${seed}`;
  const trace = path.join(folder, `${title}.qlab`);
  const how = ['--engine', engine, '--protocol', protocol, '--seed', String(seed)];
  const flags = [...how, '--trace', trace, '--json'];
  const ended = await lab('run', name, ...flags, ...(sound ? ['--bug', 'none'] : []));
  const result = JSON.parse(ended.stdout || '{}') as Partial<ScenarioResult>;
  const complaints = complaintsOf(result, ended);
  if (complaints.length === 0 && name.startsWith('bugs/'))
    complaints.push(...(await complaintsOfTrace(trace, result.findings?.map(({ rule }) => rule) ?? [])));
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  const { operations, trace: recorded } = result;
  const figures = `acknowledged ${operations?.acknowledged}, lost ${operations?.lost}, gaps ${recorded?.gaps}`;
  const holds = complaints.length === 0;
  console.log(`${title}: ${holds ? 'ok' : 'FAILED'} in ${seconds} s, ${figures}`);
  for (const complaint of complaints) console.log(`  ${complaint}`);
  if (holds) rmSync(trace, { force: true });
  return holds;
}

/**
 * Lists the runs of a scenario. Each protocol gets one run on real processes per repetition, each with its
 * own seed, and one run in the simulation.
 */
function runsOf({ name, scenario }: BuiltInScenario, sound = false): Run[] {
  const { engines, workload } = scenario;
  const places = workload.clients >= MANY_CLIENTS ? 2 : 1;
  return listApplicableProtocols(scenario).flatMap((protocol) => {
    const of = { name, protocol, sound, places };
    return [
      ...Array.from({ length: engines.includes('process') ? Number(rounds) : 0 }, (_, at): Run => ({
        ...of,
        engine: 'process',
        seed: TEST_SEED + at,
      })),
      ...(engines.includes('simulation')
        ? [{ ...of, engine: 'simulation', seed: TEST_SEED, places: 1 } as const]
        : []),
    ];
  });
}

function isAsked(name: string, group: string): boolean {
  return asked.length === 0 || asked.includes(name) || asked.includes(group);
}

const shipped: BuiltInScenario[] = [];
for (const one of listBuiltInScenarios()) {
  if (!isAsked(one.name, one.name === 'random' ? one.name : 'shipped')) continue;
  const found = await getSystem(one.scenario.cluster.system).find?.();
  if (found !== undefined && 'missing' in found) console.log(`${one.name}: skipped. ${found.missing}`);
  else shipped.push(one);
}
const bugs = listPlantedBugScenarios().filter(({ name }) => isAsked(name, 'bugs'));
const waiting = [
  ...shipped
    .toSorted((a, b) => Number(a.name === 'random') - Number(b.name === 'random'))
    .flatMap((one) => runsOf(one)),
  ...bugs.flatMap((one) => [...runsOf(one), ...runsOf(one, true)]),
];
if (waiting.length === 0 || !(places >= 1)) {
  console.error(
    waiting.length === 0
      ? `Nothing to run: no scenario matches "${asked.join(' ')}", or the number of rounds (${rounds}) is not positive.`
      : `--at-once must be at least 1, not ${values['at-once']}.`,
  );
  process.exit(2);
}
mkdirSync(folder, { recursive: true });

/** The number of passed runs and the total number of runs, for each row of the final summary. */
const tally = new Map<string, { held: number; runs: number }>();
const running = new Set<Promise<void>>();
let free = places;
for (const run of waiting) {
  const taken = Math.min(run.places, places);
  while (free < taken) await Promise.race(running);
  free -= taken;
  const ended = held(run).then((holds) => {
    const { name, engine, protocol, sound } = run;
    const key = `${name} with ${protocol}${sound ? ' without the bug' : ''} (${engine})`;
    const { held: before, runs } = tally.get(key) ?? { held: 0, runs: 0 };
    tally.set(key, { held: before + Number(holds), runs: runs + 1 });
    free += taken;
    running.delete(ended);
  });
  running.add(ended);
}
await Promise.all(running);

console.log('');
for (const [key, { held: times, runs }] of tally) console.log(`${key}: ${times} of ${runs} passed`);
process.exitCode = [...tally.values()].every(({ held: times, runs }) => times === runs) ? 0 : 1;
