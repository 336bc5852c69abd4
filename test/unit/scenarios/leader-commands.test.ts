/** Tests `stop` on a leader with `transferOnStop`, and `campaign` as a way to place the leader. */
import { describe, expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

async function simulate(cluster: string, steps: string, seed = 1) {
  const scenario = parseScenario(
    'leader.yaml',
    `{ format: quorum-lab/scenario, version: 1, title: T, cluster: { nodes: 3, ${cluster} }, steps: [${steps}, { end: run }] }`,
  );
  const events: TraceEvent[] = [];
  const plan = { scenario, ...resolveClusterSetup(scenario), nodes: createInitialNodeIds(3), seed };
  const { performed } = await new VirtualTimeScenarioRun(plan, (event) => events.push(event)).perform();
  return { failure: performed.failure, events };
}

/** Returns the next leader, and the times from the start of the `stop` fault to its election and to the exit of n1. */
async function stopN1(cluster: string, steps: string) {
  const { failure, events } = await simulate(cluster, `${steps}, { wait: 4s }`);
  expect(failure).toBeNull();
  const at = events.findIndex((event) => event.kind === 'fault-started' && event.type === 'stop');
  const find = (test: (event: TraceEvent) => boolean) => events.slice(at).find(test);
  const toMs = (event?: TraceEvent): number => ((event?.atNs ?? Infinity) - events[at].atNs) / 1e6;
  const elected = find((event) => event.kind === 'role' && event.to === 'leader');
  return {
    leader: elected?.source,
    electedMs: toMs(elected),
    exitMs: toMs(find((event) => event.kind === 'process-exited' && event.node === 'n1')),
    restartMs: toMs(find(({ kind }) => kind === 'node-started')),
    transfers: events.slice(at).filter((event) => event.kind === 'transfer' && event.stage === 'started')
      .length,
  };
}

describe('a leader that is stopped', () => {
  const ETCD = 'profile: etcd';
  const lead = (steps: string): string => `{ transfer: n1 }, { wait: 300ms }, ${steps}`;

  it('transfers its leadership before it exits, with the etcd profile', async () => {
    const { electedMs, exitMs, restartMs } = await stopN1(ETCD, lead('{ stop: n1, for: 1s }'));
    expect(electedMs).toBeLessThanOrEqual(exitMs);
    expect(exitMs).toBeLessThan(10);
    expect(restartMs - exitMs).toBeCloseTo(1_000, -1);
  });

  it.each(['isolate', 'kill', 'pause'])('passes over a follower after "%s"', async (fault) => {
    const { leader, electedMs } = await stopN1(ETCD, lead(`{ ${fault}: n2 }, { stop: n1 }`));
    // With n2 gone, n3 needs the vote of n1.
    expect([leader, electedMs < 10]).toEqual(['n3', true]);
  });

  it.each([
    ['at once if it can reach no follower', '{ isolate: n1 }', 0],
    [
      'after an election timeout if the transfer fails',
      '{ loss: { on: all, share: 100%, messages: TimeoutNow } }',
      1_000,
    ],
  ])('exits %s', async (_, fault, ms) => {
    expect((await stopN1(ETCD, lead(`${fault}, { stop: n1 }`))).exitMs).toBeCloseTo(ms, -1);
  });

  it.each([
    ['it is killed meanwhile', '{ kill: n1, refused: allowed }'],
    ['it is restarted meanwhile', '{ restart: n1, refused: allowed }'],
    ['all faults are healed meanwhile', '{ heal: all }'],
  ])('leaves a cluster that can be healed if %s', async (_, step) => {
    const both = `{ parallel: [[{ stop: n1 }], [{ wait: 100ms }, ${step}]] }`;
    const steps = `{ delay: { on: all, by: 200ms } }, ${both}, { heal: all }, { wait: everybody is caught up }`;
    expect((await simulate(ETCD, lead(steps))).failure).toBeNull();
  });

  it.each([
    ['the option is off', `${ETCD}, options: { transferOnStop: false }`, lead('{ stop: n1 }')],
    ['it is a follower', ETCD, '{ transfer: n2 }, { stop: n1 }'],
    ['it runs Paxos', `${ETCD}, protocol: paxos`, '{ campaign: n1 }, { wait: n1 is leader }, { stop: n1 }'],
  ])('just exits if %s', async (_, cluster, steps) => {
    expect(await stopN1(cluster, steps)).toMatchObject({ transfers: 0, exitMs: expect.closeTo(0, 0) });
  });
});

describe('campaign', () => {
  it.each(['raft', 'paxos'])('does nothing on the leader of %s', async (protocol) => {
    const { failure, events } = await simulate(`protocol: ${protocol}`, '{ campaign: leader }, { wait: 1s }');
    expect(failure).toBeNull();
    expect(events.filter((event) => event.kind === 'role' && event.to === 'leader')).toHaveLength(1);
    expect(events.filter(({ kind }) => kind === 'refuse')).toEqual([]);
  });

  // n1 is far away, so it has not yet heard of the first leader when the step begins.
  const zones = 'zones: { nodes: { a: 1, b: 2 }, roundTrips: { a: { b: 80ms } }, clients: a }';
  it.each([true, false])('places a Paxos leader, with checkQuorum: %s', async (isOn) => {
    const cluster = `protocol: paxos, profile: etcd, options: { checkQuorum: ${isOn} }, ${zones}`;
    for (const seed of [1, 2, 3, 4, 5, 6])
      for (const wait of ['0ms', '1s']) {
        const steps = `{ after: ${wait}, campaign: n1 }, { wait: n1 is leader, within: 500ms }`;
        expect((await simulate(cluster, steps, seed)).failure).toBeNull();
      }
  });

  it('cannot replace a Paxos leader that holds a lease', async () => {
    const { failure, events } = await simulate(
      'protocol: paxos, profile: etcd, options: { reads: lease }',
      `{ let: { $l: leader, $f: follower } }, { partition: { links: [$l>$f, $f>$l] } }, { after: 1100ms, campaign: $f }, { wait: 1s }`,
    );
    expect(failure).toBeNull();
    expect(
      events.some((event) => event.kind === 'send' && JSON.stringify(event.body).includes('forced')),
    ).toBe(true);
    expect(events.filter((event) => event.kind === 'role' && event.to === 'leader')).toHaveLength(1);
  });
});
