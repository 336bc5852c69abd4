import { describe, expect, it } from 'vitest';
import { resolveRaftOptions } from '../../../src-main/consensus/raft/options.ts';
import { NEMESIS_ACTION_KINDS } from '../../../src-main/scenarios/language/nemesis.ts';
import {
  NemesisActionGenerator,
  type NemesisAction,
  type NemesisClusterState,
} from '../../../src-main/scenarios/performing/nemesis-action-generator.ts';
import { Nemesis } from '../../../src-main/scenarios/performing/nemesis.ts';
import { CommandExecutor, type ExecuteCommand } from '../../../src-main/control/command-executor.ts';
import { AwaitableClusterState, type ObservedClusterState } from '../../../src-main/control/live-state.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import type { ControllableCluster } from '../../../src-main/cluster/running-cluster.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { isLinkFault } from '../../../src-main/trace/model/faults/fault.ts';
import { simulateSteps } from './simulate-steps.ts';
import { faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';
import { takesNodeDown } from '../../../src-main/trace/model/faults/effects.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const view: NemesisClusterState = {
  nodes,
  leader: 'n2',
  expendable: ['n1', 'n2'],
  exchangeable: ['n1', 'n3'],
  free: ['n6', 'n7'],
  options: resolveRaftOptions({
    electionTimeoutMs: { min: 150, max: 300 },
    heartbeatMs: 75,
    clockDriftBound: 0.05,
  }),
};

function draws(seed: number, count: number): (NemesisAction | undefined)[] {
  const dice = new NemesisActionGenerator(createSeededRandom(seed), undefined, 'raft');
  return Array.from({ length: count }, () => dice.draw(dice.kind(), view));
}

describe('the actions that a nemesis generates', () => {
  const drawn = draws(1, 3_000).filter((one) => one !== undefined);
  const faults = drawn.flatMap((one) => (one.kind === 'fault' ? [one.fault] : []));

  it('are valid faults', () => {
    for (const fault of faults) expect(faultSchema.safeParse(fault).error).toBeUndefined();
  });

  it('eventually include every kind', () => {
    const dice = new NemesisActionGenerator(createSeededRandom(2), undefined, 'raft');
    const kinds = new Set(Array.from({ length: 3_000 }, () => dice.kind()));
    expect([...kinds].sort()).toEqual([...NEMESIS_ACTION_KINDS].sort());
    for (const kind of NEMESIS_ACTION_KINDS) expect(dice.draw(kind, view)).toBeDefined();
  });

  it('cut only the links of the leader to isolate it', () => {
    const dice = new NemesisActionGenerator(createSeededRandom(2), undefined, 'raft');
    const links = ['n2>n1', 'n2>n3', 'n2>n4', 'n2>n5', 'n1>n2', 'n3>n2', 'n4>n2', 'n5>n2'];
    expect(dice.draw('isolate-leader', view)).toMatchObject({ fault: { links } });
  });

  it('never take down a node that the majority needs', () => {
    for (const fault of faults)
      if (!isLinkFault(fault) && (takesNodeDown(fault) || ['pause', 'clock-freeze'].includes(fault.type)))
        expect(view.expendable).toContain(fault.node);
  });

  it('keep clock drift within the bound that leases assume', () => {
    const rates = faults.flatMap((fault) => (fault.type === 'clock-drift' ? [fault.rate] : []));
    expect(rates.length).toBeGreaterThan(10);
    for (const rate of rates) expect(Math.abs(rate - 1)).toBeLessThan(0.05);
  });

  it('include no clock fault other than drift if reads use a lease', () => {
    const dice = new NemesisActionGenerator(createSeededRandom(4), undefined, 'raft');
    const leased: NemesisClusterState = {
      ...view,
      options: { ...view.options, reads: 'lease', checkQuorum: true },
    };
    for (const kind of ['clock-step', 'clock-strobe', 'clock-freeze'] as const)
      expect(dice.draw(kind, leased)).toBeUndefined();
    expect(dice.draw('clock-drift', leased)).toBeDefined();
  });

  it('remove only eligible voters, either temporarily or in exchange for a new node', () => {
    const exchanges = drawn.flatMap((one) => (one.kind === 'membership' ? [one] : []));
    expect(new Set(exchanges.map(({ node }) => node))).toEqual(new Set(view.exchangeable));
    expect(new Set(exchanges.map(({ successor }) => successor))).toEqual(new Set([undefined, ...view.free]));
    const dice = new NemesisActionGenerator(createSeededRandom(5), undefined, 'raft');
    expect(dice.draw('membership', { ...view, exchangeable: [] })).toBeUndefined();
  });

  it('are the same for the same seed', () => {
    expect(draws(7, 200)).toEqual(draws(7, 200));
    expect(draws(7, 200)).not.toEqual(draws(8, 200));
  });

  it('include only the kinds that have a weight', () => {
    const dice = new NemesisActionGenerator(createSeededRandom(3), { kill: 1, clog: 2 }, 'raft');
    expect(new Set(Array.from({ length: 200 }, () => dice.kind()))).toEqual(new Set(['kill', 'clog']));
  });
});

describe('a nemesis', () => {
  it('does not target a node that is still starting', async () => {
    const struck = new Set<string>();
    const staged = nodes.map((id) => ({ id, storageId: id, alive: true, ready: id !== 'n3', paused: false }));
    const cluster: Partial<ControllableCluster> = {
      protocol: 'raft',
      nodes: staged,
      faults: [],
      recordOperator: () => 'lab/1/1',
      inject: (fault) => {
        if ('node' in fault) struck.add(fault.node);
        return Promise.resolve('f1');
      },
      heal: () => Promise.resolve({ healed: [], refused: [] }),
    };
    let nowMs = 0;
    const live = new AwaitableClusterState({
      nowMs: () => nowMs,
      after: (ms, task) => {
        nowMs += ms;
        queueMicrotask(task);
        return () => undefined;
      },
    });
    const configuration = { voters: nodes, outgoing: [], learners: [], learnersNext: [] };
    const known = { configuration, index: 1, committed: true };
    const states = nodes.map((id) => ({ id, role: 'follower', status: 'running', configuration: known }));
    live.take({ atNs: 1, notable: [], state: { nodes: states } } as unknown as ObservedClusterState);
    const stage = cluster as ControllableCluster;
    const performer = new CommandExecutor(stage, live);
    const ask: ExecuteCommand = (command, unrecorded = {}, msMax = 1_000) =>
      performer.execute(command, { origin: 'test', unrecorded, msMax });
    const nemesis = new Nemesis(stage, live, view.options, ask, undefined);
    const range = { min: 10, max: 20 };
    const weights = { kill: 1, 'kill-at-point': 1, 'power-loss': 1, pause: 1, 'cpu-stall': 1 };
    const plan = { for: 20_000, every: range, lasting: range, atOnce: 4, stable: 'healed' as const, weights };
    await nemesis.perform(plan, createSeededRandom(1));
    expect([...struck].sort()).toEqual(nodes.filter((id) => id !== 'n3'));
  });

  it('gives a voter that lost its disk a new one, and makes it a voter again', async () => {
    const scenario = parseScenario(
      'disks.yaml',
      `{ format: quorum-lab/scenario, version: 1, title: Disks, cluster: { nodes: 5, profile: raft-paper }, workload: { clients: 1, pause: 2ms to 12ms },
      steps: [{ nemesis: { for: 3s, weights: { lost-disk: 1 }, stable: healed } }, { end: run }], expect: [{ leader: any }] }`,
    );
    const events: TraceEvent[] = [];
    const { options } = readProfile('raft-paper');
    const run = new VirtualTimeScenarioRun({ scenario, nodes, options, seed: 3 }, (event) =>
      events.push(event),
    );
    expect((await run.perform()).performed.failure).toBeNull();
    const lost = events.flatMap((event) => (event.kind === 'fault-started' ? event.targets : []));
    expect(lost.length).toBeGreaterThan(0);
    expect(events.filter(({ kind }) => kind === 'fault-ended')).toHaveLength(lost.length);
    const committed = events.flatMap((event) =>
      event.kind === 'configuration' && event.stage === 'committed' ? [event.configuration] : [],
    );
    expect(committed.at(-1)?.voters).toEqual(nodes);
    // Each node is removed, added back as a learner, and promoted to a voter.
    expect(new Set(committed.map((known) => JSON.stringify(known))).size).toBeGreaterThan(2 * lost.length);
  });
});

describe('a simulated nemesis', () => {
  it('draws only faults that the simulation supports', async () => {
    const weights = '{ full-disk: 5, failing-sync: 5, lost-disk: 1, slow-disk: 1 }';
    const { failure, events } = await simulateSteps(
      'options: { electionTimeoutMs: { min: 150, max: 300 } }',
      `nemesis: { for: 6s, every: { min: 100ms, max: 200ms }, weights: ${weights}, stable: healed }`,
    );
    expect(failure).toBeNull();
    expect(events.filter((event) => 'refused' in event)).toEqual([]);
    const types = new Set(events.flatMap((event) => (event.kind === 'fault-started' ? event.type : [])));
    expect([...types].sort()).toEqual(['slow-disk', 'wiped-disk']);
  });

  it('is rejected if the simulation supports none of its faults', async () => {
    const { failure } = await simulateSteps('nemesis: { for: 1s, weights: { full-disk: 1 } }');
    expect(failure).toMatch(/does not support full-disk.*code: not-supported/);
  });
});
