/**
 * Measures the CPU usage of a window and its effect on the throughput of the cluster that it shows. Run it
 * with `npm run bench`.
 *
 * A five-node cluster with eight writing clients runs headless, and in the app with and without the run
 * displayed. Other programs share the machine, so the rounds alternate, medians are compared, and the CPU
 * usage of other programs is printed next to each result.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import { startCluster } from '../cluster/harness/test-cluster.ts';
import { findMissingRequirement } from '../e2e/harness/launch.ts';
import { skipIfMissing } from '../runner/missing.ts';
import { cpuUse, descendants, readCpu, type CpuUse, type Groups } from './cpu.ts';
import { startDesktopRun } from './desktop-run.ts';
import { MARK, median, ratesBetweenMarks } from './operations.ts';

const NODES = 5;
const CLIENTS = 8;
const ROUNDS = 3;
/**
 * How many times the benchmark alternates between showing and hiding the run. Alternating evens out drift: a
 * cluster gets faster as it warms up and slower as its trace grows.
 */
const TURNS = 3;
/** The time between starting the workload and starting to measure. */
const WARM_UP_MS = 3_000;
const MEASURED_MS = 6_000;
const SHORT_MS = 5_000;

/** The CPU limit for the renderer, GPU and main processes combined, in cores. */
const CORES_MAX = 0.5;
/**
 * The minimum throughput with the Cluster view open, as a fraction of the throughput when the run is not
 * displayed.
 */
const RATE_SHARE_MIN = 0.8;
/**
 * The CPU limit for an idle cluster, in cores. Its heartbeats keep moving, and without a GPU each frame adds
 * CPU time in three processes.
 */
const IDLE_CORES_MAX = 0.25;

interface Phase {
  readonly name: string;
  readonly use: CpuUse;
  opsPerSecond: number;
}

const WINDOW = ['main', 'page', 'gpu', 'utility'] as const;
const windowCores = ({ use }: Phase): number =>
  WINDOW.reduce((sum, group) => sum + (use.cores[group] ?? 0), 0);

/** Measures one phase, and marks its start and end in the trace. */
async function measure(
  phases: Phase[],
  name: string,
  ms: number,
  run: { groups(): Promise<Groups> | Groups; mark(): Promise<unknown> },
): Promise<void> {
  const groups = await run.groups();
  await run.mark();
  const before = readCpu(groups);
  await wait(ms);
  const after = readCpu(groups);
  await run.mark();
  phases.push({ name, use: cpuUse(before, after), opsPerSecond: 0 });
}

function setRates(phases: readonly Phase[], rates: readonly number[]): void {
  phases.forEach((phase, at) => (phase.opsPerSecond = rates[at] ?? 0));
}

async function headless(): Promise<Phase[]> {
  // Record and check during the run, as the app does, so that only the window differs. `quorum-lab run` postpones both.
  const run = await startCluster(NODES, 1, {}, {}, { checked: true });
  try {
    await run.leader();
    run.cluster.watch(0);
    run.cluster.setWorkload({ clients: CLIENTS, keys: 100, valueBytes: 128, readRatio: 0 });
    await wait(WARM_UP_MS);
    const phases: Phase[] = [];
    await measure(phases, 'headless', MEASURED_MS, {
      groups: () => ({ main: [], page: [], gpu: [], utility: [], cluster: descendants(process.pid) }),
      mark: () => Promise.resolve(run.cluster.recordOperator(MARK, 'bench')),
    });
    await run.stop();
    const trace = openTrace(run.traceFile);
    setRates(phases, await ratesBetweenMarks((query, params) => Promise.resolve(trace.query(query, params))));
    trace.close();
    return phases;
  } finally {
    await run.stop();
    run.remove();
  }
}

async function desktop(all: boolean): Promise<Phase[]> {
  const run = await startDesktopRun(NODES, CLIENTS);
  try {
    const phases: Phase[] = [];
    const measured = (name: string, ms: number) =>
      measure(phases, name, ms, { groups: run.groups, mark: () => run.execute(MARK) });
    await run.show('cluster');
    await run.window.page.locator('[data-role=leader]').waitFor();
    await wait(WARM_UP_MS);
    for (let turn = 1; turn <= TURNS; turn++) {
      await measured('Cluster', MEASURED_MS);
      // As a baseline, measure the same cluster on the same Node.js version while the window does not show
      // it.
      await run.leave();
      await wait(1_000);
      await measured('Home', MEASURED_MS);
      await run.show('cluster');
      await wait(1_000);
    }
    if (all) {
      for (const view of ['timeline', 'latency'] as const) {
        await run.show(view);
        await wait(1_000);
        await measured(view === 'timeline' ? 'Timeline' : 'Latency', SHORT_MS);
      }
      await run.show('cluster');
      // A hidden window cannot be measured, because Playwright keeps all of its pages visible.
      await run.execute({ kind: 'workload', clients: 0 });
      await wait(2_000);
      await measured('Cluster, idle', SHORT_MS);
    }
    await run.stop();
    setRates(phases, await ratesBetweenMarks(run.ask));
    return phases;
  } finally {
    await run.window.close();
  }
}

function table(phases: readonly Phase[]): string {
  const heads = ['', 'ops/s', 'window', ...WINDOW, 'display', 'cluster', 'others', 'load'];
  const figure = (cores: number | undefined) => (cores === undefined ? '' : cores.toFixed(2));
  const rows = phases.map((phase) => [
    phase.name,
    phase.opsPerSecond.toFixed(0),
    figure(windowCores(phase)),
    ...[...WINDOW, 'display', 'cluster'].map((group) => figure(phase.use.cores[group])),
    figure(phase.use.others),
    figure(phase.use.load),
  ]);
  return [heads, ...rows]
    .map((row) => row.map((cell, at) => (at === 0 ? cell.padEnd(14) : cell.padStart(8))).join(''))
    .join('\n');
}

it('A window uses less than half a core, and reduces the throughput of its cluster by less than a fifth', async (context) => {
  if (process.platform !== 'linux') context.skip('this system has no /proc');
  skipIfMissing(context, findMissingRequirement('desktop'));
  const phases: Phase[] = [];
  onTestFinished(() => console.log(`cores used, and acknowledged operations per second\n${table(phases)}`));
  for (let round = 1; round <= ROUNDS; round++) {
    phases.push(...(await headless()));
    phases.push(...(await desktop(round === ROUNDS)));
  }

  const of = (name: string) => phases.filter((phase) => phase.name === name);
  const rate = (name: string) => median(of(name).map((phase) => phase.opsPerSecond));
  const cores = (name: string) => median(of(name).map(windowCores));
  // Compare with the faster of the two baselines, because the headless cluster may run on a different Node.js
  // version.
  const share = rate('Cluster') / Math.max(rate('Home'), rate('headless'));
  console.log(
    `Cluster open: ${cores('Cluster').toFixed(2)} cores, ${share.toFixed(2)} of the baseline throughput (${rate('Home').toFixed(0)} operations per second when not displayed, ${rate('headless').toFixed(0)} headless)`,
  );
  expect(
    cores('Cluster'),
    'the renderer, GPU and main processes use more than half a core',
  ).toBeLessThanOrEqual(CORES_MAX);
  expect(share, 'the throughput is too low with a window open').toBeGreaterThanOrEqual(RATE_SHARE_MIN);
  expect(
    cores('Cluster, idle'),
    'the window uses too much CPU while the cluster is idle',
  ).toBeLessThanOrEqual(IDLE_CORES_MAX);
}, 400_000);
