import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { auditDisks } from '../../../src-main/systems/own-nodes/audit.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { FAILPOINT_NAMES } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import type { FailpointName } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import { sized } from '../../support/full-size.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { driveToFailpoint, promoteAll } from '../harness/failpoint-drivers.ts';
import { readLogTips } from '../harness/log-tips.ts';

/** The number of repetitions. `npm run campaign -- kills` raises it beyond what a normal test run has time for. */
const rounds = Number(process.env['QUORUM_LAB_ROUNDS'] ?? 1);
const ROUND_MS_MAX = 60_000;
const NODES = ['n1', 'n2', 'n3'] as const;

/** All failpoints are tested on the same cluster. */
let run: TestCluster;
let deaths = 0;

beforeAll(async () => {
  run = await startCluster(
    3,
    5,
    {},
    { snapshotEveryEntries: 0, snapshotKeepEntries: 0, clientSessions: true },
  );
});

afterAll(() => {
  run.remove();
});

describe('A node that crashes at a failpoint', () => {
  // The regular suite tests only a sample of the failpoints. `test/unit/simulation/crash-points.test.ts`
  // covers all of them, with the same node code.
  it.each(FAILPOINT_NAMES.filter((_, at) => at % sized(3, 1) === 0))(
    'recovers from %s, and the cluster converges',
    async (point) => {
      for (let round = 0; round < rounds; round++) await dieAt(point);
    },
    rounds * ROUND_MS_MAX,
  );

  it('has the same log as the other nodes after all crashes, with every acknowledged write', async () => {
    await run.stop();
    expect(deaths).toBeGreaterThan(0);
    const nodes = path.join(run.folder, 'nodes');
    const folders = readdirSync(nodes).map((id) => path.join(nodes, id));
    const logs = readLogTips(folders);
    expect(logs.every((log) => log === logs[0])).toBe(true);
    const reaper = new ChildProcessReaper();
    try {
      const audit = await auditDisks(run.traceFile, folders, reaper);
      expect(audit.acknowledgedWrites).toBeGreaterThan(deaths);
      expect(audit.lost).toEqual([]);
      expect(audit.disks.map(({ stateFlaw }) => stateFlaw)).toEqual([null, null, null]);
    } finally {
      reaper.close();
    }
  });
});

async function dieAt(point: FailpointName): Promise<void> {
  const { cluster } = run;
  const leader = await run.leader();
  const [one = 'n1', other = 'n2'] = NODES.filter((node) => node !== leader);
  const arm = async (node: string): Promise<void> => {
    await cluster.inject({ type: 'kill', node, point });
  };
  const victim = await driveToFailpoint(point, { run, leader, followers: [one, other], arm });
  expect(cluster.node(victim).error).toBeUndefined();
  const faults = cluster.faults.filter(({ fault }) => 'node' in fault && fault.node === victim);
  expect(faults.map(({ fault }) => fault)).toEqual([{ type: 'kill', node: victim, point }]);
  await cluster.restart(victim);
  expect(cluster.faults).toEqual([]);
  deaths++;
  await promoteAll(run);
  await agree();
}

/** Writes a key and waits until all three nodes have applied it. */
async function agree(): Promise<void> {
  const { cluster } = run;
  let index: number | null = null;
  for (let attempt = 0; index === null && attempt < 20; attempt++) {
    const call = { call: 'put', key: `after ${attempt}`, value: `${deaths}` } as const;
    const { outcome, index: at } = await cluster.call(
      call,
      cluster.recordOperator({ kind: 'wait', until: call.key }, 'test'),
    );
    if (outcome === 'ok') index = at;
  }
  expect(index).not.toBeNull();
  for (const node of NODES) await run.node(node, ({ applied }) => applied >= (index ?? 0));
}
