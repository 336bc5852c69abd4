/** Tests the effect of faults on real processes. */
import Database from 'better-sqlite3';
import { afterEach, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import type { RaftOptions } from '../../../src-main/consensus/raft/options.ts';
import type { RecordedCommand } from '../../../src-main/trace/model/commands/commands.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { listAllLinks } from '../../../src-main/trace/model/faults/links.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { expectCausalOrder } from '../../unit/trace/queries/causal-order.ts';
import { expectSqlToAgree } from '../../unit/trace/elections/independent-sql.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';

const NODES = ['n1', 'n2', 'n3'];

let running: TestCluster | undefined;
afterEach(async () => {
  await running?.stop();
  running?.remove();
  running = undefined;
});

async function start(options: Partial<RaftOptions> = {}): Promise<TestCluster> {
  running = await startCluster(NODES.length, 1, {}, options);
  await running.leader();
  return running;
}

function ask({ cluster }: TestCluster, command: RecordedCommand): string {
  return cluster.recordOperator(command, 'test');
}

async function inject(test: TestCluster, fault: Fault): Promise<string> {
  return test.cluster.inject(fault, ask(test, { kind: 'inject', fault }));
}

function write({ cluster }: TestCluster, clients: number, valueBytes = 64): void {
  cluster.setWorkload({ clients, keys: 20, valueBytes, readRatio: 0 });
}

/** Asserts that no rule is violated and that the client history is linearizable. */
async function expectSound({ traceFile }: TestCluster): Promise<void> {
  const { rules, linearizability } = await checkTrace(traceFile);
  expect(rules.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  expect(linearizability.verdict).toBe('linearizable');
}

/** Returns one field of every event of the given kind. */
function reasonsOf({ traceFile }: TestCluster, kind: string, field: string): string[] {
  const database = new Database(traceFile, { readonly: true });
  try {
    const rows = database.prepare(`SELECT body ->> ? FROM event WHERE kind = ?`).pluck();
    return rows.all(`$.${field}`, kind) as string[];
  } finally {
    database.close();
  }
}

describe('connection faults', () => {
  it('lose no acknowledged write when bits are flipped and connections are reset, sliced and closed slowly', async () => {
    const test = await start();
    const links = listAllLinks(NODES);
    write(test, 4);
    const corrupt = await inject(test, { type: 'corrupt', links, share: 0.02 });
    const reset = await inject(test, { type: 'reset', links, everyMs: 150 });
    await inject(test, { type: 'slice', links, bytes: 100, gapMs: 0.5 });
    await inject(test, { type: 'slow-close', links, ms: 20 });
    await test.acknowledged(300);
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    await test.acknowledged(600);
    await test.stop();
    const down = reasonsOf(test, 'link', 'reason');
    expect(down.some((reason) => reason.includes(`bad checksum: corrupt (${corrupt})`))).toBe(true);
    expect(down.some((reason) => reason === `inbound: reset (${reset})`)).toBe(true);
    await expectSound(test);
    expectCausalOrder(test.traceFile);
    expectSqlToAgree(test.traceFile);
    const trace = openTrace(test.traceFile);
    const { faults } = trace.query('faults', {});
    trace.close();
    expect(faults).toHaveLength(4);
    for (const { fromNs, appliedNs, liftedNs, toNs } of faults) {
      expect(appliedNs).toBeGreaterThan(fromNs);
      expect(liftedNs).toBeGreaterThan(appliedNs!);
      expect(toNs).toBeGreaterThan(liftedNs!);
    }
  });

  it('make a follower start an election when its connections are half-open', async () => {
    const test = await start({ preVote: false });
    const leader = await test.leader();
    const [deaf = '', other = ''] = NODES.filter((node) => node !== leader);
    // Inject the fault on the links from both other nodes, because leadership may have changed by now.
    await inject(test, { type: 'half-open', links: [`${leader}>${deaf}`, `${other}>${deaf}`] });
    await test.node(deaf, ({ role }) => role === 'candidate');
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    write(test, 2);
    await test.acknowledged(50);
  });
});

describe('clock faults', () => {
  it('a frozen clock prevents its node from starting an election, and a fast clock causes one', async () => {
    const test = await start({ preVote: false });
    const leader = await test.leader();
    const [frozen = '', fast = ''] = NODES.filter((node) => node !== leader);
    await inject(test, { type: 'clock-freeze', node: frozen });
    await inject(test, { type: 'clock-drift', node: fast, rate: 20 });
    await test.node(fast, ({ role }) => role === 'leader');
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    await test.leader();
    await test.stop();
    expect(candidaciesOf(test, frozen)).toBe(0);
    expect(candidaciesOf(test, fast)).toBeGreaterThan(0);
  });

  it('clock jumps and CPU stalls violate no rule', async () => {
    const test = await start();
    write(test, 4);
    for (const node of NODES) await inject(test, { type: 'clock-strobe', node, byMs: 200, everyMs: 50 });
    const leader = await test.leader();
    await inject(test, { type: 'cpu-stall', node: leader, busyMs: 60, everyMs: 100 });
    await inject(test, { type: 'clock-step', node: leader, byMs: -2_000 });
    await test.acknowledged(100);
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    await test.acknowledged(300);
    await test.stop();
    await expectSound(test);
  });
});

describe('a slow state machine', () => {
  it('lets the commit index run ahead of the applied index until the fault ends', async () => {
    const test = await start();
    const leader = await test.leader();
    const other = NODES.find((node) => node !== leader) ?? '';
    const fault = await inject(test, { type: 'slow-apply', node: other });
    write(test, 2);
    await test.node(other, ({ commit, applied }) => commit > applied + 20);
    await test.cluster.endFault(fault, ask(test, { kind: 'end-fault', fault }));
    await test.node(other, ({ commit, applied }) => applied > 20 && commit - applied < 20);
  });
});

/**
 * Counts the elections that a node started while all faults were active. Elections before that period, or
 * after healing begins, are normal and are not counted.
 */
function candidaciesOf({ traceFile }: TestCluster, node: string): number {
  const database = new Database(traceFile, { readonly: true });
  try {
    const count = database
      .prepare(
        `SELECT count(*) FROM event WHERE kind = 'role' AND source = ? AND body ->> '$.to' IN ('candidate', 'pre-candidate')
        AND at_ns > (SELECT max(at_ns) FROM event WHERE kind = 'fault-started')
        AND at_ns < (SELECT min(at_ns) FROM event WHERE kind = 'operator' AND body ->> '$.command.kind' = 'heal')`,
      )
      .pluck();
    return count.get(node) as number;
  } finally {
    database.close();
  }
}

describe('the fault manager', () => {
  /**
   * Resolves once no fault is active and the node is running with the given incarnation number (which
   * increases on each restart).
   */
  async function mended(test: TestCluster, node: string, incarnation: number): Promise<void> {
    const found = await test.live.until(({ state }) => {
      const found = state.nodes.find(({ id }) => id === node);
      const isUp = found?.status === 'running' && found.incarnation === incarnation;
      return (isUp && state.faults.length === 0) || undefined;
    }, 20_000);
    expect(found).toBe(true);
    expect(test.cluster.faults).toEqual([]);
  }

  it('restarts a node whose stop fault expires before the process has exited', async () => {
    const test = await start();
    await test.cluster.inject({ type: 'stop', node: 'n2' }, ask(test, { kind: 'stop', node: 'n2' }), 1);
    await mended(test, 'n2', 2);
  });

  it('restarts a node that was still stopping when all faults were healed', async () => {
    const test = await start();
    const stopping = inject(test, { type: 'stop', node: 'n2' });
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    await stopping;
    await mended(test, 'n2', 2);
  });

  it('ends the pause fault of a paused node that is killed externally', async () => {
    const test = await start();
    await inject(test, { type: 'pause', node: 'n2' });
    const { pid } = test.cluster.node('n2');
    if (pid !== undefined) process.kill(pid, 'SIGKILL');
    await test.node('n2', ({ status }) => status === 'killed');
    expect(test.cluster.faults).toEqual([]);
    await test.cluster.restart('n2', ask(test, { kind: 'restart', node: 'n2' }));
    await mended(test, 'n2', 2);
  });

  it('withdraws and reports a fault that a hung node has not acknowledged, and ends the other faults when the node resumes', async () => {
    const test = await start();
    const leader = await test.leader();
    const hung = NODES.find((node) => node !== leader) ?? '';
    await inject(test, { type: 'clog', links: [`${leader}>${hung}`] });
    const { pid = 0 } = test.cluster.node(hung);
    process.kill(pid, 'SIGSTOP');
    const begun = inject(test, { type: 'slow-apply', node: hung });
    const healed = test.cluster.heal(ask(test, { kind: 'heal' }));
    await expect(begun).rejects.toThrow(
      `${hung} did not acknowledge the change: it has not responded for 5 s`,
    );
    expect(await healed).toEqual({
      healed: [],
      refused: [{ node: hung, reason: expect.stringContaining('it has not responded') as string }],
    });
    // The frozen node has acknowledged neither the new fault nor the heal, so both faults are still recorded
    // as active.
    expect(test.live.latest?.state.faults.map(({ type }) => type)).toEqual(['clog', 'slow-apply']);
    process.kill(pid, 'SIGCONT');
    await mended(test, hung, 1);
  });

  it('does not apply a healed fault to a node that was removed and then added again', async () => {
    const test = await start();
    await inject(test, { type: 'hold', links: ['n1>n3', 'n2>n3'] });
    await test.cluster.retireNode('n3', ask(test, { kind: 'remove-node', node: 'n3' }));
    await test.cluster.heal(ask(test, { kind: 'heal' }));
    await test.cluster.addNode('n3', ask(test, { kind: 'add-node', node: 'n3', as: 'learner' }));
    write(test, 4);
    await test.acknowledged(300);
    await test.stop();
    const database = new Database(test.traceFile, { readonly: true });
    const kinds = database
      .prepare(`SELECT DISTINCT kind FROM event WHERE source = 'n3' AND incarnation = 2`)
      .pluck()
      .all();
    database.close();
    expect(kinds).toContain('arrive');
    expect(kinds).not.toContain('hold');
  });
});
