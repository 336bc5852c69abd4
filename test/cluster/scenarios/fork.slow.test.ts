/**
 * Tests forks of a real cluster, which start with the logs, terms, snapshots and killed nodes of the original
 * run.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { auditDisks } from '../../../src-main/systems/own-nodes/audit.ts';
import { prepareFork } from '../../../src-main/scenarios/forking/fork-by-restore.ts';
import type { ClusterState } from '../../../src-main/trace/model/state/state.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { fork, forkPointAt, withReader, reaper } from '../harness/test-fork.ts';

const workload = { clients: 4, perSecond: 100, keys: 20, valueBytes: 32, readRatio: 0 };
let folder: string;
let traceFile: string;
/**
 * The cluster state while the followers are paused, one node is down, and the leader has unreplicated
 * entries.
 */
let alone: ClusterState;
/**
 * The cluster state after the first leader has gone down with unreplicated entries and the other nodes have
 * moved to a later term.
 */
let later: ClusterState;

/**
 * Pauses all followers and resolves once the leader has unreplicated entries. If the leader was deposed just
 * before, retries with the next one.
 */
async function leaveLeaderAlone(
  { cluster, live, leader }: TestCluster,
  up: readonly string[],
): Promise<{ first: string; others: readonly string[]; aloneNs: number }> {
  for (;;) {
    const first = await leader();
    const others = up.filter((id) => id !== first);
    for (const id of others) await cluster.pause(id);
    const aloneNs = await live.until(({ atNs, state: { nodes } }) => {
      if (nodes.filter(({ status }) => status === 'paused').length < others.length) return undefined;
      const own = nodes.find(({ id }) => id === first);
      if (own?.role !== 'leader') return 'replaced';
      return own.lastIndex > own.commit ? atNs : undefined;
    }, 30_000);
    if (aloneNs === undefined)
      throw new Error(`${first} appended no entries while its followers were paused`);
    if (aloneNs !== 'replaced') return { first, others, aloneNs };
    for (const id of others) await cluster.resume(id);
  }
}

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-fork-'));
  const run = await startCluster(5);
  traceFile = run.traceFile;
  const { cluster, live } = run;
  const leading = await run.leader();
  const [dead = '', ...followers] = cluster.nodes.map(({ id }) => id).filter((id) => id !== leading);
  await cluster.kill(dead);
  await run.write('lamp', 'on');
  cluster.recordOperator({ kind: 'workload', ...workload }, 'test');
  cluster.setWorkload(workload);
  await run.acknowledged(40);
  // Take snapshots on two followers, because one of them may become the leader that is killed.
  for (const id of followers.slice(0, 2)) {
    await run.node(id, ({ applied }) => applied > 0);
    cluster.operate(id, { kind: 'snapshot' }, cluster.recordOperator({ kind: 'snapshot', node: id }, 'test'));
    await run.node(id, ({ snapshot }) => snapshot !== null);
  }
  const { first, others, aloneNs } = await leaveLeaderAlone(run, [leading, ...followers]);
  await cluster.kill(first);
  for (const id of others) await cluster.resume(id);
  const laterNs = await live.until(({ atNs, state }) => {
    const up = state.nodes.filter(({ status }) => status === 'running');
    const leader = up.find(({ role }) => role === 'leader');
    const own = leader?.log.at(-1)?.first ?? Infinity;
    return up.length === 3 && leader !== undefined && leader.commit >= own ? atNs : undefined;
  }, 30_000);
  if (laterNs === undefined) throw new Error('No new leader was elected');
  await run.stop();
  [alone, later] = await withReader(traceFile, async (reader) => [
    await reader.query('stateAt', { atNs: aloneNs }),
    await reader.query('stateAt', { atNs: laterNs }),
  ]);
});

afterAll(() => {
  reaper.close();
  rmSync(path.dirname(traceFile), { recursive: true, force: true });
  rmSync(folder, { recursive: true, force: true });
});

describe('a fork of a run on real processes', () => {
  it('starts with the same logs, terms, snapshots, killed nodes and leader, and makes progress', async () => {
    const forked = await fork(await forkPointAt(traceFile, later.atNs), path.join(folder, 'later'));
    try {
      const { cluster } = forked;
      const leader = later.nodes
        .filter(({ role, status }) => role === 'leader' && status === 'running')
        .at(-1);
      const led = await forked.node(leader?.id ?? '', ({ role }) => role === 'leader');
      // It needs the votes of all running nodes, so on a busy machine it may need several elections.
      expect(led.term).toBeGreaterThan(leader?.term ?? Infinity);
      const started = await withReader(forked.traceFile, (reader) =>
        reader.query('events', {
          fromNs: 0,
          toNs: Number.MAX_SAFE_INTEGER,
          limit: 50,
          filter: { kinds: ['node-started'] },
        }),
      );
      const up = later.nodes.filter(({ status }) => status === 'running');
      expect(up).toHaveLength(3);
      for (const { id, term, votedFor, lastIndex, log, snapshot, storageId } of up) {
        const event = started.events.find((one) => one.event.source === id)?.event;
        expect(event).toMatchObject({ term, votedFor, lastIndex, log, storageId });
        if (snapshot !== null) expect(event).toMatchObject({ snapshot });
      }
      expect(up.some(({ snapshot }) => snapshot !== null)).toBe(true);
      expect([...cluster.sameCommitted].sort()).toEqual(expect.arrayContaining([leader?.id]));
      const down = later.nodes.filter(({ status }) => status === 'killed').map(({ id }) => id);
      expect(down).toHaveLength(2);
      for (const id of down) expect(cluster.node(id).alive).toBe(false);
      // A restarted node finds its uncommitted entries from the earlier term and discards them.
      for (const id of down) await cluster.restart(id);
      const cause = cluster.recordOperator({ kind: 'get', key: 'lamp' }, 'test');
      expect(await cluster.call({ call: 'get', key: 'lamp' }, cause)).toMatchObject({
        outcome: 'ok',
        value: 'on',
      });
      expect(await cluster.call({ call: 'put', key: 'lamp', value: 'off' }, cause)).toMatchObject({
        outcome: 'ok',
      });
      expect(await cluster.call({ call: 'get', key: 'lamp' }, cause)).toMatchObject({
        outcome: 'ok',
        value: 'off',
      });
      const { commit } = await forked.node(led.id, ({ commit: reached, lastIndex }) => reached === lastIndex);
      for (const id of down) await forked.node(id, ({ applied }) => applied >= commit);
    } finally {
      await forked.cluster.stop('the test finished');
    }
    const disks = later.nodes.map(({ id }) => path.join(forked.nodes, id));
    const audit = await auditDisks(forked.traceFile, disks, reaper);
    expect(audit.lost).toEqual([]);
    const { rules, linearizability } = await checkTrace(forked.traceFile);
    expect(rules.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    // The first read returned the value that the original run wrote.
    expect(linearizability.verdict).toBe('linearizable');
    expect(audit.disks.map(({ stateFlaw }) => stateFlaw)).toEqual(disks.map(() => null));
  });

  it("restores paused nodes and the leader's unreplicated entries, and can be forked again", async () => {
    const forked = await fork(await forkPointAt(traceFile, alone.atNs), path.join(folder, 'alone'));
    const first = alone.nodes.find(({ role, status }) => role === 'leader' && status === 'running');
    const paused = alone.nodes.filter(({ status }) => status === 'paused').map(({ id }) => id);
    const dead = alone.nodes.find(({ status }) => status === 'killed');
    const leader = first?.id ?? '';
    let againNs = 0;
    try {
      expect(paused).toHaveLength(3);
      expect(forked.restoration.workload).toEqual(workload);
      for (const id of paused) expect(forked.cluster.node(id).paused).toBe(true);
      const begun = await forked.node(leader, ({ status }) => status === 'running');
      expect(begun.lastIndex).toBe(first?.lastIndex);
      expect(begun.lastIndex).toBeGreaterThan(first?.commit ?? Infinity);
      expect(forked.restoration.notRestored.join('\n')).toContain(
        `${leader} was the leader of term ${first?.term}. Leadership is not stored on disk`,
      );
      const { invoked, acknowledged, failed, unknown } = alone.operations;
      expect(invoked, 'operations are in flight').toBeGreaterThan(acknowledged + failed + unknown);
      for (const id of paused) await forked.cluster.resume(id);
      const next = await forked.leader();
      const last = first?.lastIndex ?? 0;
      await forked.node(next, ({ commit }) => commit >= Math.min(last, first?.commit ?? 0));
      againNs = forked.live.latest?.atNs ?? 0;
    } finally {
      await forked.cluster.stop('the test finished');
    }
    const again = await fork(await forkPointAt(forked.traceFile, againNs), path.join(folder, 'again'));
    try {
      // The node was never started in the first fork, so it is also down in the fork of that fork.
      expect(again.cluster.node(dead?.id ?? '').alive).toBe(false);
      await again.cluster.restart(dead?.id ?? '');
      const state = await again.node(dead?.id ?? '', ({ status }) => status === 'running');
      expect(state.storageId).toBe(dead?.storageId);
      await again.leader();
    } finally {
      await again.cluster.stop('the test finished');
    }
    const { forkedFrom } = await withReader(again.traceFile, (reader) => reader.query('info', {}));
    expect(forkedFrom).toMatchObject({ atNs: againNs });
  });

  it("is rejected with the node and the reason when a node's disk state is unknown", async () => {
    const traces = new ExchangeFolder();
    onTestFinished(() => traces.remove());
    const stored = await traces.unpacked(path.resolve(import.meta.dirname, '../../golden/traces/v6.qlab.gz'));
    const before = await forkPointAt(stored, 1_000);
    await expect(prepareFork(before, {}, () => path.join(folder, 'none'), reaper)).rejects.toThrow(
      /^n1 cannot be restored at 0\.000 s: it did not start until 1\.375 s\. Fork the run at that time or later\.$/,
    );
    const after = await forkPointAt(stored, 1e15);
    await expect(prepareFork(after, {}, () => path.join(folder, 'none'), reaper)).rejects.toThrow(
      'Cannot fork at',
    );
  });
});
