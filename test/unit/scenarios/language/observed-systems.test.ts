/** Tests what scenarios can say about a system that the lab sees only from outside. */
import { describe, expect, it } from 'vitest';
import type { ObservedClusterState } from '../../../../src-main/control/live-state.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
} from '../../../../src-main/scenarios/cluster-setup.ts';
import { conditionSchema } from '../../../../src-main/scenarios/language/condition.ts';
import { appliesToRun, expectationSchema } from '../../../../src-main/scenarios/language/expectation.ts';
import { ConditionEvaluator } from '../../../../src-main/scenarios/performing/conditions.ts';
import { NemesisActionGenerator } from '../../../../src-main/scenarios/performing/nemesis-action-generator.ts';
import { skipIfUnobservable } from '../../../../src-main/scenarios/performing/unevaluated-expectations.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { etcd } from '../../../../src-main/systems/etcd/etcd.ts';
import { getAbilities } from '../../../../src-main/trace/model/coverage/abilities.ts';
import { FULL_COVERAGE } from '../../../../src-main/trace/model/coverage/coverage.ts';

const parse = (system: string, step = 'say: hello') =>
  parseScenario(
    'mine.yaml',
    `format: quorum-lab/scenario
version: 1
title: Mine
cluster: { nodes: 3, profile: etcd, system: ${system} }
steps: [{ ${step} }, { end: run }]`,
  );

describe('cluster.system', () => {
  it('selects the system unless another is requested', () => {
    expect(resolveClusterSetup(parse('etcd')).system.id).toBe('etcd');
    expect(resolveClusterSetup(parse('etcd'), { system: 'lab' }).system.id).toBe('lab');
  });

  it('rejects a path', () => {
    expect(() => parse('/usr/bin/etcd')).toThrow(
      /^mine\.yaml:4:.*unknown system "\/usr\/bin\/etcd"\.\nAvailable systems: lab, etcd/,
    );
  });
});

describe('an expectation', () => {
  it.each([
    [undefined, [true, true]],
    ['lab', [true, false]],
    [['etcd'], [false, true]],
  ])('with system %j applies to the lab and to etcd: %j', (system, applies) => {
    const expectation = expectationSchema.parse({ gaps: 0, system });
    const runs = [{ protocol: 'raft' }, { protocol: 'raft', system: etcd }];
    expect(runs.map((run) => appliesToRun(expectation, run))).toEqual(applies);
  });

  it('cannot name an unknown system', () => {
    expect(() => expectationSchema.parse({ gaps: 0, system: ['etcd', 'ectd'] })).toThrow('unknown system');
  });

  it('is skipped only if the system does not show what it is about', () => {
    const compacted = expectationSchema.parse({ logCompacted: true });
    expect(skipIfUnobservable(compacted, etcd.coverage)).toMatchObject({ met: true, skipped: true });
    expect(skipIfUnobservable(compacted, FULL_COVERAGE)).toBeUndefined();
    expect(
      skipIfUnobservable(expectationSchema.parse({ logsIdentical: true }), etcd.coverage),
    ).toBeUndefined();
  });
});

describe('a wait', () => {
  const assertRuns = (step: string) => assertPlatformSupportsScenario(parse('etcd', step), undefined, etcd);

  it.each(['wait: entry 5 durable', 'wait: { compacted: n1 }', 'when: snapshot saved, say: now'])(
    'that can never end is rejected: %s',
    (step) => expect(() => assertRuns(step)).toThrow('would wait forever'),
  );

  it('is accepted in a step that the system skips', () => {
    expect(() =>
      assertRuns('repeat: { times: 2, steps: [{ wait: snapshot saved, system: lab }] }'),
    ).not.toThrow();
  });

  it('is accepted if one alternative can be seen', () => {
    expect(() => assertRuns('wait: snapshot saved or leader elected')).not.toThrow();
  });

  it('for a follower to catch up does not chase the leader', () => {
    const node = { status: 'running', term: 2, applied: 0, appliedUntold: true };
    const live = {
      position: 0,
      eventsSince: () => [],
      latest: undefined as ObservedClusterState | undefined,
    };
    const conditions = new ConditionEvaluator(live, { now: (id) => [id] }, { areOver: () => true });
    const condition = conditionSchema.parse('n2 is caught up');
    const holds = (leader: number, follower: number): boolean => {
      const nodes = [
        { ...node, id: 'n1', role: 'leader', commit: leader },
        { ...node, id: 'n2', role: 'follower', commit: follower },
      ];
      live.latest = { state: { nodes } } as unknown as ObservedClusterState;
      return conditions.holds(condition, { position: 0, acknowledged: 0 }, live.latest);
    };
    expect([holds(10, 3), holds(20, 9), holds(30, 10)]).toEqual([false, false, true]);
  });
});

it('the nemesis draws only faults that etcd supports and must tolerate', () => {
  const missing = getAbilities({ systemAbilities: etcd.abilities });
  const generator = new NemesisActionGenerator(createSeededRandom(1), undefined, 'raft', missing);
  expect(new Set(Array.from({ length: 2_000 }, () => generator.kind()))).toEqual(
    new Set([
      'transfer',
      'kill',
      'kill-leader',
      // Windows has neither SIGSTOP nor SIGTERM.
      ...(process.platform === 'win32' ? [] : ['pause', 'stop']),
      'partition',
      'isolate-leader',
      'one-way',
      'bridge',
      'delay',
      'loss',
      'duplicate',
      'reorder',
      'replay',
      'rate',
      'clog',
    ]),
  );
});
