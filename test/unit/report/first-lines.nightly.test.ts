/** Runs ordinary scenarios with known answers, and checks what `run`, `diagnose` and experiments say first. */
import { writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { compareSlowPair } from '../../outages/compare-slow-pairs.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { readElections } from '../../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
let count = 0;

/** Runs a built-in scenario, or one with the given fields. The texts have no line breaks. */
async function run(scenario: string | object, seed = 1, ...flags: string[]) {
  const [file, trace] = ['yaml', 'qlab'].map((ending) => folder.file(`${++count}.${ending}`));
  if (typeof scenario === 'object') writeFileSync(file, formatScenario(scenario));
  const name = typeof scenario === 'string' ? scenario : file;
  const { stdout, stderr } = await callCli(
    'run',
    name,
    '--engine=simulation',
    `--seed=${seed}`,
    '--trace',
    trace,
    ...flags,
  );
  const diagnosis = JSON.parse((await callCli('diagnose', trace, '--json')).stdout);
  const screen = (await callCli('diagnose', trace)).stdout;
  return { ...diagnosis, printed: stdout.replaceAll(/\s+/g, ' '), screen, stderr, trace };
}

async function measure(scenario: object, measures: string[]) {
  const fields = { format: 'quorum-lab/experiment', version: 1, title: 'T', scenario, measures };
  const experiment = parseExperiment('e.yaml', JSON.stringify(fields));
  return (await runSimulatedTrial(experiment, { point: 0, number: 1 })).readings;
}

const workload = { clients: 4, perSecond: 40 };

describe('a simulated run with the profile of etcd', () => {
  const slowFollower = [{ after: '1s', slowDisk: { node: 'follower', write: '200ms' }, for: '2s' }];

  it.each([
    ['a slow follower', 'etcd', {}, slowFollower, 'always call the leader'],
    ['clients that call the leader', 'etcd', { sendTo: 'leader' }, slowFollower, undefined],
    ['another profile', 'raft-paper', {}, slowFollower, undefined],
  ])('with %s names a limit only if it applies', async (_, profile, route, steps, limit) => {
    const { caveats, printed } = await run({
      cluster: { nodes: 3, profile },
      workload: { ...workload, ...route },
      steps,
    });
    for (const text of [caveats.join(' '), printed])
      expect(/always call the leader/.exec(text)?.[0]).toBe(limit);
  });

  it.each([
    [{}, {}, true],
    [{ protocol: 'paxos' }, {}, false],
    [{}, { snapshot: 'all' }, false],
  ])('with %j and %j suggests a real etcd only if that can run it', async (cluster, step, isSuggested) => {
    const steps = [...slowFollower, { after: '2s', ...step, ...(!('snapshot' in step) && { end: 'run' }) }];
    const { printed, stderr } = await run({
      cluster: { nodes: 3, profile: 'etcd', ...cluster },
      workload,
      steps,
    });
    expect(printed).toContain('always call the leader');
    expect(`${printed}${stderr}`.includes('--system etcd')).toBe(isSuggested);
  });

  it.each([
    {},
    {
      zones: {
        nodes: { a: 1, b: 1, c: 1 },
        roundTrips: { a: { b: '100ms', c: '100ms' }, b: { c: '100ms' } },
        clients: 'a',
      },
    },
  ])('reports the stop of its leader and the transfer as one incident: %j', async (zones) => {
    const steps = [
      { after: '1s', stop: 'leader' },
      { after: '2s', end: 'run' },
    ];
    const { printed, incidents } = await run({
      cluster: { nodes: 3, profile: 'etcd', ...zones },
      workload,
      steps,
    });
    expect(printed).toContain('had a graceful shutdown. The checks found no violation.');
    expect(incidents).toHaveLength(1);
    expect(JSON.stringify(incidents)).toMatch(/n\d transferred leadership to n\d and was stopped\./);
  });
});

it.each([
  [{}, { loss: { on: 'all', share: '10%' } }, 'packet loss into delay'],
  [{}, { loss: { on: 'to follower', share: '100%' } }, undefined],
])('names the limit of a run with %j and %j only if it applies', async (cluster, fault, limit) => {
  const { printed } = await run({ cluster: { nodes: 3, ...cluster }, workload, steps: [fault] });
  expect(/packet loss into delay/.exec(printed)?.[0]).toBe(limit);
});

const end = (after: string) => ({ after, end: 'run' });
const etcd = { nodes: 3, profile: 'etcd' };
const listEffects = ({ incidents }) =>
  incidents.flatMap(({ faults }) => faults.map(({ effect }) => effect.kind));

describe('the worst harm', () => {
  it('is the number of lost writes, with all nodes that lost power', async () => {
    const { headline, outcome, lostWrites, printed, stderr } = await run('power-loss-lying-disk', 3);
    expect([headline, lostWrites]).toEqual([
      '300 acknowledged writes were lost when all three nodes lost power',
      300,
    ]);
    expect(outcome).toBe('Their disks ignored syncs, and the cluster continued without the lost writes.');
    expect(printed).toContain(`${headline}. ${outcome}`);
    expect(stderr).not.toContain('did not take effect');
  });

  it.each([
    ['bugs/ack-before-durable', '1 acknowledged write was lost', 1],
    ['bugs/stale-read', 'A client read an outdated value (rule “Lease and ReadIndex”)', null],
    ['bugs/retry-applies-twice', expect.stringMatching(/^A client’s write was applied twice/), null],
    ['bugs/ballot-reused', expect.stringMatching(/^One ballot proposed two values/), null],
  ])('of %s is in the words of a client, and blames no fault', async (name, headline, lostWrites) => {
    expect(await run(name)).toMatchObject({ headline, lostWrites });
  });

  it('says that a power loss of idle nodes did not take effect', async () => {
    const steps = [{ after: '1s', lyingDisk: 'all' }, { after: '1s', powerLoss: 'all' }, end('1s')];
    expect((await run({ cluster: { nodes: 3 }, steps })).outcome).toContain('did not take effect');
  });
});

describe('a failover', () => {
  const neverCommits = {
    cluster: { nodes: 5 },
    workload,
    steps: [{ after: '1s', delay: { on: 'all', by: '100ms' } }, { after: '1s', kill: 'leader' }, end('8s')],
  };

  it('lasts until the end if no new leader commits, in a run and in a trial', async () => {
    const { headline, outcome, recovered } = await run(neverCommits);
    expect(headline).toMatch(
      /^The Raft cluster had no working leader for at least 8\.00 s, because n5 was killed/,
    );
    expect([recovered, outcome]).toEqual([
      'no',
      expect.stringContaining('seven leaders were elected but could not commit'),
    ]);
    expect(await measure(neverCommits, ['leaderless'])).toEqual({
      leaderless: { atLeast: expect.closeTo(8_000, 0) },
    });
  });

  it.each([
    [
      'a lost quorum',
      { cluster: { nodes: 3 }, workload },
      [{ after: '1s', kill: 'leader', for: '2s' }, { kill: 'follower', for: '2s' }, end('4s')],
      /election There was no quorum for 1\.7\d s/,
    ],
    [
      'heartbeats',
      { cluster: { nodes: 3 }, workload },
      [
        { let: { $old: 'leader' } },
        { after: '1s', loss: { on: 'to $old', share: '100%' } },
        { after: '3s', kill: '$old' },
        end('2s'),
      ],
      /kept resetting the election timers for 2\.9\d s.* The outage ended only after n\d was killed/,
    ],
    [
      'split votes',
      { cluster: { nodes: 5, options: { electionTimeoutMs: { min: 150, max: 155 } } } },
      [{ after: '1s', delay: { on: 'all', by: '3ms' } }, { after: '1s', kill: 'leader' }, end('2s')],
      /and split votes then prolonged the outage.* election Four failed rounds added 608 ms/,
    ],
  ])('names %s as its cause', async (_, fields, steps, text) => {
    expect((await run({ ...fields, steps }, 2)).printed).toMatch(text);
  });

  it('is not counted as two because of an earlier transfer, and repeats no injected fault', async () => {
    const steps = [{ transfer: 'follower' }, { after: '2s', kill: 'leader' }, end('2s')];
    const { headline, screen } = await run({ cluster: { nodes: 3 }, workload, steps });
    expect(headline).toMatch(/no working leader for \d+ ms, because n\d was killed$/);
    expect(screen).not.toMatch(/logged|The fault/);
  });

  it('is no recovery if its leader is elected during the shutdown, and commits nothing', async () => {
    const steps = [
      { at: '500ms', remove: 'n2' },
      { at: '3010ms', rate: { on: 'to n3', bytesPerSecond: 100 }, for: '4882ms' },
      { at: '5001ms', corrupt: { on: 'to n1', share: '99%' } },
      { at: '22s', end: 'run' },
    ];
    const scenario = {
      cluster: { nodes: 3, profile: 'raft-paper' },
      workload: { clients: 16, perSecond: 40, valueBytes: 8 },
      steps,
    };
    const { recovered, trace } = await run({ ...scenario, patience: '250ms' }, 913_094);
    const { lastStepNs } = withTrace(trace, (opened) => opened.query('info', {}));
    const database = openDatabase(trace, { readonly: true });
    const [, successor] = readElections(database, 9);
    database.close();
    expect(successor.firstCommitNs).toBeNull();
    expect(successor.electedNs).toBeGreaterThan(lastStepNs);
    expect(recovered).toBe('no');
  });

  it('does not exist if a partition is healed at once', async () => {
    const steps = [{ after: '1s', partition: { isolate: 'leader' } }, { heal: 'all' }, end('1s')];
    const { printed } = await run({ cluster: etcd, steps }, 1, '--details');
    expect(printed).toContain('never lost its leader');
    expect(printed).not.toContain('could not commit');
  });
});

describe('slow commits', () => {
  it.each(['leader', 'followers', 'all'])('on the disks of %s are no outage in a trial', async (node) => {
    const steps = [{ after: '3s', slowDisk: { node, write: '300ms' }, for: '5s' }, end('6s')];
    const scenario = { cluster: etcd, workload: { clients: 4, perSecond: 10 }, steps };
    expect(await measure(scenario, ['unavailable'])).toMatchObject({ unavailable: 0 });
  });

  it.each([
    ['200ms', /^Writes were 1,200 times slower for 5\.00 s$/],
    ['400ms', /^Writes were [\d,]+ times slower for 5\.00 s$/],
    ['60s', /^The Raft cluster (could not commit|had no working leader)/],
  ])('of a leader whose syncs take %s have the right headline', async (write, headline) => {
    const cluster = write === '400ms' ? etcd : { nodes: 3 };
    const steps = [{ after: '1s', slowDisk: { node: 'leader', write }, for: '5s' }, end('7s')];
    expect((await run({ cluster, workload, steps })).headline).toMatch(headline);
  });

  it('give both medians of a small change', async () => {
    const steps = [{ after: '2s', slowDisk: { node: 'all', write: '2ms' }, for: '3s' }, end('5s')];
    expect((await run({ cluster: etcd, workload, steps })).outcome).toMatch(
      /^A typical write took 3\.88 ms instead of 1\.89 ms/,
    );
  });

  it('blame both a delay and slow disks', async () => {
    const steps = [
      { after: '2s', delay: { on: 'all', by: '20ms' }, for: '3s' },
      { slowDisk: { node: 'all', write: '30ms' }, for: '3s' },
      end('5s'),
    ];
    const result = await run({ cluster: etcd, workload: { ...workload, clients: 8 }, steps });
    expect(result.outcome).toMatch(/extra 7\d\.\d ms waiting for disks and [34]\d\.\d ms in transit/);
    expect(listEffects(result)).toEqual(Array(4).fill('slower-writes'));
  });

  it('name the slow follower that a kill put on the path to the quorum', async () => {
    const steps = [
      { transfer: 'n1' },
      { after: '2s', slowDisk: { node: 'n3', write: '100ms' } },
      { after: '2s', kill: 'n2', for: '3s' },
      end('6s'),
    ];
    expect((await run({ cluster: etcd, workload, steps })).outcome).toContain(
      'after syncs on n3 were delayed by 100 ms and n2 was killed',
    );
  });
});

describe('the calls of a scenario', () => {
  const put = (value: number) => ({ put: { key: 'x', value } });

  it('have their results, and the idle time between them is no wait', async () => {
    const steps = [
      put(1),
      { kill: 'followers' },
      put(2),
      { after: '1s', restart: 'killed' },
      { after: '60s', get: { key: 'x' } },
    ];
    const { outcome, printed } = await run({ cluster: { nodes: 3 }, steps });
    expect(outcome).toMatch(/^The Raft cluster had no working leader for 3\.\d+ s/);
    expect(printed).toMatch(
      /put x = "1": succeeded in .* put x = "2": outcome unknown after .* get x: returned "2"/,
    );
  });

  it('do not blame a finished transfer for hung disks', async () => {
    const steps = [
      { transfer: 'n1' },
      put(1),
      { slowDisk: { node: 'all', write: '60s' } },
      put(2),
      end('1s'),
    ];
    expect((await run({ cluster: { nodes: 3 }, steps })).headline).toMatch(
      /because of slow disks on n1, n2 and n3$/,
    );
  });
});

it.each([
  [742_064, 'a few clients time out in one run only by chance'],
  [245, 'a write queues behind several batches of retries'],
])('one more slow disk or link is not milder (seed %i), although %s', async (seed) => {
  expect((await compareSlowPair(seed)).errors).toEqual([]);
});
