/** Builds given logs in the simulation, lets each node start an election, and reads the results of such runs. */
import { describe, expect, it } from 'vitest';
import {
  describeGivenLogsState,
  describeVotes,
} from '../../../../src-main/explain/elections/describe-trial-election.ts';
import { FULL_COVERAGE, getVocabulary } from '../../../../src-main/api/index.ts';
import { describeSlowestPart } from '../../../../src-main/explain/elections/slowest-part.ts';
import { loadSummary } from '../../../../src-main/explain/summary/load-summary.ts';
import { MeasureCollector } from '../../../../src-main/experiments/measures/measures.ts';
import { createShortScenario } from '../../../../src-main/lab/reruns/recorded-scenario.ts';
import { findOutlook } from '../../../../src-main/scenarios/given-logs/find-outlook.ts';
import { toNodeId } from '../../../../src-main/scenarios/given-logs/given-logs.ts';
import { planScenarioRun } from '../../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { listLogTerms } from '../../../../src-main/trace/model/state/given-logs-state.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../../src-main/trace/model/state/reducer.ts';
import { withTraceQueries } from '../../../../src-main/trace/reader/open.ts';
import { sized } from '../../../support/full-size.ts';
import {
  FIGURE_7,
  generatePossibleLogs,
  keyOf,
  listElectable,
  logsOf,
  samplePossibleCases,
} from './raft-model.ts';
import { expectLogs, scenarioOf } from './scenario-text.ts';

type Logs = readonly (readonly number[])[];
const SEED = sized(1, 2);
const EXAMPLE = logsOf('5 6 7 / 5 8 / 5 8');
const FIGURE_8 = {
  a: '1 2 / 1 2 / 1 / 1 / 1',
  b: '1 2 / 1 2 / 1 / 1 / 1 3',
  c: '1 2 4 / 1 2 / 1 2 / 1 / 1 3',
  d: '1 3 / 1 3 / 1 3 / 1 3 / 1 3',
  e: '1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3',
};

const plan = (text: string) => planScenarioRun(parseScenario('t.yaml', text), { seed: SEED, text });

/** Returns the states when the logs are built and at the last step. */
async function simulate(logs: Logs, steps: object[] = []) {
  const { scenario, header, options } = plan(scenarioOf(logs, [...steps, { after: '1s', end: 'run' }]));
  const state = createInitialClusterState(header.nodes);
  const states = new Map<unknown, typeof state>();
  const events: TraceEvent[] = [];
  const run = new VirtualTimeScenarioRun({ scenario, nodes: header.nodes, options, seed: SEED }, (event) => {
    reduceClusterState(state, event);
    events.push(event);
    const kind = event.kind === 'operator' && (event.command as { kind: string }).kind;
    if (kind === 'logs-built' || kind === 'end') states.set(kind, structuredClone(state));
  });
  expect((await run.perform()).performed.failure, keyOf(logs)).toBeNull();
  return { built: states.get('logs-built')!, last: states.get('end')!, events, options };
}

/** Asserts that the logs are built exactly, and returns the nodes that win if they time out first. Each election must end as the page says. */
async function findWinners(logs: Logs): Promise<number[]> {
  const idle = await simulate(logs);
  for (const { nodes, faults } of [idle.built, idle.last]) {
    expect(nodes.map(listLogTerms)).toEqual(logs);
    expect(nodes.map(({ role, status }) => `${status} ${role}`)).toEqual(logs.map(() => 'running follower'));
    expect(faults).toEqual([]);
  }
  const winners: number[] = [];
  for (const node of logs.keys()) {
    const { last } = await simulate(logs, [{ campaign: `n${node + 1}` }]);
    const hasWon = last.nodes[node]?.role === 'leader';
    expect(describeGivenLogsState(last, {})).toMatch(hasWon ? /^n\d wins/ : /^n\d loses/);
    const { canWin, voters } = findOutlook(logs).candidates[node]!;
    expect([hasWon, last.givenLogs!.election!.granted.toSorted()], keyOf(logs)).toEqual([
      canWin,
      voters.map(toNodeId),
    ]);
    if (hasWon) winners.push(node);
  }
  return winners;
}

describe('given logs in the simulation', () => {
  it('of Figure 7 let n1, n2, n4 and n5 win', async () => {
    expect(await findWinners(FIGURE_7)).toEqual([0, 1, 3, 4]);
  });

  it('of Figure 8 let n5 overwrite entry 2 from (c), but not from (e)', async () => {
    const winners = new Map<string, number[]>();
    for (const [name, text] of Object.entries(FIGURE_8)) winners.set(name, await findWinners(logsOf(text)));
    expect(winners.get('e')).toEqual([0, 1, 2]);
    const { last } = await simulate(logsOf(FIGURE_8.c), [{ campaign: 'n5' }]);
    expect(last.nodes.map(listLogTerms)).toEqual(logsOf(FIGURE_8.d));
  });

  it('that need a hidden term end in that term', async () => {
    const { built } = await simulate(logsOf('1 1 / 1 1 / 1 2'));
    expect(describeGivenLogsState(built, {})).toBe(
      'The nodes have the given logs, and are in term 3. There is no leader.',
    );
  });

  it('of 100 small cases can elect exactly the nodes that the election restriction allows', async () => {
    for (const logs of samplePossibleCases(SEED, 100))
      expect(await findWinners(logs), keyOf(logs)).toEqual(listElectable(logs));
  });

  it('of random histories with one to nine nodes can too', async () => {
    for (let count = 0; count < sized(18, 300); count++) {
      const logs = generatePossibleLogs(SEED * 1_000 + count, 1 + (count % 9), 8);
      expect(await findWinners(logs), keyOf(logs)).toEqual(listElectable(logs));
    }
  });

  it('are built at the limits', async () => {
    const logs = Array.from({ length: 9 }, (_, node) =>
      Array.from({ length: 50 - 5 * node }, (_, at) => at + 1),
    );
    expect((await simulate(logs)).built.nodes.map(listLogTerms)).toEqual(logs);
  });

  it('show who votes for a candidate, and why', async () => {
    const { last } = await simulate(FIGURE_7, [{ kill: 'n1' }, { campaign: 'n2' }]);
    expect(describeGivenLogsState(last, {})).toBe(
      'n2 wins term 8. It needs 4 votes, and gets 4, including its own.',
    );
    expect(describeVotes(last.givenLogs!.election!, last.nodes, {}).map(({ text }) => text)).toEqual([
      'n3, n6 and n7 vote for n2, whose log is at least as up to date.',
      'n4 refuses: the log of n2 ends in the same term, but is shorter (index 9, not 11).',
      'n5 refuses: the log of n2 ends in an older term (6, not 7).',
      'n1 is not running.',
    ]);
    const changed = { rules: { votesNeeded: '5', vote: 'candidate.lastIndex >= voter.lastIndex' } };
    expect(describeGivenLogsState(last, changed)).toContain('It needs 5 votes');
    expect(describeVotes(last.givenLogs!.election!, last.nodes, changed)[0]?.text).toBe(
      'n3, n6 and n7 vote for n2, as the changed rule allows.',
    );
    const alone = await simulate(logsOf('4 6 / 4 6 / 4 5 5'), [{ kill: 'n1' }, { campaign: 'n3' }]);
    expect(describeGivenLogsState(alone.last, {})).toMatch(/^n3 loses the election of term 7\./);
    const again = await simulate(FIGURE_7, [{ campaign: 'n2' }, { after: '1s', campaign: 'n3' }]);
    expect(describeGivenLogsState(again.last, {})).toMatch(
      /^n3 wins .* The logs were no longer the given ones\.$/,
    );
    const preVote = await simulate(EXAMPLE, [{ options: { preVote: true } }, { campaign: 'n1' }]);
    expect(describeGivenLogsState(preVote.last, {})).toMatch(/^n1 loses the PreVote for term 9\./);
  });
});

describe('the results of a run with given logs', () => {
  const STEPS = [
    { campaign: 'n1' },
    { after: '1s', campaign: 'n2' },
    { wait: 'n2 is leader' },
    { put: { key: 'x', value: 1, outcome: 'ok' } },
  ];

  function record(text: string) {
    return withSimulatedTrace(plan(text), async (recorded) => ({
      result: await evaluateSimulatedRun(recorded),
      ...(await withTraceQueries(recorded.traceFile, { foreign: false }, async (ask) => ({
        info: await ask('info', {}),
        summary: await loadSummary(ask, null),
        slowest: await ask('electionRounds', { election: 1 }).then(
          (rounds) =>
            rounds && describeSlowestPart(rounds, { words: getVocabulary('raft'), coverage: FULL_COVERAGE }),
        ),
        repeated: await createShortScenario(ask),
      }))),
    }));
  }

  it.each([EXAMPLE, FIGURE_7, logsOf('1 / 2 / 1 1 3')].map((logs) => ({ logs })))(
    'report no outage, fault or election without steps %#',
    async ({ logs }) => {
      const { result, summary, info } = await record(scenarioOf(logs));
      expect(result).toMatchObject({
        ok: true,
        expectations: [],
        elections: [],
        leaderless: [],
        findings: [],
      });
      expect(summary).toMatchObject({
        headline: 'The nodes have the given logs, and no node was elected',
        effects: [],
      });
      expect(summary.incidentCount).toBe(0);
      expect(info).toMatchObject({ faults: 0, elections: 0, operations: 0, givenLogs: { logs } });
      // The safety checks cover the history.
      expect(result.rules.find(({ id }) => id === 'election-safety')?.checked).toBeGreaterThanOrEqual(3);
    },
  );

  it('count from the end of the history, and so does a scenario that is made from the run', async () => {
    const expected = [
      { logsIdentical: true },
      { noFinding: true },
      { leaderChanges: { atMost: 0 } },
      { termsWithoutLeader: { atLeast: 1, atMost: 1 } },
    ];
    const first = await record(scenarioOf(EXAMPLE, [expectLogs(EXAMPLE), ...STEPS], { expect: expected }));
    expect(first.result.expectations.filter(({ met }) => !met)).toEqual([]);
    expect(first.repeated).toMatch(
      /cluster:\n {2}logs:\n {4}n1: \[ 5, 6, 7 \][^]*profile: raft-paper\nsteps:\n {2}- at: 0s\n {4}campaign: n1\n/,
    );
    for (const { result, summary } of [first, await record(first.repeated)]) {
      expect(result).toMatchObject({ ok: true, leaderless: [], operations: { invoked: 1, acknowledged: 1 } });
      expect(result.elections.map(({ rounds }) => rounds.map(({ outcome }) => outcome))).toEqual([
        ['log-behind', 'won'],
      ]);
      expect(summary.headline).toBe('From the given logs, n2 was elected in term 10');
    }
  });

  it('include a fault of the first step, and the outage after a later one', async () => {
    const steps = [{ kill: 'n1' }, { campaign: 'n2' }, { wait: 'n2 is leader' }, { after: '1s', kill: 'n2' }];
    const { result, info, summary } = await record(scenarioOf(EXAMPLE, steps));
    expect(info.faults).toBe(2);
    expect(result.leaderless).toMatchObject([{ leader: 'n2', ms: null }]);
    expect(summary.recovered).toBe('no');
  });

  it('blame neither a harmless fault nor a lost election for the wait between requests', async () => {
    const { summary, slowest } = await record(scenarioOf(EXAMPLE, [...STEPS, { kill: 'n1' }]));
    expect(summary.headline).toBe('From the given logs, n2 was elected in term 10');
    expect(slowest).toMatch(
      /^Waiting for the next request for an election took 1\.00 s, after a round in which n1's log was behind$/,
    );
  });

  it('leave the history out of the measures of an experiment', async () => {
    const { events, options } = await simulate(EXAMPLE, STEPS);
    const measures = new MeasureCollector(['leaderChanges', 'unavailable', 'leaderless'], options);
    for (const event of events) if (measures.kinds.has(event.kind)) measures.feed(event);
    expect(measures.read()).toMatchObject({ leaderChanges: 0, unavailable: 0, leaderless: null });
  });
});
