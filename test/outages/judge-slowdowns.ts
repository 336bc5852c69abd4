/** Generates runs with harmless faults, changes of load or one planted delay, and checks their slowdowns. */
import Database from 'better-sqlite3';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import type { TimeInterval } from '../../src-main/trace/model/time-intervals.ts';
import { Random } from '../twins/random.ts';
import { queryScenario } from './simulate-scenario.ts';

/** All of these leave the leader a healthy majority. */
const DECOYS = [
  { slowDisk: { node: '$spare', write: '30ms' } },
  { delay: { on: 'from $spare', by: '25ms' } },
  { loss: { on: 'from $spare', share: '20%' } },
  { duplicate: { on: 'to $spare', share: '20%' } },
  { cpuStall: { node: '$spare', busy: '20ms', every: '100ms' } },
  { clockDrift: { node: '$spare', rate: 0.95 } },
  { slowApply: '$spare' },
];
const PLANTED_MS = 4_000;

function generateRun(seed: number, isPlanted: boolean): object {
  const random = new Random(seed);
  const ms = (min: number, max: number): string => `${random.integer(min, max)}ms`;
  const pickLoad = (): object => ({
    clients: random.pick([2, 4, 8]),
    perSecond: random.pick([20, 40, 100]),
    readRatio: random.pick([0, 0, 0.5]),
  });
  const first = random.integer(0, DECOYS.length - 1);
  const decoys = [first, first + random.integer(1, DECOYS.length - 1)].map((at) => [
    { after: ms(1_500, 6_000), ...DECOYS[at % DECOYS.length], for: ms(300, 3_000) },
  ]);
  const change = isPlanted
    ? { after: '3s', delay: { on: 'from $leader', by: ms(30, 60) }, for: `${PLANTED_MS}ms` }
    : { after: ms(2_000, 9_000), workload: pickLoad() };
  return {
    cluster: {
      nodes: random.pick([3, 5]),
      ...random.pick([
        { profile: 'etcd' },
        { profile: 'tikv' },
        { profile: 'raft-paper' },
        { profile: 'raft-paper', protocol: 'paxos' },
      ]),
    },
    workload: pickLoad(),
    steps: [
      { let: { $leader: 'leader' } },
      { let: { $spare: 'other' } },
      { parallel: [...decoys, [change], [{ after: '9s', say: 'Done' }]] },
      { end: 'run' },
    ],
  };
}

function queryMedianMs(file: string, { fromNs, toNs }: TimeInterval): number {
  const writes = `FROM operation WHERE call <> 'get' AND outcome = 'ok' AND invoked_ns >= ${fromNs} AND invoked_ns < ${toNs}`;
  const text = `SELECT (completed_ns - due_ns) / 1e6 ${writes} ORDER BY 1 LIMIT 1 OFFSET (SELECT (count(*) - 1) / 2 ${writes})`;
  const database = new Database(file, { readonly: true });
  try {
    return Number(database.prepare(text).pluck().get());
  } finally {
    database.close();
  }
}

/** Returns what is wrong with the slowdowns of a generated run, and the effect of each decoy. */
export function judgeSlowdowns(
  seed: number,
  isPlanted: boolean,
): Promise<{ errors: string[]; effects: string[] }> {
  return queryScenario(generateRun(seed, isPlanted), seed, async (ask, file) => {
    const { slowdowns, incidents } = await loadSummary(ask, null);
    const faults = incidents.flatMap((incident) => incident.faults);
    const planted = faults.find(
      ({ fromNs, toNs }) => Math.round(((toNs ?? 0) - fromNs) / 1e6) === PLANTED_MS,
    );
    const errors = slowdowns.length === Number(isPlanted) ? [] : [`${slowdowns.length} slowdowns`];
    for (const one of slowdowns) {
      if (one.faults.join() !== planted?.id || Math.round(one.durationMs) !== PLANTED_MS)
        errors.push(`${one.title}. ${one.text}`);
      const medians = [queryMedianMs(file, one.baseline), queryMedianMs(file, one)];
      if (medians[0] !== one.beforeMs || medians[1] !== one.duringMs)
        errors.push(`SQL gives ${medians.join(' and ')} ms, not ${one.beforeMs} and ${one.duringMs} ms`);
    }
    const decoys = faults.filter((fault) => fault !== planted);
    return {
      errors,
      effects: decoys.map(({ effect }) => ('reason' in effect ? effect.reason : effect.kind)),
    };
  });
}
