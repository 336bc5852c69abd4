/** Tests forks of real clusters for both variants of Paxos. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { auditDisks } from '../../../src-main/systems/own-nodes/audit.ts';
import { LogStore } from '../../../src-main/node/disk/log-store.ts';
import { findLeader } from '../../../src-main/control/live-state.ts';
import type { RestoredNode } from '../../../src-main/node/restore/restore-messages.ts';
import { prepareFork } from '../../../src-main/scenarios/forking/fork-by-restore.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { fork, forkPointAt, reaper } from '../harness/test-fork.ts';

const workload = { clients: 4, perSecond: 100, keys: 20, valueBytes: 32, readRatio: 0 };
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-fork-'));

afterAll(() => {
  reaper.close();
  rmSync(folder, { recursive: true, force: true });
});

describe.each(['paxos', 'basic-paxos'] as const)('a fork of a %s run on real processes', (protocol) => {
  const isLed = protocol === 'paxos';
  const own = path.join(folder, protocol);
  let run: TestCluster;
  /**
   * A time when clients are writing and one node is down: the first leader, if the protocol has leaders.
   */
  let busyNs: number;
  /** A time when no client is writing and everything is on disk. */
  let calmNs: number;

  beforeAll(async () => {
    run = await startCluster(3, 1, {}, { snapshotKeepEntries: 5 }, { protocol });
    const { cluster, live } = run;
    const first = isLed ? await run.leader() : 'n1';
    const follower = first === 'n1' ? 'n2' : 'n1';
    await run.write('lamp', 'on');
    cluster.recordOperator({ kind: 'workload', ...workload }, 'test');
    cluster.setWorkload(workload);
    await run.acknowledged(40);
    cluster.operate(
      follower,
      { kind: 'snapshot' },
      cluster.recordOperator({ kind: 'snapshot', node: follower }, 'test'),
    );
    await run.node(follower, ({ compacted }) => compacted > 0);
    await cluster.kill(first);
    // Acknowledgements from the killed leader may be recorded after the kill, so count only those recorded
    // after the next leader is elected.
    let before: number | undefined;
    const busy = await live.until((seen) => {
      const leader = findLeader(seen);
      if (isLed && (leader === undefined || leader === first)) return undefined;
      if (seen.state.nodes.find(({ id }) => id === first)?.status === 'running') return undefined;
      const { acknowledged } = seen.state.operations;
      before ??= acknowledged;
      return acknowledged >= before + 40 ? seen.atNs : undefined;
    }, 30_000);
    if (busy === undefined) throw new Error(`No node took over from ${first}`);
    busyNs = busy;
    cluster.setWorkload({ ...workload, clients: 0 });
    // The load process handles requests in order, so the workload change takes effect before this write.
    let last = await run.write('lamp', 'on');
    if (!isLed) {
      // A retry can still wait in one proposer's queue after another node has acknowledged the operation. A
      // proposer serves its queue in order, so once the clients are idle, a write through it empties the queue.
      await run.recorded();
      const idle = await live.until(({ state: { operations } }) => {
        const { invoked, acknowledged, failed, unknown } = operations;
        return invoked === acknowledged + failed + unknown ? true : undefined;
      }, 30_000);
      if (idle === undefined) throw new Error('The clients did not become idle');
      for (const { id } of cluster.nodes.filter(({ alive }) => alive)) {
        const cause = cluster.recordOperator({ kind: 'put', key: 'lamp', value: 'on' }, 'test');
        const result = await cluster.call({ call: 'put', key: 'lamp', value: 'on', only: true }, cause, id);
        expect(result).toMatchObject({ outcome: 'ok', node: id });
        last = result.index;
      }
    }
    const calm = await live.until(({ atNs, state: { nodes, operations } }) => {
      const { invoked, acknowledged, failed, unknown } = operations;
      const up = nodes.filter(({ status }) => status === 'running');
      const end = Math.max(last, ...up.map(({ lastIndex }) => lastIndex));
      const isCalm =
        up.every(({ applied }) => applied === end) && invoked === acknowledged + failed + unknown;
      return isCalm ? atNs : undefined;
    }, 30_000);
    if (calm === undefined) throw new Error('The nodes did not become idle');
    calmNs = calm;
    // Kill all nodes at once. A node that outlived the leader for long would start a new ballot and write a
    // promise to its disk.
    await Promise.all(cluster.nodes.filter(({ alive }) => alive).map(({ id }) => cluster.kill(id)));
    await run.recorded();
    await run.stop();
  });

  afterAll(() => run.remove());

  it('starts with disks that match those of the original run row for row', async () => {
    const calm = `${own}-calm`;
    const { fork: prepared } = await prepareFork(
      await forkPointAt(run.traceFile, calmNs),
      {},
      () => calm,
      reaper,
    );
    const up = prepared.restoration.nodes.filter(({ status }) => status === 'running');
    expect(up).toHaveLength(2);
    expect(up.some(({ compacted }) => compacted > 0)).toBe(true);
    for (const { id, storageId } of up) {
      const [before = [], after = []] = [run.folder, calm].map((at) => {
        const disk = {
          folder: path.join(at, 'nodes', id),
          storageId,
          protocol,
          node: id,
          mayBeEmpty: false,
        };
        const store = new LogStore(disk as ConstructorParameters<typeof LogStore>[0]);
        store.close();
        return store.rows;
      });
      expect(after).toEqual(before);
      expect(after.length).toBeGreaterThan(5);
    }
  });

  it('loses no acknowledged write, violates no rule, and can be forked again', async () => {
    const forked = await fork(await forkPointAt(run.traceFile, busyNs), own);
    let againNs = 0;
    try {
      const { restoration, cluster, live } = forked;
      const up = restoration.nodes.filter(({ status }) => status === 'running').map(({ id }) => id);
      expect(up).toHaveLength(2);
      if (isLed) {
        expect(up).toContain(restoration.leader);
        expect(restoration.notRestored.join('\n')).toMatch(
          /was the leader of ballot \d+\.n\d\. Leadership is not stored on disk/,
        );
        await forked.leader();
      } else {
        expect(restoration.leader).toBeNull();
        expect(restoration.notRestored.join('\n')).not.toMatch(/\bled\b|leader|election/);
      }
      expect(up).toEqual(expect.arrayContaining([...cluster.sameCommitted]));
      expect(cluster.sameCommitted).not.toEqual([]);
      const cause = cluster.recordOperator({ kind: 'get', key: 'lamp' }, 'test');
      expect(await cluster.call({ call: 'get', key: 'lamp' }, cause)).toMatchObject({
        outcome: 'ok',
        value: 'on',
      });
      const dead = restoration.nodes.find(({ status }) => status === 'down')?.id ?? '';
      expect(cluster.node(dead).alive).toBe(false);
      // A reply can arrive before the snapshot that shows the nodes running.
      for (const id of up) await forked.node(id, ({ status }) => status === 'running');
      againNs = live.latest?.atNs ?? 0;
      await cluster.restart(dead);
      const committed = restoration.committed?.index ?? Infinity;
      await forked.node(dead, ({ applied }) => applied >= committed);
    } finally {
      await forked.cluster.stop('the test finished');
    }
    const disks = forked.restoration.nodes.map(({ id }) => path.join(forked.nodes, id));
    const audit = await auditDisks(forked.traceFile, disks, reaper);
    expect(audit.lost).toEqual([]);
    expect(audit.disks.map(({ stateFlaw }) => stateFlaw)).toEqual(disks.map(() => null));
    const { rules, linearizability } = await checkTrace(forked.traceFile);
    expect(rules.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(linearizability.verdict).toBe('linearizable');
    const again = await prepareFork(
      await forkPointAt(forked.traceFile, againNs),
      {},
      () => `${own}-again`,
      reaper,
    );
    const dead = (nodes: readonly RestoredNode[]): RestoredNode | undefined =>
      nodes.find(({ status }) => status === 'down');
    // The killed node had not been restarted in the first fork at that time, so it is also down in the second
    // fork.
    expect(dead(again.fork.restoration.nodes)).toEqual(dead(forked.restoration.nodes));
  });
});
