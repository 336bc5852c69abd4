/** Simulates slow and overlapping faults, and checks the outage and the causes that the summary reports. */
import { describe, expect, it } from 'vitest';
import { listCauses as listShownCauses } from '../../../src-main/explain/summary-layout/cause-list.ts';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { requiresTrace } from '../../../src-main/experiments/measures/measures.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

/** Makes n1 the leader, and runs the steps for `seconds`. */
function toScenario(cluster: object, steps: object[], seconds = 6, clients = 4) {
  const isLed = !('groups' in cluster) && !('protocol' in cluster);
  return {
    cluster: { nodes: 3, profile: 'etcd', awaitLeader: !isLed, ...cluster },
    workload: { clients, ...(clients > 0 && { perSecond: 10 }) },
    patience: '1s',
    steps: [
      ...(isLed ? [{ campaign: 'n1' }, { wait: 'n1 is leader' }] : []),
      { after: '1s', say: 'Begin' },
      ...steps,
      { after: `${seconds}s`, end: 'run' },
    ],
  };
}

/** Returns the outages for clients that wait for slow commits. */
async function listOutagesOfPatientClients(...scenario: Parameters<typeof toScenario>) {
  return (await diagnoseScenario({ ...toScenario(...scenario), patience: '10s' }, 1)).outages;
}

async function run(...scenario: Parameters<typeof toScenario>) {
  const { summary, outages } = await diagnoseScenario(toScenario(...scenario), 1);
  const incident = summary.incidents.findLast(({ outage }) => outage !== null)!;
  const causes = incident?.causes.map(({ title, role, certainty }) => `${title}, ${role}, ${certainty}`);
  return { ...summary, outages, incident, causes };
}

const hang = (node: string) => ({ slowDisk: { node, write: '60s' } });

describe('an outage', () => {
  it.each([
    ['a hung disk', { profile: 'nomad' }, hang('n1'), 'Slow disk on n1'],
    [
      'a leader that commits through its followers',
      { profile: 'cockroachdb' },
      hang('n1'),
      'Slow disk on n1',
    ],
    ['a stalled state machine', {}, { slowApply: 'n1' }, 'Stalled state machine on n1'],
  ])('includes %s, although the leader stays', async (_, cluster, step, cause) => {
    const { headline, recovered, outages, incident, causes } = await run(cluster, [step], 3);
    expect(headline).toMatch(/could not commit writes for at least 2\.9\d s/);
    expect([recovered, incident.kind, causes]).toEqual(['no', 'writes-stalled', [`${cause}, began, likely`]]);
    expect(outages).toMatchObject([{ kind: 'stall', toNs: null }]);
  });

  it.each([3, 5])('excludes a write that waits at a deposed leader, with %i nodes', async (nodes) => {
    const steps = [
      { partition: { isolate: 'n1' } },
      { wait: 'leader elected' },
      { after: '2s', put: { key: 'k', value: 'v', node: 'n1', only: true, awaited: false } },
    ];
    const scenario = { ...toScenario({ nodes, profile: 'workshop' }, steps, 12, 0), patience: '10s' };
    expect((await diagnoseScenario(scenario, 1)).outages).toMatchObject([{ kind: 'leaderless' }]);
  });

  it('is not over after a failover, if the next leader hangs', async () => {
    const { recovered, outcome } = await run(
      { profile: 'nomad' },
      [
        { kill: 'n1', for: '4s' },
        { after: '6s', ...hang('leader') },
      ],
      2,
    );
    expect([recovered, outcome]).toEqual(['no', expect.stringContaining('had not recovered')]);
  });

  it.each([4, 0])('dates a frozen leader from its last contact, with %i clients', async (clients) => {
    const stall = { cpuStall: { node: 'n1', busy: '3s', every: '3100ms' }, for: '4s' };
    const { incident, causes } = await run({}, [stall], 7, clients);
    expect(incident.leaderless!.ms).toBeGreaterThan(900);
    expect(causes).toEqual(['CPU stalls on n1, began, likely']);
  });

  it('is reported beside the wait of clients that were stuck for much longer', async () => {
    const cluster = { options: { clientSessions: false } };
    const scenario = { ...toScenario(cluster, [{ pause: 'n1' }], 9), patience: '7s' };
    const { summary } = await diagnoseScenario(scenario, 1);
    expect(summary.outcome).toBe('The cluster recovered, and n2 was the leader at the end.');
    expect(summary.headline).toMatch(
      /^Clients waited up to 7\.\d+ s, and the Raft cluster had no working leader for /,
    );
  });

  it('does not become normal by lasting for most of the run', async () => {
    const { incident, recovered } = await run(
      { profile: 'nomad' },
      [{ slowDisk: { node: 'all', write: '2s' } }],
      12,
    );
    expect(recovered).not.toBe('yes');
    expect(incident.outage!.ms).toBeGreaterThan(11_000);
  });

  it('is not over just because the last slow write was answered', async () => {
    const scenario = toScenario({}, [{ cpuStall: { node: 'n1', busy: '700ms', every: '800ms' } }], 4, 1);
    expect((await diagnoseScenario({ ...scenario, patience: '10s' }, 1)).summary.recovered).toBe('unknown');
  });

  it('does not end with an unrelated fault after the clients have given up', async () => {
    const drift = { after: '3s', clockDrift: { node: 'n3', rate: 1.001 }, for: '1s' };
    const steps = [{ kill: 'n1' }, { kill: 'n2' }, { workload: { clients: 0 } }, drift];
    expect((await run({ protocol: 'basic-paxos' }, steps, 3, 1)).recovered).toBe('no');
  });

  it('is found without a leader, in basic Paxos', async () => {
    const { headline, recovered } = await run(
      { protocol: 'basic-paxos' },
      [{ kill: 'n1' }, { kill: 'n2' }],
      3,
      1,
    );
    expect([headline, recovered]).toEqual([
      expect.stringMatching(/could not commit.*2 of 3 nodes were down/),
      'no',
    ]);
  });

  it.each([
    ['one hung disk', [hang('leader')], /^[12] of 3 ranges had an outage and did not recover/],
    ['hung disks everywhere', [hang('all')], /^3 of 3 ranges had an outage and did not recover/],
    ['a silent node', [{ delay: { on: 'from leader', by: '30s' } }], /had an outage of [1-4]\.\d+ s$/],
  ])('of ranges includes %s', async (_, steps, headline) => {
    expect((await run({ nodes: 5, groups: 3, profile: 'cockroachdb' }, steps, 6, 20)).headline).toMatch(
      headline,
    );
  });

  it.each<[string, object[], number]>([
    [
      'slow links and disks beside a harmless fault',
      [{ delay: { on: 'all', by: '200ms' } }, { slowDisk: { node: 'all', write: '200ms' } }, { kill: 'n3' }],
      1,
    ],
    ['an idle cluster with a hung disk', [hang('n1')], 0],
    ['slow disks', [{ slowDisk: { node: 'all', write: '700ms' } }], 4],
    [
      'a client that waits for a paused follower',
      [{ pause: 'n2' }, { put: { key: 'x', value: '1', node: 'n2', only: true, outcome: 'unknown' } }],
      0,
    ],
  ])('is not claimed for %s', async (_, steps, clients) => {
    const scenario = toScenario({ profile: 'nomad' }, steps, 5, clients);
    const patience = clients > 0 ? '10s' : '1s';
    expect((await diagnoseScenario({ ...scenario, patience }, 1)).outages).toEqual([]);
  });

  it('is claimed for slow disks once the clients time out', async () => {
    const { outages } = await run({ profile: 'nomad' }, [{ slowDisk: { node: 'all', write: '700ms' } }], 5);
    expect(outages).toMatchObject([{ kind: 'stall', toNs: null }]);
  });
});

describe('equal runs', () => {
  const slow = { slowDisk: { node: 'all', write: '300ms' } };

  it.each(['InstallSnapshot', 'RequestVote'])('keep a stall beside a delay of %s', async (messages) => {
    const stall = { slowApply: 'n1', for: '1800ms' };
    const { outages } = await run({}, [{ delay: { on: 'all', by: '200ms', messages } }, stall], 2);
    expect(outages.map(({ fromNs, toNs }) => (toNs - fromNs) / 1e9)).toEqual([expect.closeTo(1.75, 0.8)]);
  });

  it.each([
    [4, [{ remove: 'n4' }, slow]],
    [3, [{ kill: 'n3' }, slow]],
    [3, [{ delay: { on: 'all', by: '300ms', messages: 'AppendEntries' } }]],
    [3, [{ reorder: { on: 'all', by: '200ms', share: '100%' } }]],
    [
      2,
      [
        { add: { node: 'n3', as: 'voter' } },
        ...['n1', 'n2'].map((node) => ({ slowDisk: { node, write: '300ms' } })),
      ],
    ],
  ])('are slow and not down, whichever voters are slow: %i nodes, %j', async (nodes, steps) => {
    expect(await listOutagesOfPatientClients({ nodes }, steps, 2)).toEqual([]);
  });

  it.each([{ kill: 'n2' }, { loss: { on: 'all', share: '100%', messages: 'RequestVote' } }])(
    'keep the cause of a stall in its incident beside %j',
    async (harmless) => {
      const { incident } = await run({}, [{ slowApply: 'n1' }, harmless], 1);
      expect(incident.faults.map(({ type }) => type)).toContain('slow-apply');
    },
  );

  it('do not blame a fault on messages that are never sent', async () => {
    const steps = [{ loss: { on: 'all', share: '100%', messages: 'PreVote' } }, { kill: 'n1' }];
    expect((await run({ options: { preVote: false } }, steps, 3)).causes).toEqual([
      'Kill of n1, began, logged',
    ]);
  });

  it.each([
    ['0ms', /never lost its leader/],
    ['100us', /^The longer of two outages .* because of a leadership transfer/],
  ])('do not blame the time of a transfer on pauses that overlap by %s', async (after, headline) => {
    const steps = [
      { transfer: 'n2' },
      { after: '250ms', pause: 'n1' },
      { after: '100ms', pause: 'n3' },
      { after, resume: 'n1' },
    ];
    expect((await run({}, steps, 1, 0)).headline).toMatch(headline);
  });

  it.each([
    [4, 'yes'],
    [0, 'unknown'],
  ])('have not failed to recover from a dead follower, with %i clients', async (clients, recovered) => {
    expect(await run({}, [{ kill: 'n2' }], 1, clients)).toMatchObject({
      recovered,
      incidents: [{ recovered }],
    });
  });
});

it('a cluster that was killed before its first election has not recovered', async () => {
  expect((await run({ protocol: 'raft', awaitLeader: false }, [{ kill: 'all' }], 1)).recovered).toBe('no');
});

describe('the causes of an outage', () => {
  it('are not certain if only heartbeats of Paxos were lost', async () => {
    const steps = [{ loss: { on: 'all', share: '100%', messages: 'Heartbeat' } }];
    expect((await run({ protocol: 'paxos' }, steps, 3, 0)).causes).toContain('Network fault, began, likely');
  });

  it.each([
    [[{ remove: ['n1'] }], /because of the removal of n1$/],
    [
      [{ pause: 'n2' }, { transfer: 'n2', within: '2s', timesOut: true }],
      /a leadership transfer and a pause of n2$/,
    ],
    [
      [{ kill: 'n2' }, { after: '1s', remove: ['n3'], awaited: false }],
      /a membership change and the kill of n2$/,
    ],
    [[{ slowApply: 'n1' }, { after: '2s', kill: 'n1' }], /because of a stalled state machine on n1$/],
  ])('name the commands and faults of %j in their order', async (steps, headline) => {
    expect((await run({}, steps, 4)).headline).toMatch(headline);
  });

  it('do not give a slow disk the length of an overlapping pause', async () => {
    const steps = [
      { transfer: 'n1' },
      { after: '1s', kill: 'n1' },
      { kill: 'n5' },
      { slowDisk: { node: 'n4', write: '1s' } },
      { after: '50ms', campaign: 'n2' },
      { pause: 'n3', for: '700ms' },
      { after: '4s', end: 'run' },
    ];
    const workload = { clients: 2, perSecond: 10 };
    const { summary } = await diagnoseScenario(
      { cluster: { nodes: 5, profile: 'workshop' }, workload, steps },
      1,
    );
    expect(summary.headline).toMatch(
      / s, because n1 and n5 were killed while syncs on n4 were delayed by 1,000 ms$/,
    );
  });

  it('name the longest of separate outages, and add them up', async () => {
    const steps = [{ kill: 'leader' }, { after: '2s', kill: 'leader' }, { after: '1s', end: 'run' }];
    const { summary } = await diagnoseScenario({ cluster: { nodes: 5, profile: 'raft-paper' }, steps }, 1);
    expect(summary.headline).toMatch(/^The longer of two outages lasted \d+ ms, because n\d was killed$/);
    expect(summary.outcome).toMatch(/^The outages add up to \d+ ms; /);
  });

  it('do not put an earlier fault after the one that began the outage', async () => {
    const { headline } = await run(
      {},
      [
        { kill: 'n3', for: '6s' },
        { after: '1s', isolate: 'n1' },
      ],
      9,
    );
    expect(headline).toMatch(/because n1 was isolated, and the kill of n3 prevented an election for /);
  });

  it('do not date a forced election from a harmless fault just before it', async () => {
    const steps = [
      { partition: { groups: [['n1', 'n2', 'n3', 'n4'], ['n5']] } },
      { after: '60ms', campaign: 'n2' },
    ];
    const { incident, outages } = await run({ nodes: 5, profile: 'raft-paper' }, steps, 0.1, 0);
    expect(incident.causes[0]?.title).toBe('Forced election on n2');
    expect(incident.atNs).toBe(outages.at(-1)?.fromNs);
  });

  it('do not take the end of the run for the loss of a leader that was deposed just before', async () => {
    const cut = { loss: { on: 'n2>n1', share: '100%' } };
    const steps = [cut, { after: '1s', campaign: 'n2' }, { wait: 'n2 is leader' }];
    const { incident } = await run({ profile: 'raft-paper' }, steps, 0, 0);
    expect(incident.row.what).toMatch(/^n1 was deposed/);
  });

  it('include what prevented an election', async () => {
    const cut = { after: '400ms', partition: { groups: [['n1'], ['n2'], ['n3']] }, for: '5s' };
    const { headline, causes } = await run({}, [{ kill: 'n1', for: '300ms' }, cut], 8);
    expect(headline).toMatch(
      /because n1 was killed, and a partition then prevented an election for 5\.00 s$/,
    );
    expect(causes).toEqual(['Kill of n1, began, logged', 'Partition, prolonged, logged']);
  });

  it.each([
    [['n3', 'n4', 'n5'], 'because 3 of 5 nodes were down (n3, n4 and n5)'],
    [['n2', 'n3', 'n1'], 'because 3 of 5 nodes were down (n1, n2 and n3)'],
    [['n2', 'n3', 'n4', 'n5'], 'because at least 3 of 5 nodes were down (n2, n3 and n4)'],
    [['n2', 'n1'], 'because n1 was killed'],
  ])('count the nodes that were down after the kills of %j', async (nodes, reason) => {
    const { headline } = await run(
      { nodes: 5 },
      nodes.map((kill) => ({ after: '500ms', kill })),
      4,
    );
    expect(headline.slice(-reason.length)).toBe(reason);
  });

  it.each([
    [
      [{ slowDisk: { node: 'n1', write: '4s' } }, { after: '10ms', delay: { on: 'all', by: '1ms' } }],
      'Slow disk on n1, began, likely',
    ],
    [[{ partition: { isolate: 'n1' } }, { kill: 'n5' }], 'Partition of n1, began, logged'],
  ])('leave out the fault that made no difference in %j', async (steps, cause) => {
    const { causes, incident } = await run({ nodes: 5 }, steps, 4);
    expect(causes).toEqual([cause]);
    expect(incident.title).not.toMatch(/n5|more/);
    // The row names the injected fault, so it is not listed again.
    expect(listShownCauses(incident)).toEqual([]);
  });
});

describe('the measure unavailable', () => {
  it.each([
    ['no fault', {}, [], 0, 0],
    ['a hung disk', { profile: 'nomad' }, [hang('n1')], 5_800, 6_000],
    [
      'two outages',
      {},
      [
        { pause: 'n1', for: '300ms' },
        { after: '1s', pause: 'n1', for: '300ms' },
      ],
      600,
      620,
    ],
    ['ranges without a quorum', { groups: 3 }, [{ kill: 'all' }], 5_990, 6_001],
  ])('needs no trace, and measures %s', async (_, cluster, steps, least, most) => {
    const fields = { format: 'quorum-lab/experiment', version: 1, title: 'T', measures: ['unavailable'] };
    const experiment = parseExperiment(
      'e.yaml',
      JSON.stringify({ ...fields, scenario: toScenario(cluster, steps) }),
    );
    const { unavailable } = (await runSimulatedTrial(experiment, { point: 0, number: 1 })).readings;
    expect(requiresTrace(experiment.measures)).toBe(false);
    // The outages that last until the end of the trial are lower bounds.
    const ms = least > 5_000 ? unavailable.atLeast : unavailable;
    expect(ms).toBeGreaterThanOrEqual(least);
    expect(ms).toBeLessThanOrEqual(most);
  });
});

it('does not say that there was no leader if the leader only lacked a quorum', async () => {
  const steps = [{ after: '1s', kill: 'follower' }, { kill: 'follower' }, { after: '1s', restart: 'killed' }];
  const { summary } = await diagnoseScenario({ cluster: { nodes: 3 }, steps }, 1);
  expect(summary.headline).toMatch(/^The Raft cluster had no working leader for 1\.\d+ s/);
});
