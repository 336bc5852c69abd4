/** Simulates clients that wait, and checks which part of their wait is an outage, and how long it is on each screen. */
import { describe, expect, it } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { loadClientWaits } from '../../../src-main/explain/timeline/load-client-waits.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

function run(cluster: object, steps: object[], fields: object = {}) {
  const scenario = { cluster: { nodes: 3, profile: 'raft-paper', ...cluster }, steps, ...fields };
  return queryScenario(scenario, 1, async (ask) => {
    const { durationNs } = await ask('info', {});
    const { elections } = await ask('elections', {});
    const { buckets } = await ask('operationBuckets', { fromNs: 0, toNs: durationNs, buckets: 200 });
    const { outages } = await ask('outages', {});
    return {
      ...(await loadSummary(ask, null)),
      elections,
      outagesMs: outages.map(({ fromNs, toNs }) => (toNs === null ? null : (toNs - fromNs) / 1e6)),
      longestWait: (await ask('clientMeasures', {})).longestWait,
      labels: await loadClientWaits(ask, buckets, elections),
    };
  });
}

const END = { end: 'run' };
const ELECT_N1 = [{ campaign: 'n1' }, { wait: 'n1 is leader' }];
const put = (node: string, fields: object = {}) => ({ put: { key: node, value: 1, node, ...fields } });
const strand = (node: string, after = '10ms') => ({ after, ...put(node, { only: true, awaited: false }) });

describe('Multi-Paxos', () => {
  const PAXOS = { protocol: 'paxos', awaitLeader: false };

  it('ends a failover with the election if the only write waits at the old leader', async () => {
    const steps = [
      ...ELECT_N1,
      { after: '500ms', isolate: 'n1' },
      strand('n1'),
      { after: '3s', ...put('n3') },
      END,
    ];
    const { elections, outagesMs, headline } = await run(PAXOS, steps);
    expect(outagesMs).toEqual([(elections[1]!.electedNs - elections[1]!.startedNs) / 1e6]);
    expect(headline).toMatch(/^Clients waited up to 3\.00 s, and .* for \d{3} ms, because n1 was isolated$/);
  });

  it('ends an outage when an idle leader has its quorum again', async () => {
    const pause = { after: '500ms', pause: 'n1', for: '40ms' };
    const steps = [
      ...ELECT_N1,
      { isolate: 'n3' },
      { pause: 'n3' },
      strand('n3'),
      pause,
      { after: '3s', ...put('n1') },
      END,
    ];
    expect((await run(PAXOS, steps)).outagesMs).toEqual([40]);
  });

  it('includes the first commit in a failover under load', async () => {
    const steps = [...ELECT_N1, { after: '500ms', kill: 'n1' }, { after: '1s', ...END }];
    const { elections } = await run(PAXOS, steps, { workload: { clients: 8 } });
    expect(elections[1]!.firstCommitMs).toBeGreaterThan(0);
  });
});

it('ends an outage of Raft when an idle leader has its quorum again', async () => {
  const pause = { after: '100ms', pause: 'n1', for: '40ms' };
  const steps = [
    ...ELECT_N1,
    { after: '50ms', pause: 'n3' },
    strand('n3'),
    pause,
    { after: '3s', ...put('n1') },
    END,
  ];
  expect((await run({ awaitLeader: false }, steps)).outagesMs).toEqual([expect.closeTo(40)]);
});

describe('basic Paxos', () => {
  const BASIC = { protocol: 'basic-paxos' };

  it.each([
    [{ isolate: 'n1' }],
    [{ pause: 'n1' }],
    [{ kill: 'n1' }],
    [{ slowDisk: { node: 'n1', write: '60s' } }],
    [{ loss: { on: 'of n1', share: '95%' } }],
  ])('has no outage if a write waits at the one node with the fault %j', async (fault) => {
    const { outagesMs } = await run(BASIC, [put('n2'), fault, strand('n1'), { after: '3s', ...END }]);
    expect(outagesMs).toEqual([]);
  });

  it.each(['to n1', 'all'])(
    'has no outage if one proposer cannot learn what was chosen (loss %s)',
    async (on) => {
      const loss = { loss: { on, messages: 'Chosen', share: '100%' } };
      const steps = [loss, put('n2'), { isolate: 'n3' }, strand('n1'), { after: '3s', ...END }];
      expect((await run(BASIC, steps)).outagesMs).toEqual([]);
    },
  );

  it.each([['to n3'], [['n1>n3', 'n2>n3', 'n3>n2']]])(
    'says whose clients waited, and why, while other proposers succeed (%j)',
    async (on) => {
      const loss = { loss: { on, messages: 'Chosen', share: '100%' } };
      const steps = [
        loss,
        put('n1'),
        strand('n3'),
        { after: '700ms', ...put('n2') },
        { after: '2s', ...END },
      ];
      const { outagesMs, headline, outcome } = await run(BASIC, steps);
      expect(outagesMs).toEqual([]);
      expect(headline).toMatch(
        /^Clients of n3 waited at least 2\.\d+ s, because 100% of the Chosen messages .* lost$/,
      );
      expect(outcome).toBe('The other nodes had no outage in that time.');
    },
  );

  it('has an outage if no proposer can succeed, although one of them is also behind', async () => {
    const lose = (on: string, messages: string) => ({ loss: { on, messages, share: '100%' } });
    const faults = [
      lose('to n1', 'Chosen'),
      put('n2'),
      lose('from n1', 'Accepted'),
      lose('n2>n3', 'Accepted'),
      lose('n3>n2', 'Accepted'),
    ];
    const steps = [...faults, strand('n1'), strand('n2'), { after: '1s', ...END }];
    expect((await run(BASIC, steps)).outagesMs).toEqual([null]);
  });

  it('blames the isolation for the wait, and not the nodes that are running again', async () => {
    const restarts = [{ kill: 'n2' }, { kill: 'n3' }, { after: '500ms', restart: 'n2' }, { restart: 'n3' }];
    const steps = [...restarts, put('n2'), { isolate: 'n1' }, strand('n1'), { after: '3s', ...END }];
    const { outagesMs, outcome } = await run(BASIC, steps);
    expect(outagesMs).toEqual([expect.closeTo(500)]);
    expect(outcome).toMatch(
      /clients waited at least 2\.0\d s from .* because n1 was isolated, but the other nodes had no outage/,
    );
  });

  it('has an outage for as long as no node has a quorum', async () => {
    const faults = [{ isolate: 'n1' }, strand('n1'), { after: '100ms', pause: 'n2', for: '1s' }];
    expect((await run(BASIC, [put('n2'), ...faults, { after: '3s', ...END }])).outagesMs).toEqual([
      expect.closeTo(1_000),
    ]);
  });

  it('blames a livelock on its proposers, and gives no advice about elections', async () => {
    const restart = [{ kill: 'n3' }, { kill: 'n2' }, { after: '100ms', restart: 'n2' }, { restart: 'n3' }];
    const duel = [strand('n1', '50ms'), strand('n2', '30ms'), { after: '1500ms', ...END }];
    const steps = [{ delay: { on: 'all', by: '20ms' } }, put('n1'), ...restart, ...duel];
    const { outcome, incidents } = await run({ ...BASIC, options: { backOffMs: 0 } }, steps);
    expect(outcome).toMatch(/could not commit writes for at least .*, because of competing proposers\.$/);
    expect(incidents.at(-1)!.causes.map(({ check }) => check)).toEqual([
      expect.stringContaining('backOffMs'),
    ]);
  });
});

describe('the wait of clients', () => {
  it('ends with a compare-and-set that found another value, in the elections and on the Timeline', async () => {
    const poll = {
      repeat: { times: 60, steps: [{ after: '20ms', cas: { key: 'n1', from: 'free', to: 'mine' } }] },
    };
    const { elections, longestWait, labels } = await run({}, [
      put('n1'),
      poll,
      { kill: 'leader' },
      poll,
      put('n1'),
      END,
    ]);
    const { fromNs, toNs, waitedNs } = longestWait!;
    expect(waitedNs).toBeLessThan(500e6);
    expect(elections[1]!.downtimeMs).toBe(waitedNs / 1e6);
    expect(labels).toEqual([{ fromNs, toNs, text: 'clients waited' }]);
  });

  it('has its length on the Timeline if no failover explains it, and leaves out idle time', async () => {
    const steps = [
      put('n1'),
      { after: '1s', pause: 'followers', for: '600ms' },
      put('leader'),
      { after: '1s', ...put('leader') },
      END,
    ];
    const { labels } = await run({ options: { electionTimeoutMs: { min: 5_000, max: 6_000 } } }, steps);
    expect(labels.map(({ text }) => text)).toEqual([expect.stringMatching(/^clients waited 60\d ms$/)]);
  });
});

describe('the length of an outage', () => {
  const LOAD = { workload: { clients: 4, perSecond: 40 } };

  it('is a bound if the outage never ended', async () => {
    const { headline, effects, incidents, longestWait } = await run(
      {},
      [
        { after: '1s', kill: 'followers' },
        { after: '2s', ...END },
      ],
      LOAD,
    );
    expect(headline).toMatch(/for at least (1\.99|2\.00) s, because/);
    expect(effects[0]!.label).toMatch(/^Outage, at least/);
    expect(incidents[0]!.outage!.certainty).toBe('at-least');
    expect(longestWait!.isOpen).toBe(true);
  });

  it('is that of the longest, with its own cause, if an incident has several', async () => {
    const hang = (node: string, time: string) => ({ slowApply: node, for: time });
    const steps = [
      ...ELECT_N1,
      { after: '1s', ...hang('n1', '600ms') },
      { after: '900ms', slowDisk: { node: 'all', write: '60s' } },
      { after: '1500ms', ...END },
    ];
    const { headline, outcome, effects, incidents } = await run(
      { awaitLeader: false, options: { electionTimeoutMs: { min: 5_000, max: 6_000 } } },
      steps,
      LOAD,
    );
    expect(incidents.filter(({ outage }) => outage !== null)).toHaveLength(1);
    expect(headline).toMatch(
      /^The longer of two outages lasted at least 1\.\d\d s, probably because of .*slow disk/,
    );
    expect(headline).not.toContain('state machine');
    expect(outcome).toMatch(/^The outages add up to at least 2\.\d\d s/);
    expect(effects[0]!.label).toMatch(/at least 2\.\d\d s in total$/);
  });
});

it('blames the partition of a disruptive node, and not the kill before it', async () => {
  const away = [{ after: '200ms', kill: 'n2' }, { isolate: 'n2' }, { after: '500ms', restart: 'n2' }];
  const steps = [...ELECT_N1, ...away, { after: '2s', heal: 'all' }, { after: '1s', ...END }];
  const { headline } = await run({ protocol: 'paxos', awaitLeader: false }, steps);
  expect(headline).toMatch(/because of a disruptive election by n2 and a partition of n2$/);
});

it('does not call the leader isolated if the partition left no quorum at all', async () => {
  const split = { after: '200ms', partition: { groups: [['n1'], ['n2'], ['n3']] }, for: '1s' };
  const { effects } = await run({ awaitLeader: false }, [...ELECT_N1, split, { after: '2s', ...END }]);
  expect(effects[0]!.what).toMatch(/^n1 lost its quorum when the network was partitioned/);
});

it('blames a wiped disk for the whole outage if the leader never sends the entries again', async () => {
  const steps = [
    ...ELECT_N1,
    { after: '1s', wipedDisk: 'n2' },
    { after: '1s', restart: 'n2' },
    { after: '3s', ...END },
  ];
  const { headline, incidents } = await run({ nodes: 2, awaitLeader: false }, steps, {
    bug: 'wiped-node-rejoins',
    workload: { clients: 1 },
  });
  expect(headline).toMatch(/, because the disk of n2 was wiped$/);
  expect(incidents[0]!.causes.at(-1)!.evidence.at(-1)!.text).toMatch(
    /^n1 still counted the entries up to \d+ as stored on n2/,
  );
});
