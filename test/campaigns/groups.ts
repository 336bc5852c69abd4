/**
 * `npm run campaign -- groups [faults|scale] [--runs N] [--first-seed N]`: checks the simulation of many Raft groups.
 *
 * `faults` runs 20 groups under random faults, with the same N seeds (default: 200) with and without quiescence. No run
 * may have a finding, lose a write or end with an unavailable range. `scale` measures the CPU time and the memory of
 * 100 and 1,000 groups, each in a process of its own, and fails if they grow more than in proportion. By default, both
 * run. Exits with 1 if a check fails.
 */
import { execFileSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { TEST_SEED } from '../support/seed.ts';
import {
  checkRandomFaults,
  simulateGroups,
  writeGroupScenario,
} from '../unit/simulation/groups/simulate-groups.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '200' },
    'first-seed': { type: 'string', default: String(TEST_SEED) },
    /** Set in the child processes of `scale`. */
    measure: { type: 'string' },
  },
});

interface Cost {
  readonly events: number;
  readonly cpuMs: number;
  readonly heapMb: number;
  readonly peakMb: number;
}

async function checkFaults(quiescence: boolean): Promise<boolean> {
  const totals = { faults: 0, calls: 0, affected: 0, sleeps: 0, failed: 0 };
  for (let done = 0; done < Number(values.runs); done++) {
    const seed = Number(values['first-seed']) + done;
    const { problems, simulation, measures, overview } = await checkRandomFaults(seed, quiescence);
    for (const problem of problems) console.log(`FAILED with seed ${seed}: ${problem}`);
    totals.failed += Number(problems.length > 0);
    totals.faults += simulation.faultTimes.size;
    totals.affected += measures.affected;
    totals.sleeps += overview.changes.filter(({ isAsleep }) => isAsleep).length;
    for (const { observer } of simulation.groups) totals.calls += observer.calls.length;
  }
  console.log(`${values.runs} runs ${quiescence ? 'with' : 'without'} quiescence:`, totals);
  return totals.failed === 0;
}

/** Simulates and checks 20 s with one kill. The load grows with the number of groups. */
async function measure(groups: number, nodes: number): Promise<Cost> {
  const text = writeGroupScenario(
    `nodes: ${nodes}, groups: ${groups}, profile: cockroachdb`,
    ['after: 5s, kill: n3', 'after: 8s, restart: n3', 'after: 3s, end: run'],
    `workload: { clients: ${groups / 10}, perSecond: ${groups / 10}, readRatio: 0.5 },`,
  );
  gc!();
  const [heapBefore, cpuBefore] = [process.memoryUsage().heapUsed, process.cpuUsage()];
  const run = await simulateGroups(text, { checksGroups: true });
  if (!run.check().verdict.ok || run.measures.unrecovered > 0) throw new Error('The run failed.');
  const { user, system } = process.cpuUsage(cpuBefore);
  gc!();
  return {
    // Using the simulation here keeps it from being collected above.
    events: run.simulation.groups.reduce((sum, { group }) => sum + group.journal.events, 0),
    cpuMs: Math.round((user + system) / 1e3),
    heapMb: Math.round((process.memoryUsage().heapUsed - heapBefore) / 1e6),
    peakMb: Math.round(process.resourceUsage().maxRSS / 1e3),
  };
}

function checkScale(): boolean {
  const [small, large] = ['100,9', '1000,9', '1000,50'].map((size) => {
    const flags = ['--expose-gc', import.meta.filename, '--measure', size];
    const cost = JSON.parse(execFileSync(process.execPath, flags, { encoding: 'utf8' })) as Cost;
    console.log(`${size.replace(',', ' groups on ')} nodes:`, cost);
    return cost;
  }) as [Cost, Cost, Cost];
  return (['cpuMs', 'heapMb', 'peakMb'] as const).every((name) => large[name] <= 10 * small[name]);
}

const parts = positionals.length > 0 ? positionals : ['faults', 'scale'];
const isCount = (text: string): boolean => /^[1-9]\d*$/.test(text);
if (values.measure !== undefined) {
  const [groups, nodes] = values.measure.split(',').map(Number);
  console.log(JSON.stringify(await measure(groups!, nodes!)));
} else if (
  parts.some((part) => part !== 'faults' && part !== 'scale') ||
  ![values.runs, values['first-seed']].every(isCount)
) {
  console.error('Usage: npm run campaign -- groups [faults|scale] [--runs N] [--first-seed N]');
  process.exitCode = 2;
} else {
  const passed = [
    ...(parts.includes('faults') ? [await checkFaults(false), await checkFaults(true)] : []),
    ...(parts.includes('scale') ? [checkScale()] : []),
  ];
  process.exitCode = passed.every(Boolean) ? 0 : 1;
}
