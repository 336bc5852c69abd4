import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createScratchFolder } from '../../../../src-main/runtime/scratch.ts';
import { resolveClusterSetup } from '../../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../../src-main/scenarios/header.ts';
import {
  runSimulatedScenario,
  type SimulatedRunOptions,
} from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import type { EventHeader, EventPayload } from '../../../../src-main/trace/model/events.ts';
import { computeGroupOutages } from '../../../../src-main/trace/model/group-outages.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { sized } from '../../../support/full-size.ts';
import { checkRandomFaults, simulateGroups, writeGroupScenario } from './simulate-groups.ts';

const { folder, remove } = createScratchFolder('groups-test');
afterAll(remove);
let runs = 0;

/** Runs a scenario as `quorum-lab run` does, and reads back its trace. */
async function runToTrace(text: string, more: Partial<SimulatedRunOptions> = {}) {
  const scenario = parseScenario('groups.yaml', text);
  const { title, bug, cluster } = scenario;
  const { profile, options } = resolveClusterSetup(scenario);
  const header = createRunHeader({ title, profile, options, nodes: cluster.nodes, seed: 1, scenario: text });
  const traceFile = path.join(folder, `${++runs}.qlab`);
  const plan = { scenario, header, options, folder, traceFile, ...(bug && { bug }), ...more };
  const result = await runSimulatedScenario(plan);
  const trace = openTrace(traceFile);
  try {
    return {
      result,
      info: trace.query('info', {}),
      totals: trace.query('totals', {}),
      findings: trace.query('findings', {}).findings,
    };
  } finally {
    trace.close();
  }
}

/** Counts from the replicas' own events, without the code that measures availability. */
class Census {
  /** The last elected node of each group, at the time of each kill. */
  readonly leadersAtKill = new Map<string, string[]>();
  readonly sentNs: number[] = [];
  readonly #leaders: string[] = [];

  readonly take = (group: number, event: EventPayload, { source, atNs }: EventHeader): void => {
    if (event.kind === 'send') this.sentNs.push(atNs);
    if (event.kind === 'role' && event.to === 'leader') this.#leaders[group] = source;
    if (event.kind === 'fault-started') this.leadersAtKill.set(event.targets[0]!, [...this.#leaders]);
  };

  countSentPerSecond(fromS: number, toS: number): number {
    return this.sentNs.filter((atNs) => atNs >= fromS * 1e9 && atNs < toS * 1e9).length / (toS - fromS);
  }
}

describe('1,000 groups on nine nodes', () => {
  const CLUSTER = 'nodes: 9, groups: 1000, profile: cockroachdb';

  it.each(sized([true], [true, false]))(
    'lose the ranges that a killed node leads, and those that two nodes hold (quiescence: %s)',
    async (quiescence) => {
      const census = new Census();
      const { overview, measures, failure } = await simulateGroups(
        writeGroupScenario(`${CLUSTER}, quiescence: ${quiescence}`, [
          'after: 5s, kill: n3',
          'wait: a leader',
          'after: 100ms, kill: n7',
          'after: 9s, end: run',
        ]),
        { onGroupEvent: census.take },
      );
      expect(failure).toBeNull();
      const { outages, steps } = computeGroupOutages(overview);
      const [first, second] = overview.nodeChanges.filter(({ status }) => status === 'down');
      const ledBy = (node: string): number[] =>
        census.leadersAtKill.get(node)!.flatMap((leader, group) => (leader === node ? group : []));
      const lostAt = (atNs: number) => outages.filter(({ fromNs }) => fromNs === atNs);
      expect(lostAt(first!.atNs).map(({ group }) => group)).toEqual(ledBy('n3'));
      expect(steps.find(({ atNs }) => atNs === first!.atNs)!.count).toBe(ledBy('n3').length);
      expect(Math.abs(ledBy('n3').length - 1_000 / 9)).toBeLessThan(30);
      expect(lostAt(first!.atNs).every(({ toNs }) => toNs !== null && toNs <= second!.atNs)).toBe(true);
      const onBoth = overview.groups
        .filter(({ members }) => members.includes('n3') && members.includes('n7'))
        .map(({ id }) => id);
      expect(outages.filter(({ toNs }) => toNs === null).map(({ group }) => group)).toEqual(onBoth);
      expect(measures).toMatchObject({
        unavailableShareMax: new Set([...onBoth, ...ledBy('n7')]).size / 1_000,
        unrecovered: onBoth.length,
        lastRecoveryMs: null,
      });
    },
  );

  it('send under a twentieth of the messages when they sleep', async () => {
    const countPerSecond = async (quiescence: boolean, fromS: number): Promise<number> => {
      const census = new Census();
      const text = writeGroupScenario(`${CLUSTER}, quiescence: ${quiescence}, awaitLeader: false`, [
        `after: ${fromS + 1}s, end: run`,
      ]);
      const { measures } = await simulateGroups(text, { onGroupEvent: census.take });
      expect(measures.messages).toBe(census.sentNs.length + measures.nodeHeartbeats);
      return census.countSentPerSecond(fromS, fromS + 1) + measures.nodeHeartbeats / (fromS + 1);
    };
    const [awake, asleep] = [await countPerSecond(false, 5), await countPerSecond(true, 11)];
    // Each group has two heartbeats and two replies per second, and each node a heartbeat for eight others.
    expect(Math.abs(awake - 4_000)).toBeLessThan(40);
    expect(asleep).toBeGreaterThanOrEqual(72);
    expect(asleep).toBeLessThan(awake / 20);
  });
});

describe('a planted bug that shows in one group of 100', () => {
  const CLUSTER = 'nodes: 9, groups: 100, profile: raft-paper, options: { checkQuorum: false }';
  const write = (leader: string, fields: string): string =>
    writeGroupScenario(
      CLUSTER,
      [
        'put: { key: k042, value: old }',
        `partition: { isolate: ${leader} }`,
        'wait: a leader',
        'put: { key: k042, value: new, outcome: ok }',
        `get: { key: k042, read: read-index, node: ${leader}, only: true, patience: 100ms }`,
        'end: run',
      ],
      `bug: stale-read, ${fields}`,
    );

  it('is found whichever group is selected, and its group is opened by default', async () => {
    const { overview } = await simulateGroups(writeGroupScenario(CLUSTER, ['end: run']));
    const leader = overview.changes.findLast(({ group }) => group === 42)!.leader!;
    const opened = await runToTrace(write(leader, ''));
    expect(opened.result).toMatchObject({ ok: false, groups: { count: 100, checked: 100, selected: 42 } });
    expect(opened.info.nodes).toEqual(overview.groups[42]!.members);
    const rules = ['lease-and-read-index', 'linearizability'];
    expect(opened.findings.map(({ rule }) => rule)).toEqual(rules);
    const other = await runToTrace(write(leader, 'expect: [{ finding: linearizability }],'), { group: 7 });
    expect(other.result).toMatchObject({ ok: true, hash: opened.result.hash, groups: { selected: 7 } });
    expect(other.result.expectations.at(-1)!.measured).toMatch(/^range 42: /);
    expect(other.findings).toEqual([]);
    for (const { result } of [opened, other])
      expect(result.findings).toMatchObject(rules.map((rule) => ({ rule, group: 42 })));
  });
});

describe('the result of a run', () => {
  it('has the totals of its trace if there is only one group', async () => {
    const { result, totals } = await runToTrace(
      writeGroupScenario(
        'nodes: 3, groups: 1, profile: raft-paper',
        ['duplicate: { on: all, share: 20% }', 'after: 300ms, kill: leader', 'after: 1s, end: run'],
        'workload: { clients: 3, perSecond: 50, readRatio: 0.3 },',
      ),
    );
    expect(result).toMatchObject({ ok: true, operations: totals.operations, messages: totals.messages });
    expect(result.groups!.lastRecoveryMs).toBeCloseTo(
      result.elections[1]!.detectionMs +
        result.elections[1]!.campaignMs +
        result.elections[1]!.firstCommitMs!,
      1,
    );
  });

  it('opens the group with the longest outage, and judges expectations on all groups', async () => {
    const expectations = [
      'unavailableShare: { atLeast: 5% }',
      'unavailableShare: { atMost: 0% }',
      'rangesRecoverWithin: 8s',
      'rangesRecoverWithin: 500ms',
      'writesGoOn: { during: down }',
      'acknowledged: 50',
    ];
    const { result, totals } = await runToTrace(
      writeGroupScenario(
        'nodes: 7, groups: 20, profile: cockroachdb',
        ['after: 1s, kill: n2, as: down', 'after: 8s, end: run'],
        `workload: { clients: 20, perSecond: 10 }, expect: [${expectations.map((one) => `{ ${one} }`).join()}],`,
      ),
    );
    expect(result.expectations.map(({ met }) => met)).toEqual([true, false, true, false, true, true]);
    expect(result.nodes).toBe(7);
    expect(totals.operations.acknowledged).toBeLessThan(50);
    const { detectionMs, campaignMs, firstCommitMs } = result.elections.at(-1)!;
    expect(result.groups!.lastRecoveryMs).toBeCloseTo(detectionMs + campaignMs + firstCommitMs!, 1);
  });

  it('keeps the recorded group if the run is interrupted', async () => {
    const ended = new AbortController();
    const { result } = await runToTrace(
      writeGroupScenario('nodes: 7, groups: 20, profile: cockroachdb', ['kill: n2', 'after: 20h, end: run']),
      { signal: ended.signal, onSimulated: (atNs) => (atNs > 10e9 ? ended.abort() : undefined) },
    );
    expect(result).toMatchObject({ ok: false, interrupted: true, groups: { selected: 0, checked: 20 } });
  });
});

// `npm run campaign -- groups` has 200 seeds.
it.each([false, true])('random faults on 20 groups lose nothing (quiescence: %s)', async (quiescence) => {
  const { problems, measures } = await checkRandomFaults(2, quiescence);
  expect(problems).toEqual([]);
  expect(measures.affected).toBeGreaterThan(0);
});
