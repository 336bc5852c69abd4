/** Tests what a step sees of earlier steps, in the simulation and with an observer that lags as on real processes. */
import { describe, expect, it } from 'vitest';
import { CommandExecutor } from '../../../src-main/control/command-executor.ts';
import { AwaitableClusterState } from '../../../src-main/control/live-state.ts';
import { SimulatedCluster } from '../../../src-main/control/simulated/simulated-cluster.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { runSteps } from '../../../src-main/scenarios/performing/run-steps.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import { formatEventId, type TraceEvent } from '../../../src-main/trace/model/events.ts';
import { isNotable } from '../../../src-main/trace/model/notable.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../src-main/trace/model/state/reducer.ts';
import { simulateSteps } from './simulate-steps.ts';

const LAG_MS = 800;
const POLL_MS = 50;

function createPlan(steps: string, cluster = '') {
  const scenario = parseScenario(
    'a.yaml',
    `{ format: quorum-lab/scenario, version: 1, title: x, cluster: { nodes: 5, profile: raft-paper, ${cluster} },
    steps: [${steps}, end: run] }`,
  );
  return { ...resolveClusterSetup(scenario, {}), scenario, nodes: createInitialNodeIds(5), seed: 1 };
}

async function simulate(steps: string, cluster?: string) {
  const events: TraceEvent[] = [];
  const run = new VirtualTimeScenarioRun(createPlan(steps, cluster), (event) => events.push(event));
  const { performed } = await run.perform();
  return { ...performed, events };
}

/** Like {@link simulate}, but the steps take the cluster for a real one, and see its events late. */
async function simulateWithLag(steps: string, fields?: string) {
  const plan = createPlan(steps, fields);
  const events: TraceEvent[] = [];
  const cluster = new SimulatedCluster(
    { nodes: plan.nodes, protocol: 'raft', options: plan.options, seed: 1, operationTimeoutMs: 2_000 },
    { event: (event) => events.push(event), woken: () => undefined, failed: () => undefined },
  );
  const live = new AwaitableClusterState(cluster.clock);
  const state = createInitialClusterState(plan.nodes);
  let read = 0;
  const poll = (): void => {
    const reachedNs = cluster.nowNs - LAG_MS * 1e6;
    const arrived = events.slice(read).filter(({ atNs }) => atNs <= reachedNs);
    read += arrived.length;
    for (const event of arrived) reduceClusterState(state, event);
    const notable = arrived.filter(isNotable).map((event) => ({ id: formatEventId(event), event, text: '' }));
    live.take({ atNs: state.atNs, reachedNs, state, notable });
    cluster.clock.after(POLL_MS, poll);
  };
  cluster.start({});
  poll();
  Object.assign(cluster, { isSimulated: undefined });
  const performing = runSteps(plan, cluster, live);
  for (;;) {
    const outcome = await Promise.race([
      performing,
      new Promise<undefined>((resolve) => setImmediate(() => resolve(undefined))),
    ]);
    if (outcome !== undefined) return { ...outcome, events };
    cluster.advance();
  }
}

const ENGINES = [
  ['the simulation', simulate],
  ['a lagging observer', simulateWithLag],
] as const;
const NO_ELECTION = '{ wait: leader elected, within: 1s, timesOut: true }';

function expectSuccess({
  failure,
  met,
}: Pick<Awaited<ReturnType<typeof simulate>>, 'failure' | 'met'>): void {
  expect([failure, ...met.filter((one) => !one.met)]).toEqual([null]);
}

const countLeaders = (events: readonly TraceEvent[]): number =>
  events.filter((event) => event.kind === 'role' && event.to === 'leader').length;

describe.each(ENGINES)('with %s, a condition', (_, run) => {
  it.each([
    'kill: follower',
    'pause: follower',
    'isolate: follower',
    'delay: { on: leader>follower, by: 1ms }',
    'snapshot: leader',
    'put: { key: x, value: 1, node: leader }',
    'add: { node: n6 }',
    'stable: { healthy: [leader, follower], commitWithin: 100ms }',
    'repeat: { times: 1, steps: [kill: follower] }',
    'parallel: [[say: x], [kill: follower]]',
  ])('ignores the election that "%s" waited for', async (step) => {
    expectSuccess(await run(`kill: leader, ${step}, ${NO_ELECTION}`));
  });

  it.each([
    'kill: leader, kill: leader, wait: leader elected',
    'kill: leader, kill: leader, { when: leader elected, say: x }',
    'kill: leader, isolate: leader, wait: leader elected',
    'kill: leader, transfer: follower, wait: leader elected',
    'kill: leader, remove: leader, wait: leader elected',
    'repeat: { times: 2, steps: [kill: leader] }, wait: leader elected',
    'transfer: follower, transfer: follower, parallel: [[wait: leader elected], [wait: 1ms]]',
    'transfer: follower, repeat: { times: 1, steps: [wait: leader elected, transfer: follower] }, wait: leader elected',
  ])('counts the election that the action causes: %s', async (steps) => {
    const result = await run(steps);
    expectSuccess(result);
    expect(countLeaders(result.events)).toBe(3);
  });

  it('in `if` ignores the election that the previous step waited for', async () => {
    expectSuccess(await run('kill: leader, kill: follower, { if: leader elected, resume: n1 }'));
  });

  it('ignores an election before the action, even if it is observed afterwards', async () => {
    const steps =
      'kill: leader, { after: 700ms, options: { heartbeatMs: 50 } }, kill: leader, { after: 700ms, say: x }';
    expectSuccess(await run(`${steps}, ${NO_ELECTION}`));
    const { met } = await run(`${steps}, { expect: [that: leader elected], within: 2s }`);
    expect(met).toMatchObject([{ met: false }]);
  });

  it('counts from the last action of the previous round', async () => {
    const rounds = 'repeat: { times: 2, steps: [wait: leader elected, transfer: follower] }';
    expectSuccess(await run(`kill: leader, ${rounds}`));
  });

  it('needs a new event in each round of a block without actions', async () => {
    const { failure } = await run(
      'kill: leader, repeat: { times: 2, steps: [{ wait: leader elected, within: 2s }] }',
    );
    expect(failure).toMatch(/^Step 2\.2\.1 .* Timed out/);
  });
});

describe('release', () => {
  const TIMER_OFF =
    'awaitLeader: false, options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 100000 }';
  const HOLD = `campaign: n1, wait: n1 is leader,
    { after: 1s, hold: { on: n1>n2, messages: AppendEntries } }`;
  const PUT = 'put: { key: x, value: 1 }';
  const listReleased = (events: readonly TraceEvent[]): string[] =>
    events.flatMap((event) => (event.kind === 'release' ? [event.message] : []));

  it.each(ENGINES)('with %s delivers another message each time, until none is held', async (_, run) => {
    const release = 'release: { on: n2, count: 1 }';
    const result = await run(
      `${HOLD}, ${PUT}, ${PUT}, ${release}, ${release}, release: { on: n2 }, heal: all, { ${release}, refused: too-few-held-messages }`,
      TIMER_OFF,
    );
    expectSuccess(result);
    expect(new Set(listReleased(result.events).slice(0, 2)).size).toBe(2);
  });

  it('delivers both copies of a duplicated message', async () => {
    const steps = `${HOLD}, duplicate: { on: n1>n2, share: 100% }, ${PUT}, release: { on: n2, count: 2 }`;
    expect(listReleased((await simulate(steps, TIMER_OFF)).events)).toHaveLength(2);
  });

  it('is rejected if the node no longer holds a message', async () => {
    const { cluster } = await simulateSteps();
    await cluster.restart('n2');
    const release = new CommandExecutor(cluster, new AwaitableClusterState()).execute(
      { kind: 'release', node: 'n2', which: ['n1/1/1'], how: 'deliver' },
      { origin: 'window', msMax: 1_000 },
    );
    await expect(release).rejects.toMatchObject({ code: 'too-few-held-messages' });
  });
});

describe('a read in a mode that the cluster does not allow', () => {
  const findRead = (events: readonly TraceEvent[]) => events.findLast((event) => event.kind === 'complete');

  it.each([
    ['protocol: raft', 'lease', 'lease reads require the options reads: lease and checkQuorum'],
    ['protocol: paxos', 'lease', 'lease reads require the options reads: lease and checkQuorum'],
    [
      'protocol: basic-paxos',
      'read-index',
      'basic Paxos has no leader to confirm a read: read through the log instead',
    ],
  ])('fails at once with the reason (%s)', async (cluster, read, error) => {
    const get = `get: { key: x, read: ${read} }`;
    const { events, notices } = await simulate(`put: { key: x, value: 1 }, ${get}, ${get}`, cluster);
    expect(findRead(events)).toMatchObject({ outcome: 'fail', attempts: 1, error });
    expect(notices).toMatchObject([{ text: `A read with "read: ${read}" was refused: ${error}.` }]);
  });

  it('is also explained after a step has tried to turn leases on', async () => {
    const result = await simulate(
      '{ options: { reads: lease }, refused: invalid-options }, get: { key: x, read: lease }',
    );
    expectSuccess(result);
    expect(result.notices).toHaveLength(1);
  });
});
