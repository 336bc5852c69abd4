/**
 * `npm run campaign -- twins [RUN…] [--simulated N] [--groups N] [--real N] [--imported N] [--shipped] [--first-seed N] [--only TWIN]`:
 * compares every twin on generated runs, and prints each difference with the command that reproduces it. By default
 * there are 100 simulated runs, 30 with many groups, 10 real runs and 20 imports of logs. Every fifth real run uses etcd, if it is
 * installed. `--shipped` adds every shipped scenario that simulates one group. A RUN, such as `simulation:7`, replaces these. The files of a run with differences are kept. Exits with
 * 1 if there is any difference.
 */
import { parseArgs } from 'node:util';
import { getSystem } from '../../src-main/systems/systems.ts';
import { TEST_SEED } from '../support/seed.ts';
import { compareTwins } from '../twins/compare-twins.ts';
import { RUN_KINDS, type RunId, type RunKind } from '../twins/generate-run.ts';
import { listSimulatedScenarios } from '../twins/generate-scenario.ts';
import { TWINS } from '../twins/twins.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    simulated: { type: 'string', default: '100' },
    groups: { type: 'string', default: '30' },
    real: { type: 'string', default: '10' },
    imported: { type: 'string', default: '20' },
    'first-seed': { type: 'string', default: String(TEST_SEED) },
    shipped: { type: 'boolean' },
    only: { type: 'string', multiple: true },
  },
});

function exitWithUsageError(message: string): never {
  console.error(message);
  process.exit(2);
}

function readNumber(flag: 'simulated' | 'groups' | 'real' | 'imported' | 'first-seed'): number {
  if (!/^\d+$/.test(values[flag]))
    exitWithUsageError(`--${flag} must be a whole number, not "${values[flag]}".`);
  return Number(values[flag]);
}

function parseRunId(text: string): RunId {
  const [, name, seed, scenario] = /^(\w+):(\d+)(?::(.+))?$/.exec(text) ?? [];
  const kind = RUN_KINDS.find((one) => one === name);
  if (kind === undefined)
    exitWithUsageError(`"${text}" is not a run. Use KIND:SEED, with ${RUN_KINDS.join(', ')}.`);
  return { kind, seed: Number(seed), scenario };
}

async function listRuns(): Promise<RunId[]> {
  const list = (count: number, getKind: (seed: number) => RunKind): RunId[] =>
    Array.from({ length: count }, (_, at) => at + readNumber('first-seed')).map((seed) => ({
      kind: getKind(seed),
      seed,
    }));
  const etcd = await getSystem('etcd').find?.();
  const hasEtcd = etcd !== undefined && !('missing' in etcd);
  if (!hasEtcd) console.log("etcd is not installed, so all real runs use the lab's own nodes.");
  return [
    ...list(readNumber('imported'), () => 'logs'),
    ...list(readNumber('simulated'), () => 'simulation'),
    ...(values.shipped ? listSimulatedScenarios() : []).map((scenario) => ({
      kind: 'simulation' as const,
      seed: readNumber('first-seed'),
      scenario,
    })),
    ...list(readNumber('groups'), () => 'groups'),
    ...list(readNumber('real'), (seed) => (hasEtcd && seed % 5 === 2 ? 'etcd' : 'process')),
  ];
}

const twins = (values.only ?? TWINS.map(({ name }) => name)).map(
  (name) =>
    TWINS.find((twin) => twin.name === name) ??
    exitWithUsageError(
      `Unknown twin "${name}". Available twins: ${TWINS.map((twin) => twin.name).join(', ')}.`,
    ),
);
const runs = positionals.length > 0 ? positionals.map(parseRunId) : await listRuns();
if (runs.length === 0) exitWithUsageError('Nothing to run: all counts are 0.');

const totals = new Map(twins.map(({ name }) => [name, { runs: 0, comparisons: 0, ms: 0 }]));
let differences = 0;
for (const id of runs) {
  const name = [id.kind, id.seed, ...(id.scenario ? [id.scenario] : [])].join(':');
  const startedMs = performance.now();
  try {
    const compared = await compareTwins(id, twins, true);
    console.log(
      `${name}: ${compared.description}, ${((performance.now() - startedMs) / 1_000).toFixed(1)} s`,
    );
    for (const twin of compared.twins) {
      const total = totals.get(twin.name)!;
      total.runs++;
      total.comparisons += twin.comparisons;
      total.ms += twin.ms;
    }
    if (compared.differences.length === 0) continue;
    differences += compared.differences.length;
    for (const text of compared.differences) console.log(`  DIFFERENT ${text}`);
    console.log(`  The files are in ${compared.folder}.`);
  } catch (error) {
    differences++;
    console.log(`${name}: FAILED to generate the run:`, error);
  }
  console.log(`  To reproduce: npm run campaign -- twins ${name}`);
}

console.log('');
for (const [name, total] of totals)
  console.log(
    `${name}: ${total.comparisons} comparisons on ${total.runs} runs, ${(total.ms / 1_000).toFixed(1)} s`,
  );
console.log(`${differences} differences on ${runs.length} runs`);
process.exitCode = differences === 0 ? 0 : 1;
