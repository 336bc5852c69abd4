/** Tests the scenario language for clusters with many Raft groups. */
import { describe, expect, it } from 'vitest';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
} from '../../../../src-main/scenarios/cluster-setup.ts';
import { resolveGroupPlan } from '../../../../src-main/scenarios/language/groups.ts';
import { resolveZones } from '../../../../src-main/scenarios/language/zones.ts';
import { parseScenario, type Scenario } from '../../../../src-main/scenarios/scenario.ts';
import { isZones } from '../../../../src-main/trace/model/zones.ts';

const MANY = 'nodes: 50, groups: 1000';
const ZONES =
  'zones: { nodes: { a: 25, b: 25, c: 0 }, roundTrips: { a: { b: 1ms, c: 1ms }, b: { c: 1ms } } }';

/** The cluster is on line 4, the step on line 6, and the additional field on line 8. */
function parse(cluster: string, step = 'say: Hello', field = ''): Scenario {
  const head = 'format: quorum-lab/scenario\nversion: 1\ntitle: Ranges';
  return parseScenario(
    'my.yaml',
    `${head}\ncluster: { profile: etcd, ${cluster} }\nsteps:\n  - ${step}\n  - end: run\n${field}\n`,
  );
}

describe('a cluster with groups', () => {
  it('has three replicas, stays awake and is simulated by default', () => {
    const { cluster, engines } = parse(MANY);
    expect(resolveGroupPlan(cluster)).toEqual({ count: 1000, replicas: 3, quiescence: false });
    expect(engines).toEqual(['simulation']);
  });

  it('can have large zones and a preferred zone', () => {
    const { cluster } = parse(`${MANY}, replicas: 5, quiescence: true, leaderZone: b, ${ZONES}`);
    expect(resolveGroupPlan(cluster)).toEqual({
      count: 1000,
      replicas: 5,
      quiescence: true,
      leaderZone: 'b',
    });
    expect(resolveZones(cluster)?.all[1]?.nodes.at(-1)).toBe('n50');
    expect(isZones(resolveZones(cluster))).toBe(true);
  });

  it.each([
    'kill: n50',
    'loss: { on: between n10 and n49, share: 5% }',
    'fault: { type: partition, links: [n1>n11, n11>n1] }',
    'partition: { groups: [[n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11], [rest]] }',
    'wait: n12 is down or 5 writes acknowledged',
    'nemesis: { for: 5s }',
    'expect: [{ leaderWithin: 5s }]',
  ])('accepts the step %s', (step) => {
    expect(parse(MANY, step).steps).toHaveLength(2);
  });

  it.each([
    ['nodes: 9, groups: 1001', '1 to 1,000 groups, because'],
    ['nodes: 9, groups: 0', '1 to 1,000 groups'],
    ['nodes: 1000000000, groups: 2', 'up to 50 with "groups"'],
    ['nodes: 4, groups: 2, replicas: 5', '5 replicas needs its own node'],
    ['nodes: 2, groups: 2', 'set "replicas: 2"'],
    [`${MANY}, replicas: 10`, '1 to 9 replicas'],
    [`${MANY}, protocol: paxos`, 'only for Raft'],
    [`${MANY}, system: etcd`, 'only in the simulation'],
    [`${MANY}, leaderZone: a`, 'requires "zones"'],
    [`${MANY}, leaderZone: c, ${ZONES}`, 'the zones with nodes are a, b'],
  ])('rejects { %s }', (cluster, reason) => {
    expect(() => parse(cluster)).toThrow(new RegExp(`^my\\.yaml:4:\\d+: .*${reason}`));
  });

  it.each([
    ['kill: n51', 'must be|expected'],
    ['fault: { type: partition, links: [n11>n11] }', 'two different nodes'],
    ['remove: n2', 'replicas of each range are fixed'],
    ['transfer: n2', 'addresses one Raft group'],
    ['copyDisk: n2', 'many groups share'],
    ['stable: { healthy: [n1], commitWithin: 1s }', 'describes one Raft group'],
    ['nemesis: { for: 5s, weights: { membership: 1 } }', 'replicas of each range are fixed'],
    ['nemesis: { for: 5s, stable: crash }', 'stable: healed'],
    ['wait: n2 is down or leader elected', 'describes one Raft group'],
    ['wait: { caughtUp: all }', 'describes one Raft group'],
    ['repeat: { times: 2, steps: [{ expect: [{ that: n2 is leader }] }] }', 'describes one Raft group'],
  ])('rejects the step %s', (step, reason) => {
    expect(() => parse(MANY, step)).toThrow(new RegExp(`^my\\.yaml:6:\\d+: .*(${reason})`));
  });

  it.each([
    ['engines: [process, simulation]', 'only in the simulation'],
    ['expect: [{ newLeaderWithin: 2s }]', 'use unavailableShare or rangesRecoverWithin'],
    ['expect: [{ leader: n2 }]', 'use "leader: any"'],
    ['expect: [{ unavailableShare: { atMost: 15 } }]', 'write 15%'],
    ['bug: sleeping-clock-stops', 'quiescence: true'],
  ])('rejects %s', (field, reason) => {
    expect(() => parse(MANY, undefined, field)).toThrow(new RegExp(`^my\\.yaml:8:\\d+: .*${reason}`));
  });

  it('cannot be moved to another protocol, another system or real processes', () => {
    const scenario = parse('nodes: 5, groups: 2');
    expect(() => resolveClusterSetup(scenario, { protocol: 'paxos' })).toThrow('only for Raft');
    expect(() => resolveClusterSetup(scenario, { system: 'etcd' })).toThrow('only in the simulation');
    expect(() => assertPlatformSupportsScenario(scenario)).toThrow('only in the simulation');
  });
});

describe('a cluster without groups', () => {
  it('has no plan, and runs on both engines', () => {
    const { cluster, engines } = parse('nodes: 9');
    expect(resolveGroupPlan(cluster)).toBeUndefined();
    expect(engines).toEqual(['process', 'simulation']);
  });

  it.each<[Parameters<typeof parse>, string]>([
    [['nodes: 10'], '1 to 9 nodes'],
    [['nodes: 5, replicas: 3'], 'replicas applies only'],
    [['nodes: 5, quiescence: false'], 'quiescence applies only'],
    [['nodes: 5', '{ kill: n10, refused: allowed }'], 'can have a node n10'],
    [['nodes: 5', 'add: { node: n10 }'], 'from n1 to n9'],
    [['nodes: 5', undefined, 'expect: [{ leader: n10 }]'], 'can have a node n10'],
    [['nodes: 5', undefined, 'expect: [{ rangesRecoverWithin: 1s }]'], 'rangesRecoverWithin applies only'],
  ])('rejects %j', (parts, reason) => {
    expect(() => parse(...parts)).toThrow(reason);
  });
});
