/** Tests forced new clusters in the simulation: the command, and the verdicts of the live checks. */
import { beforeAll, describe, expect, it } from 'vitest';
import { IncrementalRunChecker } from '../../../../src-main/checks/live/run-checks.ts';
import { quoteValue } from '../../../../src-main/checks/model/replayed-values.ts';
import { parseStoredForcedLoss } from '../../../../src-main/checks/model/replicated-log/forced-losses.ts';
import { createInitialNodeIds } from '../../../../src-main/scenarios/language/names.ts';
import { readProfile } from '../../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../../src-main/scenarios/options.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { simulateSteps } from '../simulate-steps.ts';
import { findLostWrites, writeRecoveryScenario, type Recovery } from './lost-quorum.ts';

const SEEDS = [1, 2];
const NO_LOST_WRITES = 'acknowledged-never-lost';

async function simulate(recovery: Recovery, seed: number): Promise<TraceEvent[]> {
  const scenario = parseScenario('recovery.yaml', writeRecoveryScenario(recovery));
  const options = resolveProfileOptions(readProfile('raft-paper'), recovery.options ?? {});
  const events: TraceEvent[] = [];
  const plan = { scenario, nodes: createInitialNodeIds(5), options, seed };
  const { performed } = await new VirtualTimeScenarioRun(plan, (event) => events.push(event)).perform();
  expect(performed.failure).toBeNull();
  return events;
}

function check(events: readonly TraceEvent[]) {
  const checker = new IncrementalRunChecker({ clientSessions: true });
  for (const event of events) checker.feed(event);
  checker.finish();
  const broken = checker.standings.filter(({ verdict }) => verdict !== 'holds');
  return { broken, rules: broken.map(({ rule }) => rule), findings: checker.takeFindings() };
}

const SLOW_LINKS = { delay: { on: 'from n3', by: '30ms' } };
const VARIANTS: Record<string, Omit<Recovery, 'survivor'>> = {
  'under load': {},
  'with snapshots': { options: { snapshotEveryEntries: 10, snapshotKeepEntries: 2 } },
  'with ReadIndex': { options: { reads: 'read-index' } },
  'with old messages in flight': { before: [SLOW_LINKS, { wait: '3 writes acknowledged' }] },
  twice: { after: [{ kill: 'n3' }, { forceNewCluster: 'SURVIVOR' }, { wait: '5 writes acknowledged' }] },
};

describe.each(Object.entries(VARIANTS))('a forced new cluster %s', (_name, variant) => {
  const withSurvivor = (survivor: Recovery['survivor']): Recovery => ({
    ...(JSON.parse(JSON.stringify(variant).replace('SURVIVOR', survivor)) as typeof variant),
    survivor,
  });

  it.each(['n1', 'n2'] as const)('reports exactly the writes that %s lacks', async (survivor) => {
    for (const seed of SEEDS) {
      const events = await simulate(withSurvivor(survivor), seed);
      const lost = findLostWrites(events);
      const { broken, findings } = check(events);
      if (survivor === 'n1') expect(lost.length).toBeGreaterThan(5);
      expect(broken).toMatchObject(
        lost.length === 0 ? [] : [{ rule: NO_LOST_WRITES, lostWrites: lost.length }],
      );
      for (const { text, forcedLoss } of findings) {
        expect(forcedLoss?.node).toBe(survivor);
        expect(parseStoredForcedLoss(text)).toEqual({ forcedLoss });
      }
      const text = findings.map((finding) => finding.text).join();
      const named = lost.filter(({ key, value }) => text.includes(`${key} = ${quoteValue(value)}`));
      expect(named).toHaveLength(Math.min(lost.length, 20));
    }
  });

  it('has no finding if the survivor knows of every commit', async () => {
    const events = await simulate({ ...withSurvivor('n2'), before: [], isQuiet: true }, 1);
    expect(findLostWrites(events)).toEqual([]);
    expect(check(events).broken).toEqual([]);
  });
});

describe('a real violation beside a forced new cluster', () => {
  let events: readonly TraceEvent[];
  beforeAll(async () => {
    events = await simulate({ survivor: 'n1' }, 1);
  });

  /** Changes the last matching event before the change, or the last one of the run. */
  function checkWith(side: string, change: (event: TraceEvent) => TraceEvent | false) {
    const forcedAt = events.findIndex((event) => event.kind === 'configuration' && event.forced);
    const at = events.findLastIndex(
      (event, place) => (side === 'after' || place < forcedAt) && change(event),
    );
    return check(events.with(at, change(events[at]!) as TraceEvent)).rules;
  }

  it.each(['before', 'after'])('is found %s the change', (side) => {
    expect(
      checkWith(
        side,
        (event) => event.kind === 'complete' && event.isRead === true && { ...event, value: 'x' },
      ),
    ).toEqual(expect.arrayContaining(['lease-and-read-index', 'linearizability']));
    expect(checkWith(side, (event) => event.kind === 'apply' && { ...event, hash: 7 })).toContain(
      'state-machine-safety',
    );
  });
});

describe('forceNewCluster', () => {
  const lose = ['kill: n1', 'kill: n3'];
  const rejections = (events: readonly TraceEvent[]) =>
    events.flatMap((event) => (event.kind === 'operator' ? (event.refusedCode ?? []) : []));

  it.each([
    ['quorum-running', ['kill: n1']],
    ['node-down', ['kill: n1', 'kill: n2']],
    ['node-paused', ['kill: n1', 'pause: n2']],
  ])('is rejected with %s, and removes no node', async (code, steps) => {
    const { failure, events, cluster } = await simulateSteps(
      ...steps,
      'forceNewCluster: n2, refused: expected',
    );
    expect([failure, rejections(events), cluster.nodes.length]).toEqual([null, [code], 3]);
  });

  it('does not let an old member restart', async () => {
    await expect(simulateSteps(...lose, 'forceNewCluster: n2', 'restart: n1')).rejects.toThrow(/no node n1/);
    const { events } = await simulateSteps(
      ...lose,
      'forceNewCluster: n2, refused: allowed',
      'restart: n1, refused: expected',
    );
    expect(rejections(events)).toEqual(['node-removed']);
  });

  it('lets an old member return only as a learner with an empty disk', async () => {
    const { failure, events, cluster } = await simulateSteps(
      ...lose,
      'forceNewCluster: n2',
      'heal: all',
      'add: { node: n1, as: learner }',
      'promote: n1',
    );
    expect([failure, rejections(events)]).toEqual([null, []]);
    expect(cluster.nodes.map(({ id }) => id)).toEqual(['n1', 'n2']);
    expect(events.findLast(({ kind }) => kind === 'node-started')).toMatchObject({
      source: 'n1',
      lastIndex: 0,
    });
  });

  it('keeps a forced cluster across a restart, and works on a restarted survivor', async () => {
    const { failure, events } = await simulateSteps(
      'put: { key: a, value: 1, outcome: ok }',
      'wait: entry 2 applied everywhere',
      ...lose,
      'restart: n2',
      'forceNewCluster: n2',
      'restart: n2',
      'campaign: n2',
      'put: { key: b, value: 2, outcome: ok }',
    );
    expect(failure).toBeNull();
    expect(check(events).broken).toMatchObject(findLostWrites(events).map(() => ({ rule: NO_LOST_WRITES })));
  });

  it('counts a commit as progress although the old cluster had committed more', async () => {
    const { failure, met, events } = await simulateSteps(
      'partition: { isolate: n2 }',
      'workload: { clients: 4, perSecond: 400 }',
      'wait: 200 writes acknowledged',
      'workload: { clients: 1, perSecond: 20 }',
      ...lose,
      'forceNewCluster: n2',
      'expect: [{ commitWithin: 2s }]',
      'stable: { healthy: [n2], commitWithin: 2s }',
    );
    expect([failure, met.filter((one) => !one.met)]).toEqual([null, []]);
    expect(check(events).rules).toEqual([NO_LOST_WRITES]);
  });

  it('is rejected with Paxos', () => {
    const text = `{ format: quorum-lab/scenario, version: 1, title: T, cluster: { nodes: 3, profile: etcd, protocol: paxos }, steps: [{ forceNewCluster: n2 }, { end: run }] }`;
    expect(() => parseScenario('t.yaml', text)).toThrow(/membership is fixed/);
  });
});
