import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../src-main/cli/output.ts';
import { createTestScenario } from '../../../src-main/cli/programs/test-scenario.ts';
import { getQuantileForZScore } from '../../../src-main/trace/model/faults/distribution.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { evaluateExpectation } from '../../../src-main/scenarios/expectations.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { measureCalls } from '../../support/create-client-log.ts';

const create = (flags = {}) => createTestScenario(flags, 'raft.py').scenario;

describe('the scenario of a test', () => {
  it("has Maelstrom's defaults, and does not wait for a leader", () => {
    expect(create()).toMatchObject({
      cluster: { nodes: 5, firstNode: 'n1', system: 'program', awaitLeader: false },
      workload: { clients: 5, perSecond: 5 },
      patience: 1_000,
      steps: [{ after: { min: 60_000, max: 60_000 }, end: 'run' }],
      expect: [{ noFinding: true }, { acknowledged: 1 }],
    });
  });

  it.each([
    [
      { nodeCount: '3', concurrency: '4n' },
      { cluster: { nodes: 3, firstNode: 'n0' }, workload: { clients: 12 } },
    ],
    [
      { nodes: 'n1, n2', concurrency: '7' },
      { cluster: { nodes: 2, firstNode: 'n1' }, workload: { clients: 7 } },
    ],
    [{ nodes: 'a,b', nodeCount: '1' }, { cluster: { nodes: 1, firstNode: 'n0' } }],
    [{ rate: '0' }, { workload: { clients: 0 }, expect: [{ noFinding: true }] }],
    [{ workload: 'echo' }, { patience: 5_000 }],
    [{ latency: '250' }, { patience: 2_500 }],
    [{ availability: 'total' }, { expect: [{}, {}, { acknowledged: '100%' }] }],
    [{ availability: '0.07' }, { expect: [{}, {}, { acknowledged: '7%' }] }],
  ])('follows %j', (flags, expected) => {
    expect(create(flags)).toMatchObject(expected);
  });

  it.each([
    ['constant', 20],
    ['uniform', 20],
    ['exponential', 20 * Math.LN2],
  ])('delays messages with the %s distribution', (latencyDist, medianMs) => {
    const [{ delay }] = create({ latency: '20', latencyDist }).steps;
    expect(getQuantileForZScore(delay.fault.delay, 0)).toBeCloseTo(medianMs);
  });

  it('injects faults up to the time limit, and heals them before the final reads', () => {
    const [faults, end] = create({ nemesis: 'pause, loss', nemesisInterval: '4', timeLimit: '30' }).steps;
    expect(faults.after.max + faults.nemesis.for).toBe(30_000);
    expect(faults.nemesis).toMatchObject({
      lasting: { min: 2_000, max: 6_000 },
      atOnce: 2,
      stable: 'healed',
    });
    expect(Object.keys(faults.nemesis.weights).sort()).toEqual(['loss', 'pause']);
    expect(end).toMatchObject({ after: { min: 5_000 }, end: 'run' });
  });

  it.each([
    [{ workload: 'broadcast' }, /Maelstrom.*trace import/],
    [{ nodeCount: '25' }, /--node-count must be an integer from 1 to 9/],
    [{ nodes: '3' }, /use --node-count/],
    [{ nodes: 'n1,n3' }, /consecutive/],
    [{ concurrency: '0' }, /--concurrency/],
    [{ concurrency: '100n' }, /--concurrency/],
    [{ rate: 'fast' }, /--rate/],
    [{ timeLimit: '60s' }, /--time-limit/],
    [{ nemesis: 'partition,constructor' }, /--nemesis must be one of partition/],
    [{ latencyDist: 'normal' }, /--latency-dist/],
    [{ availability: '90' }, /--availability/],
  ])('rejects %j', (flags, message) => {
    expect(() => create(flags)).toThrow(UsageError);
    expect(() => create(flags)).toThrow(message);
  });
});

describe('the expectation acknowledged', () => {
  it.each([
    [9, true],
    [10, false],
    ['90%', true],
    ['90.1%', false],
  ])('with %s is %s for 9 of 10 operations', (acknowledged, met) => {
    const operations = { invoked: 10, acknowledged: 9 };
    const clients = measureCalls(
      Array.from({ length: 10 }, (_, at) => ({ dueMs: at, tookMs: 1, isAnswered: at > 0 })),
    );
    expect(evaluateExpectation({ acknowledged }, { operations, clients })).toMatchObject({
      met,
      measured: '9 of 10',
    });
  });
});

describe('a node n0', () => {
  const parse = (cluster, step) =>
    parseScenario(
      'a.yaml',
      `format: quorum-lab/scenario\nversion: 1\ntitle: A\ncluster: { nodes: 3, profile: workshop, ${cluster} }\nsteps: [${step}, { end: run }]`,
    );
  const FROM_N0 = 'system: program, firstNode: n0';

  it('exists only if the cluster starts there', () => {
    expect(parse(FROM_N0, '{ kill: n0 }, { clog: { on: n0>n2 } }, { wait: n0 is down }').steps).toHaveLength(
      4,
    );
    expect(() => parse(FROM_N0, '{ kill: n3 }')).toThrow('n3');
    expect(() => parse('system: program', '{ kill: n0 }')).toThrow('n0');
  });

  it("is only for a user's program", () => {
    expect(() => parse('firstNode: n0', '{ kill: n1 }')).toThrow('only your own program');
    expect(() => parse('awaitLeader: true', '{ add: { node: n0 } }')).toThrow('n1 to n9');
    expect(() => resolveClusterSetup(parse(FROM_N0, '{ kill: n1 }'), { system: 'lab' })).toThrow(
      'only your own program',
    );
  });
});
