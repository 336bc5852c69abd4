/**
 * `npm run campaign:scenarios [-- ROUNDS [NAME…] [--at-once N] [--keep FOLDER]]`: every shipped scenario so often (10) on real processes, and
 * once in the simulation where it applies, with each of its protocols. `random` is run with the seeds 1 to ROUNDS. The scenarios of planted bugs,
 * `bugs/ID`, are run as often with their bug, which must be found while they run and again in the saved trace, as without it, when nothing may be.
 *
 * A NAME is a scenario, or `shipped`, `bugs` or `random`; without any it is all of them, `shipped` first. As many runs go on at once as there
 * are processors, or N: one to whose cluster many clients write takes two places. The traces of runs that failed stay in FOLDER
 * (`test/.results/campaign`). Exit 0 when all of it held.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import type { TraceCheck } from '../src-main/checks/model/verdict.ts';
import type { Engine, ScenarioResult } from '../src-main/scenarios/evaluate-scenario.ts';
import type { ProtocolId } from '../src-main/consensus/protocols.ts';
import { applicableProtocols } from '../src-main/scenarios/cluster-setup.ts';
import { bugScenarios, shippedScenarios, type ShippedScenario } from '../src-main/scenarios/scenario.ts';

const root = path.resolve(import.meta.dirname, '..');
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

/** So many clients keep a cluster's processes busy. */
const MANY_CLIENTS = 4;

interface Run {
  readonly name: string;
  readonly engine: Engine;
  readonly seed: number;
  readonly protocol: ProtocolId;
  /** Run without the bug that the scenario names. */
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

/** What speaks against it; nothing when all was as expected. */
function complaintsOf(result: Partial<ScenarioResult>, { code, stderr }: Ended): string[] {
  if (result.ok === true && code === 0) return [];
  const { expectations = [], findings = [], failure } = result;
  return [
    ...expectations.filter(({ met }) => !met).map(({ text, measured }) => `${text}: ${measured}`),
    ...findings.map(({ rule, text }) => `${rule}: ${text}`),
    failure ?? stderr.trim(),
  ];
}

/** A bug that was found while it ran is found again in what was saved; without a bug there is nothing to find. */
async function complaintsOfTrace(trace: string, found: readonly string[]): Promise<string[]> {
  const { code, stdout, stderr } = await lab('check', trace, '--json');
  if (stdout === '') return [`the saved trace: ${stderr.trim()}`];
  const { rules, linearizability } = JSON.parse(stdout) as TraceCheck;
  const violated = rules.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id);
  const isSame = found.length === 0 ? code === 0 : found.some((rule) => violated.includes(rule));
  return isSame
    ? []
    : [`the saved trace breaks ${violated.join(', ') || 'no rule'} and is ${linearizability.verdict}`];
}

/** Whether it held; one line each, and below it what did not. */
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

/** A scenario's runs with each of its protocols: rounds on processes with seeds of their own, and one in the simulation. */
function runsOf({ name, scenario }: ShippedScenario, sound = false): Run[] {
  const { engines, workload } = scenario;
  const places = workload.clients >= MANY_CLIENTS ? 2 : 1;
  return applicableProtocols(scenario).flatMap((protocol) => {
    const of = { name, protocol, sound, places };
    return [
      ...Array.from({ length: Number(rounds) }, (_, at): Run => ({ ...of, engine: 'process', seed: at + 1 })),
      ...(engines.includes('simulation')
        ? [{ ...of, engine: 'simulation', seed: 1, places: 1 } as const]
        : []),
    ];
  });
}

function isAsked(name: string, group: string): boolean {
  return asked.length === 0 || asked.includes(name) || asked.includes(group);
}

const shipped = shippedScenarios().filter(({ name }) => isAsked(name, name === 'random' ? name : 'shipped'));
const bugs = bugScenarios().filter(({ name }) => isAsked(name, 'bugs'));
const waiting = [
  ...shipped
    .toSorted((a, b) => Number(a.name === 'random') - Number(b.name === 'random'))
    .flatMap((one) => runsOf(one)),
  ...bugs.flatMap((one) => [...runsOf(one), ...runsOf(one, true)]),
];
if (waiting.length === 0 || !(places >= 1)) {
  console.error(
    waiting.length === 0
      ? `There is no scenario ${asked.join(' or ')}, or no round of it: ${rounds}.`
      : `--at-once is 1 or more, not ${values['at-once']}.`,
  );
  process.exit(2);
}
mkdirSync(folder, { recursive: true });

/** How often each has held, in all its runs. */
const tally = new Map<string, { held: number; runs: number }>();
const underWay = new Set<Promise<void>>();
let free = places;
for (const run of waiting) {
  const taken = Math.min(run.places, places);
  while (free < taken) await Promise.race(underWay);
  free -= taken;
  const ended = held(run).then((holds) => {
    const { name, engine, protocol, sound } = run;
    const key = `${name} with ${protocol}${sound ? ' without the bug' : ''} (${engine})`;
    const { held: before, runs } = tally.get(key) ?? { held: 0, runs: 0 };
    tally.set(key, { held: before + Number(holds), runs: runs + 1 });
    free += taken;
    underWay.delete(ended);
  });
  underWay.add(ended);
}
await Promise.all(underWay);

console.log('');
for (const [key, { held: times, runs }] of tally) console.log(`${key}: ${times} of ${runs} held`);
process.exitCode = [...tally.values()].every(({ held: times, runs }) => times === runs) ? 0 : 1;
