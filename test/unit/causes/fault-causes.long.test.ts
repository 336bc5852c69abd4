/** Simulates runs with known faults, and checks which of them are blamed for the lost leader. */
import { afterAll, describe, expect, it } from 'vitest';
import { faultSchema } from '../../../src-main/trace/model/faults/fault-schema.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';
import { getFaultEffect } from '../../../src-main/trace/model/faults/effects.ts';
import { listCauses, loadIncidents } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Makes n1 the leader, runs the steps, and returns the incidents. */
async function run(steps: object[], options: object = {}, info = {}) {
  const trace = await simulate(folder, {
    cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false, options },
    workload: { clients: 1, perSecond: 20 },
    steps: [
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { after: '1s', say: 'Begin' },
      ...steps,
      { after: '2s', end: 'run' },
    ],
  });
  return loadIncidents(trace, info);
}

const STALL = { busy: '600ms', every: '800ms' };

describe('the causes of a recorded run', () => {
  it.each<[string, object[], string[], object?]>([
    ['a kill', [{ kill: 'n1' }], ['restart n1 logged']],
    ['a kill at a failpoint', [{ kill: { node: 'n1', at: 'append-after-write' } }], ['restart n1 logged']],
    ['a pause', [{ pause: 'n1', for: '1s' }], ['overloaded n1 logged']],
    ['a partition', [{ partition: { isolate: 'n1' } }], ['network n1 logged']],
    ['a transfer', [{ transfer: 'n2' }], ['transfer n1 logged']],
    ['the removal of the leader', [{ remove: ['n1'] }], ['transfer n1 logged']],
    ['a forced election', [{ campaign: 'n2' }], ['disruptive-member n2 logged']],
    ['two kills', [{ kill: 'n2' }, { after: '1s', kill: 'n3' }], ['restart n3 logged', 'restart n2 logged']],
    ['a delay', [{ delay: { on: ['n1>n2', 'n1>n3'], by: '1s' } }], ['network n1 likely']],
    ['a loss', [{ loss: { on: ['n1>n2', 'n1>n3'], share: '95%' } }], ['network n1 likely']],
    ['CPU stalls', [{ cpuStall: { node: 'n1', ...STALL } }], ['overloaded n1 likely']],
    ['a frozen clock', [{ workload: { clients: 0 } }, { clockFreeze: 'n1' }], ['clock n1 likely']],
    [
      'slow disks on the followers',
      [{ slowDisk: { node: 'n2', write: '2s' } }, { slowDisk: { node: 'n3', write: '2s' } }],
      ['slow-disk n3 likely', 'slow-disk n2 likely'],
      { checkQuorum: true },
    ],
    [
      'a stalled disk that makes the leader step down',
      [{ slowDisk: { node: 'n1', write: '10s' } }],
      ['slow-disk n1 logged'],
      { diskStallTimeoutMs: 1_000, heartbeatsBypassDisk: true, overlapPersistence: false },
    ],
    [
      'a new voter that never starts',
      [{ kill: 'n3' }, { add: { node: 'n4', as: 'voter', start: false }, within: '1s', timesOut: true }],
      ['misconfiguration n4 logged', 'restart n3 logged'],
    ],
    [
      'a follower that returns with a higher term',
      [{ partition: { isolate: 'n3' }, for: '1s' }],
      ['disruptive-member n3 likely', 'network n3 likely'],
    ],
    [
      'the follower that deposed the leader, and not a kill just after that',
      [{ partition: { isolate: 'n3' }, for: '1s' }, { wait: 'n1 is follower' }, { after: '2ms', kill: 'n1' }],
      ['disruptive-member n3 likely', 'network n3 likely'],
    ],
    [
      'a follower with a fast clock',
      [{ clockDrift: { node: 'n3', rate: 20 } }],
      ['disruptive-member n3 likely', 'clock n3 likely'],
    ],
  ])('blames %s', async (_, steps, causes, options) => {
    const incidents = await run(steps, options);
    expect(listCauses(incidents.find(({ lostLeader }) => lostLeader === 'n1'))).toEqual(causes);
  });

  it('does not ask whether PreVote is on, because the options say so', async () => {
    const incidents = await run([{ partition: { isolate: 'n3' }, for: '1s' }]);
    expect(incidents.find(({ lostLeader }) => lostLeader === 'n1')?.causes[0]?.check).toContain(
      'PreVote is off',
    );
  });

  const IRRELEVANT = [
    { slowDisk: { node: 'n3', write: '20ms' } },
    { delay: { on: 'n2>n3', by: '5ms' } },
    { duplicate: { on: 'all', share: '50%' } },
  ];

  it('does not blame a fault on one follower for a killed leader, but for its own incident', async () => {
    const incidents = await run([IRRELEVANT[0]!, { after: '1s', kill: 'n1' }]);
    expect(incidents.map(listCauses)).toEqual([['slow-disk n3 logged'], ['restart n1 logged']]);
  });

  it('attributes the wait during a harmless fault to an overlapping outage', async () => {
    const [disk, pause] = await run([IRRELEVANT[0]!, { after: '1s', pause: 'n1' }]);
    expect(disk?.effect).toMatch(/An outage, which is a separate incident, accounts for \d+ ms of that wait/);
    expect(pause?.effect).not.toContain('separate incident');
  });

  it.each([
    ['3s', ['The same fault was also active on n2 and n3.']],
    ['20ms', []],
  ])('names the disks that are as slow as the leader’s 3s, if the others take %s', async (write, texts) => {
    const incidents = await run(
      ['n1', 'n2', 'n3'].map((node) => ({ slowDisk: { node, write: node === 'n1' ? '3s' : write } })),
      { heartbeatsBypassDisk: true, overlapPersistence: false },
    );
    const stall = incidents.find(({ outage }) => outage !== null);
    expect(listCauses(stall)).toEqual(['slow-disk n1 likely']);
    expect(stall?.causes[0]?.evidence.slice(1).map(({ text }) => text)).toEqual(texts);
  });

  it('says unknown for an election that no fault explains, whatever else is active', async () => {
    const timers = { options: { electionTimeoutMs: { min: 150, max: 152 }, heartbeatMs: 149.9 } };
    const incidents = await run([
      ...IRRELEVANT,
      { workload: { clients: 0 } },
      timers,
      { after: '2s', say: 'End' },
    ]);
    const losses = incidents.filter(({ lostLeader }) => lostLeader === 'n1');
    expect(listCauses(losses[0])).toEqual(['unknown']);
  });

  it('has a kind for every type of fault, and none for an unknown fault of a nemesis', () => {
    const kindOf = (type: string): string => getFaultEffect({ type }).cause;
    const types = faultSchema.options.flatMap(({ shape }) => [...shape.type.values]);
    expect(types.filter((type) => kindOf(type) === 'unknown')).toEqual([]);
    expect(['kill-db', 'partition-halves', 'bump-clock', 'reset-clock', 'constructor'].map(kindOf)).toEqual([
      'restart',
      'network',
      'clock',
      'unknown',
      'unknown',
    ]);
  });
});

it('blames slow disks if the syncs of a vote do not fit in the election timeout', async () => {
  const steps = [
    { slowDisk: { node: 'all', write: '30ms' } },
    { after: '1s', kill: 'n1' },
    { after: '3s', say: 'End' },
  ];
  const listKinds = async (syncsPerVote: number) =>
    (await run(steps, { syncsPerVote }))
      .find(({ lostLeader }) => lostLeader === 'n1')
      ?.causes.map(({ kind }) => kind);
  expect(await listKinds(6)).toContain('slow-disk');
  expect(await listKinds(1)).toEqual(['restart']);
});

it('adds up the times for which a cause prevented an election, without an unrelated brief obstacle', async () => {
  const incidents = await run([
    { kill: 'n1' },
    { after: '100ms', kill: 'n2' },
    { after: '600ms', restart: 'n2' },
    { delay: { on: ['n2>n3', 'n3>n2'], by: '1s' }, for: '5ms' },
    { after: '6ms', kill: 'n2', for: '600ms' },
  ]);
  const cause = incidents
    .find(({ lostLeader }) => lostLeader === 'n1')
    ?.causes.find(({ node }) => node === 'n2');
  expect(cause?.preventedElectionNs / 1e6).toBeCloseTo(1_200, 0);
});

describe('a leader that was lost around a sleep of the machine', () => {
  const delay = { delay: { on: ['n1>n2', 'n1>n3'], by: '1s' } };
  const system = { id: 'consul', name: 'Consul', version: '1.7.3' };

  it.each([
    ['has an unknown cause in another system', delay, system, 1.2e9, 'unknown'],
    ['keeps a certain cause', { kill: 'n1' }, system, 1.2e9, 'restart n1 logged'],
    ['keeps its cause if the sleep was at another time', delay, system, 0.1e9, 'network n1 likely'],
    ['keeps its cause on nodes whose clocks stop', delay, undefined, 1.2e9, 'network n1 likely'],
  ])('%s', async (_, step, ranOn, atNs, cause) => {
    const incidents = await run([step], {}, { system: ranOn, sleeps: [{ atNs, forNs: 60e9 }] });
    expect(listCauses(incidents.find(({ lostLeader }) => lostLeader === 'n1'))).toEqual([cause]);
  });
});
