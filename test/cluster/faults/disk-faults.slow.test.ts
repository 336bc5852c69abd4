import { readdirSync } from 'node:fs';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { auditDisks } from '../../../src-main/systems/own-nodes/audit.ts';
import type { DiskAuditResult } from '../../../src-main/checks/disks/audit-messages.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { ClusterOperator } from '../../../src-main/control/operator.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { readLogTips } from '../harness/log-tips.ts';

const NODES = ['n1', 'n2', 'n3'];
const LONG_ELECTION_MS = 600;

let run: TestCluster;

async function put(of: TestCluster, key: string, value = 'v'): Promise<void> {
  const { cluster } = of;
  const cause = cluster.recordOperator({ kind: 'put', key, value }, 'test');
  await cluster.call({ call: 'put', key, value }, cause);
}

/** Writes a key and waits until every node has applied it. */
async function agree(of: TestCluster): Promise<void> {
  const index = await of.write('agreed', 'v');
  for (const node of NODES) await of.node(node, ({ applied }) => applied >= index);
}

async function follower(of: TestCluster): Promise<string> {
  const leader = await of.leader();
  return NODES.find((node) => node !== leader) ?? 'n1';
}

/** Writes until the trace shows that the node is down. Resolves with the node's error, if any. */
async function writeUntilDown(of: TestCluster, node: string, value = 'v'): Promise<string | null> {
  for (let number = 0; of.cluster.node(node).alive && number < 500; number++)
    await put(of, `number ${number}`, value);
  const { error } = await of.node(node, ({ status }) => status === 'killed' || status === 'failed');
  return error;
}

interface SlowWrite {
  /** When the client received the acknowledgement. */
  readonly acknowledgedNs: number;
  /** When the node appended the entry, and when the entry became durable. */
  readonly begunNs: number;
  readonly durableNs: number;
  /** The number of messages delivered to the node between `begunNs` and `durableNs`. */
  readonly heard: number;
}

function writeOf({ traceFile }: TestCluster, node: string, index: number): SlowWrite {
  const trace = new Database(traceFile, { readonly: true });
  try {
    return trace
      .prepare(
        `WITH write AS (SELECT
           (SELECT min(at_ns) FROM event WHERE kind = 'complete' AND body ->> '$.index' = :index) AS acknowledgedNs,
           (SELECT max(at_ns) FROM event WHERE kind = 'append' AND source = :node AND :index BETWEEN body ->> '$.first' AND body ->> '$.last') AS begunNs,
           (SELECT min(at_ns) FROM event WHERE kind = 'persist-completed' AND source = :node AND body ->> '$.lastIndex' >= :index) AS durableNs)
         SELECT *, (SELECT count(*) FROM event WHERE kind = 'deliver' AND source = :node AND at_ns > begunNs AND at_ns < durableNs) AS heard FROM write`,
      )
      .get({ node, index }) as SlowWrite;
  } finally {
    trace.close();
  }
}

function faultsOn(of: TestCluster, node: string): string[] {
  return of.cluster.faults.flatMap(({ fault }) =>
    'node' in fault && fault.node === node ? [fault.type] : [],
  );
}

/**
 * Asserts that the node refuses to start from its faulty disk, even after a restart or a heal, and that
 * replacing the node repairs the cluster.
 */
async function refusesAndIsReplaced(node: string, sentence: RegExp): Promise<void> {
  const { cluster } = run;
  const [fault] = cluster.faults;
  await expect(cluster.restart(node)).rejects.toThrow(sentence);
  await expect(cluster.endFault(fault?.id ?? '')).rejects.toThrow(sentence);
  const healed = await cluster.heal();
  expect(healed.healed).not.toContain(node);
  expect(healed.refused).toEqual([{ node, reason: expect.stringMatching(sentence) as string }]);
  expect(cluster.node(node).alive).toBe(false);
  const { error } = await run.node(node, ({ status }) => status === 'failed');
  expect(error).toMatch(sentence);
  expect(cluster.faults).toEqual([fault]);
  const operator = new ClusterOperator(cluster, run.live);
  const order = () => ({
    cause: cluster.recordOperator({ kind: 'replace-node', node }, 'test'),
    msMax: 30_000,
  });
  await operator.replace(node, order());
  expect(cluster.faults).toEqual([]);
  await operator.changeMembership({ promote: [node] }, order());
  await agree(run);
}

async function audited(of: TestCluster): Promise<DiskAuditResult> {
  const nodes = path.join(of.folder, 'nodes');
  const reaper = new ChildProcessReaper();
  try {
    return await auditDisks(
      of.traceFile,
      readdirSync(nodes).map((id) => path.join(nodes, id)),
      reaper,
    );
  } finally {
    reaper.close();
  }
}

const options = {
  electionTimeoutMs: { min: LONG_ELECTION_MS, max: 2 * LONG_ELECTION_MS },
  snapshotEveryEntries: 0,
  snapshotKeepEntries: 0,
};

describe('Disk faults in a running cluster', () => {
  beforeAll(async () => {
    run = await startCluster(3, 11, {}, options);
    await agree(run);
  });

  afterAll(() => {
    run.remove();
  });

  it('a slow disk delays the acknowledgements of its node, but not other nodes or heartbeats', async () => {
    const node = await follower(run);
    const id = await run.cluster.inject({ type: 'slow-disk', node, write: { kind: 'fixed', ms: 2_000 } });
    const index = await run.write('while slow', 'v');
    await run.node(node, ({ durableIndex }) => durableIndex >= index);
    const { acknowledgedNs, begunNs, durableNs, heard } = writeOf(run, node, index);
    expect(durableNs - begunNs).toBeGreaterThan(1.9e9);
    expect(acknowledgedNs).toBeLessThan(durableNs);
    // The disk write took longer than an election timeout, but the node kept receiving messages from the
    // leader meanwhile.
    expect(heard).toBeGreaterThan(3);
    await run.cluster.endFault(id);
    await put(run, 'no longer slow');
    await run.node(node, ({ lastSyncNs }) => (lastSyncNs ?? 0) < 2e9);
    await agree(run);
  });

  it('a failed fsync stops the node without a retry, and a restart heals it', async () => {
    const node = await follower(run);
    await run.cluster.inject({ type: 'failing-sync', node, nth: 2 });
    expect(await writeUntilDown(run, node)).toMatch(
      /log\.db: a write failed \(EIO: fsync failed.*prove nothing\), so it is unknown which data is durable/,
    );
    expect(faultsOn(run, node)).toEqual(['failing-sync']);
    await run.cluster.restart(node);
    expect(run.cluster.faults).toEqual([]);
    await agree(run);
  });

  it('a full disk stops the leader with an error, another node takes over, and the node rejoins once it has space', async () => {
    const node = await run.leader();
    await run.cluster.inject({ type: 'full-disk', node, bytesLeft: 20_000 });
    expect(await writeUntilDown(run, node, 'v'.repeat(5_000))).toMatch(
      /log\.db: a write failed \(database or disk is full\).*Free up space on that disk/,
    );
    expect(await run.leader()).not.toBe(node);
    const { healed, refused } = await run.cluster.heal();
    expect({ healed, refused }).toEqual({ healed: [node], refused: [] });
    await agree(run);
  });

  it.each(['follower', 'leader'] as const)('a power loss on a %s loses no data', async (who) => {
    for (const kept of [0, 0.37, 1]) {
      const node = who === 'leader' ? await run.leader() : await follower(run);
      await run.cluster.inject({ type: 'power-loss', node, kept, nth: 3 });
      expect(await writeUntilDown(run, node)).toBeNull();
      expect(faultsOn(run, node)).toEqual(['power-loss']);
      await run.cluster.restart(node);
      await agree(run);
    }
  });

  it.each([
    [undefined, /log\.db-wal is damaged at .*frame \d+|log\.db-wal is damaged at its header/],
    ['snapshot', /snapshot-\d+\.bin is damaged at .*: .*\. The node was stopped/],
  ] as const)('bit rot (%s) is detected', async (file, sentence) => {
    const node = await follower(run);
    const operator = new ClusterOperator(run.cluster, run.live);
    const cause = run.cluster.recordOperator({ kind: 'snapshot', node }, 'test');
    await put(run, 'before');
    if (file === 'snapshot') await operator.snapshot(node, { cause, msMax: 30_000 });
    const rot: Fault = { type: 'bit-rot', node, seed: 5, ...(file === undefined ? {} : { file }) };
    await run.cluster.inject(rot);
    await refusesAndIsReplaced(node, sentence);
  });

  it('a rollback to an older copy is detected', async () => {
    const node = await follower(run);
    await expect(run.cluster.inject({ type: 'stale-disk', node })).rejects.toThrow(
      /There is no copy of the disk of n\d\. Make one first/,
    );
    await run.cluster.copyDisk(node);
    await agree(run);
    await run.cluster.inject({ type: 'stale-disk', node });
    await refusesAndIsReplaced(
      node,
      /log\.db is damaged at its last rows: it is a valid but older copy.*Replace the node/,
    );
  });

  it('a restored copy that is up to date is accepted', async () => {
    const node = await follower(run);
    const { pid } = run.cluster.node(node);
    await run.cluster.pause(node);
    await run.cluster.copyDisk(node);
    await run.cluster.inject({ type: 'stale-disk', node });
    await run.cluster.restart(node);
    expect(run.cluster.node(node).pid).not.toBe(pid);
    expect(run.cluster.faults).toEqual([]);
    await agree(run);
  });

  it('a wiped disk is detected', async () => {
    const node = await follower(run);
    await run.cluster.inject({ type: 'wiped-disk', node });
    await refusesAndIsReplaced(node, /log\.db is missing or empty, although n\d has run before/);
  });

  it('after all these faults, no acknowledged write is lost and all logs are equal', async () => {
    await run.stop();
    const { lost, acknowledgedWrites } = await audited(run);
    expect(acknowledgedWrites).toBeGreaterThan(30);
    expect(lost).toEqual([]);
    const nodes = path.join(run.folder, 'nodes');
    const logs = readLogTips(NODES.map((id) => path.join(nodes, id)));
    expect(new Set(logs).size).toBe(1);
  });
});

describe('Disks that ignore fsync', () => {
  it('lose acknowledged writes in a power loss, which the audit and the checks detect', async () => {
    const lying = await startCluster(3, 12, {}, options);
    try {
      const { cluster } = lying;
      await agree(lying);
      for (const node of NODES) await cluster.inject({ type: 'lying-disk', node });
      for (let number = 0; number < 20; number++) await put(lying, `lied ${number}`);
      for (const node of NODES) await cluster.inject({ type: 'power-loss', node, kept: 0 });
      while (NODES.some((node) => cluster.node(node).alive)) await put(lying, 'the last');
      const { refused } = await cluster.heal();
      expect(refused).toEqual([]);
      expect(cluster.faults).toEqual([]);
      await agree(lying);
      await lying.stop();
      expect((await audited(lying)).lost.length).toBeGreaterThan(10);
      const { rules } = await checkTrace(lying.traceFile);
      const violated = rules.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id);
      expect(violated).not.toEqual([]);
    } finally {
      await lying.stop().catch(() => undefined);
      onTestFinished(() => lying.remove());
    }
  });
});

it('a slow disk costs a leader with blockingDisk its leadership', async () => {
  const blocking = await startCluster(3, 13, {}, { ...options, electionTimer: 'ticks', blockingDisk: true });
  try {
    await agree(blocking);
    const node = await blocking.leader();
    const other = await follower(blocking);
    await blocking.cluster.inject({ type: 'slow-disk', node, write: { kind: 'fixed', ms: 60_000 } });
    await put(blocking, 'stalls the leader');
    await blocking.node(other, (state) => state.leader !== null && state.leader !== node);
    const { lastIndex, durableIndex } = await blocking.node(node, ({ role }) => role !== 'leader');
    expect(durableIndex).toBeLessThan(lastIndex);
  } finally {
    await blocking.stop().catch(() => undefined);
    onTestFinished(() => blocking.remove());
  }
});
