/** Tests the diagnosis and the remedies of etcd failures that resemble the failure of a single member. */
import { describe, expect, it } from 'vitest';
import { listRemedies } from '../../../src-main/explain/remedies/list-remedies.ts';
import { diagnose } from '../../servers/causes/diagnose.ts';
import { etcd, stamp, start } from '../server-logs/short-logs.ts';

const IDS = ['a1', 'b2', 'c3'] as const;
type Id = (typeof IDS)[number];

const zap = (second: number, level: string, msg: string, fields = {}): string =>
  `${JSON.stringify({ level, ts: stamp(second), caller: 'etcdserver/server.go:1', msg, ...fields })}\n`;
const begins = (second: number, id: Id): string =>
  zap(second, 'info', 'starting an etcd server', {
    name: id,
    'etcd-version': '3.5.16',
    'heartbeat-interval': '100ms',
    'election-timeout': '1s',
  });
const starts = (second: number, id: Id, cluster = 'c0', voters = '161 178 195'): string =>
  begins(second, id) +
  zap(second, 'info', 'starting local member', { 'local-member-id': id, 'cluster-id': cluster }) +
  etcd([second, start(id, 0, 0)], [second, `${id} switched to configuration voters=(${voters})`]);
const elects = (second: number, id: Id, leader: Id, term = 2): string =>
  etcd(
    [second, `${id} became ${id === leader ? 'leader' : 'follower'} at term ${term}`],
    [second, `raft.node: ${id} elected leader ${leader} at term ${term}`],
  );
const isRemoved = (second: number): string =>
  zap(second, 'warn', 'server error', { error: 'the member has been permanently removed from the cluster' });
const isDamaged = (second: number, id: Id): string =>
  begins(second, id) + zap(second, 'fatal', 'discovery failed', { error: 'walpb: crc mismatch' });
const repeats = (msg: string, fields: object): string =>
  [105, 110, 115, 120].map((second) => zap(second, 'warn', msg, fields)).join('');
const rejects = (peer: Id): string =>
  repeats('request sent was ignored due to cluster ID mismatch', { 'remote-peer-id': peer });

/** Diagnoses a cluster that a1 leads from second 1, and whose logs continue with the given lines. */
async function diagnoseAfter(lines: Partial<Record<Id, string>>) {
  const logs = IDS.map((id) => [id, starts(0, id) + elects(1, id, 'a1') + (lines[id] ?? '')] as const);
  const { summary } = (await diagnose(Object.fromEntries(logs)))!;
  return {
    ...summary,
    remedies: listRemedies(summary.incidents).map(({ id }) => id),
    checks: summary.incidents.flatMap(({ causes }) => causes.map(({ check }) => check)).join(' '),
  };
}

describe('the remedies', () => {
  it('treat a removed member that ran a cluster of its own as being in the wrong cluster', async () => {
    const c3 = isRemoved(50) + starts(100, 'c3', 'c1', '195') + elects(101, 'c3', 'c3');
    expect((await diagnoseAfter({ c3 })).remedies).toEqual(['etcd-wrong-cluster']);
  });

  it('repair a member before they free space', async () => {
    const a1 = zap(50, 'warn', 'alarm raised', { alarm: 'NOSPACE', from: 'a1' });
    const { remedies } = await diagnoseAfter({ a1, c3: isDamaged(100, 'c3') });
    expect(remedies).toEqual(['etcd-damaged-data', 'etcd-full-database']);
  });

  it('are withheld while two members are faulty', async () => {
    const c3 = isDamaged(200, 'c3');
    expect(await diagnoseAfter({ b2: isDamaged(50, 'b2'), c3 })).toMatchObject({
      remedies: [],
      checks: expect.stringContaining('several nodes may be faulty'),
    });
    const repaired = isDamaged(50, 'b2') + starts(60, 'b2') + elects(61, 'b2', 'a1');
    expect((await diagnoseAfter({ b2: repaired, c3 })).remedies).toEqual(['etcd-damaged-data']);
  });
});

describe('the remedy of a failure', () => {
  const rejoins = (second: number, id: Id, leader: Id, term = 2): string =>
    starts(second, id) + elects(second + 1, id, leader, term);
  const alarm = (second: number, verb: string, name: string): string =>
    zap(second, 'warn', `alarm ${verb}`, { alarm: name, from: 'c3' });

  it.each([
    ['etcd-removed-member', isRemoved(50)],
    ['etcd-damaged-data', zap(50, 'info', 'received signal; shutting down') + isDamaged(52, 'a1')],
  ])('%s outlasts the outage, until the former leader rejoins', async (id, a1) => {
    const others = { b2: elects(51, 'b2', 'b2', 3), c3: elects(51, 'c3', 'b2', 3) };
    const { incidents, remedies } = await diagnoseAfter({ ...others, a1 });
    expect([incidents[0]?.recovered, remedies]).toEqual(['yes', [id]]);
    expect((await diagnoseAfter({ ...others, a1: a1 + rejoins(100, 'a1', 'b2', 3) })).remedies).toEqual([]);
  });

  it.each([
    ['is dropped once the member rejoins', { c3: rejoins(100, 'c3', 'a1') }, []],
    ['stays if the member only starts', { c3: starts(100, 'c3') }, ['etcd-damaged-data']],
    ['stays if another member rejoins', { b2: rejoins(100, 'b2', 'a1'), c3: '' }, ['etcd-damaged-data']],
    [
      'stays if the member fails again',
      { c3: rejoins(100, 'c3', 'a1') + isDamaged(102, 'c3') },
      ['etcd-damaged-data'],
    ],
    [
      'gives way to that of a later failure',
      { c3: rejoins(100, 'c3', 'a1') + isRemoved(300) },
      ['etcd-removed-member'],
    ],
  ])('%s', async (_, later, ids) => {
    expect((await diagnoseAfter({ ...later, c3: isDamaged(50, 'c3') + later.c3 })).remedies).toEqual(ids);
  });

  it('stays after a corruption alarm until the member is replaced, and not merely restarted', async () => {
    const [a1, c3] = [alarm(50, 'raised', 'CORRUPT'), rejoins(100, 'c3', 'a1')];
    expect((await diagnoseAfter({ a1, c3 })).remedies).toEqual(['etcd-damaged-data']);
    const removes = zap(90, 'info', 'removed member', { 'removed-remote-peer-id': 'c3' });
    expect((await diagnoseAfter({ a1: a1 + removes, c3 })).remedies).toEqual([]);
  });

  it('is dropped once the space alarm is disarmed, unless the alarm returns', async () => {
    const a1 = alarm(50, 'raised', 'NOSPACE') + alarm(60, 'disarmed', 'NOSPACE');
    expect((await diagnoseAfter({ a1 })).remedies).toEqual([]);
    expect((await diagnoseAfter({ a1: a1 + alarm(61, 'raised', 'NOSPACE') })).remedies).toEqual([
      'etcd-full-database',
    ]);
  });
});

describe('a split cluster', () => {
  const changes = (id: Id): string => starts(100, id, 'c1') + elects(101, id, 'a1', 3);

  it('has no remedy if most members changed their cluster ID', async () => {
    const [a1, b2] = [changes('a1') + rejects('c3'), changes('b2') + rejects('c3')];
    expect(await diagnoseAfter({ a1, b2, c3: rejects('a1') })).toMatchObject({
      recovered: 'unknown',
      outcome: expect.stringContaining('mismatches continue to the end'),
      remedies: [],
    });
  });

  it('has a remedy if one member did', async () => {
    const c3 = starts(100, 'c3', 'c1') + rejects('a1');
    const { remedies } = await diagnoseAfter({ a1: rejects('c3'), b2: rejects('c3'), c3 });
    expect(remedies).toEqual(['etcd-wrong-cluster']);
  });

  it('has no remedy after --force-new-cluster', async () => {
    const forces = zap(100, 'info', 'forcing restart member', { 'local-member-id': 'c3' });
    const c3 = begins(100, 'c3') + forces + etcd([100, start('c3', 2, 9)]) + elects(102, 'c3', 'c3', 3);
    expect(await diagnoseAfter({ a1: isRemoved(101), c3 })).toMatchObject({
      headline: expect.stringContaining('--force-new-cluster'),
      recovered: 'unknown',
      remedies: [],
    });
  });
});

describe('a leader that refuses connections', () => {
  const probes = repeats('prober detected unhealthy status', {
    'remote-peer-id': 'a1',
    error: 'dial tcp 127.0.0.1:2380: connect: connection refused',
  });

  it('is not down while it keeps its followers', async () => {
    const { incidents } = await diagnoseAfter({ b2: probes, c3: probes });
    expect(incidents.map(({ kind }) => kind)).not.toContain('leader-lost');
  });

  it('is down if a follower loses it', async () => {
    const b2 = etcd([104, 'raft.node: b2 lost leader a1 at term 2']) + probes;
    const { incidents } = await diagnoseAfter({ b2, c3: probes });
    expect(incidents.flatMap(({ faults }) => faults)).toMatchObject([{ type: 'crash', targets: ['a1'] }]);
  });
});
