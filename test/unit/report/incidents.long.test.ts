/** Tests the incidents of simulated runs and imported logs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { formatDuration, formatTimestamp } from '../../../src-main/text/time-format.ts';
import { findIncidents } from '../../../src-main/explain/summary/find-incidents.ts';
import { formatHeadline } from '../../../src-main/explain/summary/opening/headline.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { report, simulate } from './report-helpers.ts';
import { listFacts } from '../../support/facts.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const workload = { clients: 2, perSecond: 100 };
const end = { after: '1s', end: 'run' };
const summarize = async (...steps: object[]) => {
  const file = await simulate(folder, { workload, steps: [...steps, end] });
  return { file, ...(await report(folder, file)) };
};

describe('the incidents of a lab run', () => {
  it('give a killed leader the same numbers as its election', async () => {
    const { file, incidents, summary, headline, recovered, claims } = await summarize(
      { after: '300ms', kill: 'leader' },
      { after: '1s', restart: 'killed' },
    );
    const [first, second] = withTrace(file, (trace) => trace.query('elections', {}).elections);
    const { longestWait } = withTrace(file, (trace) => trace.query('clientMeasures', {}));
    if (!first || !second || !longestWait) throw new Error('The run has no failover.');
    const leaderlessNs = (second.firstCommitNs ?? NaN) - second.startedNs;
    const waitNs = longestWait.toNs - longestWait.fromNs;
    expect(incidents).toMatchObject([
      {
        lostLeader: first.leader,
        faults: [{ type: 'kill', targets: [first.leader] }],
        atNs: second.lostNs,

        leaderless: { ms: leaderlessNs / 1e6, certainty: 'exact' },
        clients: { failed: 0, longestWaitMs: waitNs / 1e6 },
      },
    ]);
    expect(listFacts(headline)).toEqual([formatDuration(leaderlessNs), first.leader]);
    expect([recovered, claims]).toMatchObject(['yes', [{ type: 'last-leader', node: second.leader }]]);
    const [{ title, duration, recovery, effect, faults }] = incidents;
    expect(listFacts(title)).toEqual([first.leader]);
    expect(title).toMatch(/kill/);
    expect(listFacts(duration)).toEqual([formatDuration(leaderlessNs), first.leader, '1.00 s']);
    expect(listFacts(recovery)).toEqual([
      second.leader,
      '2',
      formatTimestamp(second.electedNs),
      first.leader,
      formatTimestamp(faults[0].toNs),
    ]);
    expect(listFacts(effect)).not.toContain(formatDuration(waitNs));
    expect(listFacts(summary.find((text) => /client/.test(text)))).not.toContain(formatDuration(waitNs));
  });

  it('blame the second follower for a lost quorum, and say that the first was already down', async () => {
    const { incidents, recovered, claims } = await summarize(
      { after: '300ms', kill: 'follower' },
      { after: '500ms', kill: 'follower' },
    );
    expect(incidents).toMatchObject([{ faults: [{ type: 'kill' }] }, { faults: [{ type: 'kill' }] }]);
    const [first, second] = incidents.map(({ faults }) => faults[0].targets[0]);
    const leader = incidents[1].lostLeader;
    expect([first, second, leader].sort()).toEqual(['n1', 'n2', 'n3']);
    expect(incidents.map(({ title }) => listFacts(title))).toEqual([[first], [leader, second]]);
    expect(incidents[1].title).toMatch(/quorum/);
    expect(incidents[0]).toMatchObject({ leaderless: null, lostLeader: null });
    expect(incidents[1]).toMatchObject({ toNs: null, recovered: 'no' });
    expect([recovered, claims]).toEqual(['no', []]);
    expect(listFacts(incidents[1].cause)).toEqual([
      second,
      formatTimestamp(incidents[1].atNs),
      leader,
      first,
    ]);
    expect(listFacts(incidents[1].recovery)).not.toContain(leader);
    expect(incidents[1].recovery).toMatch(/no leader/i);
    expect(incidents[1]?.clients?.unknown).toBeGreaterThan(0);
  });

  it('name a transfer and a partition', async () => {
    const { incidents } = await summarize(
      { after: '300ms', transfer: 'follower' },
      { after: '500ms', partition: { isolate: 'leader' }, for: '700ms' },
    );
    const [transfer, partition] = incidents;
    expect(listFacts(transfer.title)).toEqual([transfer.lostLeader]);
    expect(transfer.title).toMatch(/transfer/);
    expect(partition.faults).toMatchObject([{ type: 'partition' }]);
    expect(listFacts(partition.title)).toEqual([partition.lostLeader, partition.lostLeader]);
    expect(partition.title).toMatch(/quorum.*isolated/);
  });

  it('include a cluster that never elects a leader, and yield the headline to a violation', async () => {
    const cut = { partition: { groups: [['n1'], ['n2'], ['n3']] } };
    const file = await simulate(folder, {
      cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false },
      steps: [cut, { after: '2s', end: 'run' }],
    });
    const { incidents, headline } = await report(folder, file);
    expect(incidents).toMatchObject([
      { kind: 'no-leader', recovered: 'no', faults: [{ type: 'partition' }] },
    ]);
    expect(headline).toMatch(/no working leader.*partition/);
    const info = withTrace(file, (trace) => trace.query('info', {}));
    expect(incidents[0].leaderless).toEqual({ ms: 2_000, certainty: 'at-least' });
    const result = { info, incidents, incidentCount: 1, claims: [], verdict: null, programErrors: 0 };
    expect(formatHeadline({ ...result, violated: ['linearizability'] })).toMatch(
      /^Clients got results .*“Linearizability”/,
    );
  });

  it('give a late first leader the same numbers as its election', async () => {
    const file = await simulate(folder, {
      cluster: { nodes: 3, profile: 'cockroachdb', awaitLeader: false },
      steps: [{ kill: 'n1' }, { kill: 'n2' }, { after: '20s', restart: 'n1' }, { after: '8s', end: 'run' }],
    });
    const { incidents, headline } = await report(folder, file);
    const [first] = withTrace(file, (trace) => trace.query('elections', {}).elections);
    const leaderlessNs = (first.firstCommitNs ?? NaN) - first.startedNs;
    expect(leaderlessNs).toBeGreaterThan(20e9);
    expect(incidents).toMatchObject([
      { kind: 'no-leader', leaderless: { ms: leaderlessNs / 1e6, certainty: 'exact' } },
    ]);
    expect(listFacts(incidents[0].recovery)).toContain(first.leader);
    expect(listFacts(headline)).toContain(formatDuration(leaderlessNs));
    expect(incidents[0].causes.map(({ node }) => node).sort()).toEqual(['n1', 'n2']);
  });

  it.each([
    ['during the first election', {}, [{ kind: 'network' }]],
    [
      'after many failed elections',
      { after: '2s' },
      [{ kind: 'failed-rounds' }, { kind: 'network', role: 'prolonged' }],
    ],
  ])('judge a partition that begins %s', async (_, delay, causes) => {
    // With equal timeouts, every election is a split vote.
    const options = { electionTimeoutMs: { min: 200, max: 200 } };
    const cut = { partition: { groups: [['n1'], ['n2'], ['n3']] } };
    const file = await simulate(folder, {
      cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false, options },
      steps: [{ wait: 'n1 is candidate' }, { ...delay, ...cut }, end],
    });
    const { incidents } = await report(folder, file);
    expect(incidents.map((one) => [one.kind, one.causes])).toMatchObject([['no-leader', causes]]);
  });

  it('are absent from a calm run, as are the sections that would be empty', async () => {
    const { summary, incidents, unknowns, text } = await summarize();
    expect([incidents, unknowns]).toEqual([[], []]);
    expect(summary.join(' ')).toMatch(/no fault.*no leader/i);
    expect([...text.matchAll(/<h2 id="(.*?)"/g)].map(([, id]) => id)).toEqual([
      'findings',
      'elections',
      'figures',
      'latency',
      'settings',
      'run',
    ]);
  });
});

describe('the incidents of server logs', () => {
  it('have UTC times, bounds and source lines, and say what is unknown', async () => {
    const logs = folder.file('logs');
    mkdirSync(logs);
    for (const name of ['ada', 'bob', 'eve'])
      writeFileSync(path.join(logs, `${name}.log`), etcdLog({ name }));
    const { incidents, unknowns, text } = await report(folder, (await folder.imported(logs)).out);
    const [crash] = incidents;
    expect(crash).toMatchObject({
      lostLeader: 'ada',
      title: expect.stringMatching(/\bada\b.*probably/),
      time: `${crash?.utc?.slice(11, 19)} UTC`,
      leaderless: { certainty: 'at-least' },
      faults: [{ type: 'crash', targets: ['ada'], inferred: true }],
      clients: null,
    });
    expect(crash?.effect).toMatch(/^Unknown/);
    expect(text).toMatch(/bob\.log:\d+<\/b>[^<]*became leader at term 3/);
    expect(unknowns.join(' ')).toMatch(/why.*process/);
    expect(text).not.toMatch(/Effect on clients/);
  });
});

describe('grouping', () => {
  const period = (fromMs: number, toMs: number) =>
    ({ leader: 'n1', fromNs: fromMs * 1e6, toNs: toMs * 1e6, endedBy: 'election', election: 2 }) as const;
  const fault = (type: string, fromMs: number) => ({
    id: type,
    type,
    targets: ['n1'],
    parameters: {},
    event: 'lab/1/1',
    fromNs: fromMs * 1e6,
    toNs: null,
  });

  it('joins two losses only if the leader between them hardly lasted', () => {
    const sizes = (...periods: ReturnType<typeof period>[]) =>
      findIncidents({ periods, stalls: [], faults: [] }, FULL_COVERAGE).map((one) => one.periods.length);
    expect(sizes(period(0, 500), period(510, 900))).toEqual([2]);
    expect(sizes(period(0, 5), period(500, 505))).toEqual([1, 1]);
    expect(sizes(period(0, 9_000), period(11_000, 11_500))).toEqual([1, 1]);
  });

  it('takes as a cause only a fault that blocks, begins with the loss and is on the same clock', () => {
    const triggers = (one: ReturnType<typeof fault>, coverage = FULL_COVERAGE) =>
      findIncidents({ periods: [period(5_000, 5_500)], stalls: [], faults: [one] }, coverage).flatMap(
        (rows) => rows.triggers,
      );
    expect(triggers(fault('kill', 5_000))).toHaveLength(1);
    expect(triggers(fault('kill', 3_000))).toEqual([]);
    expect(triggers(fault('delay', 5_000))).toEqual([]);
    expect(triggers(fault('kill', 5_000), { ...FULL_COVERAGE, alignment: 'estimated' })).toEqual([]);
  });
});
