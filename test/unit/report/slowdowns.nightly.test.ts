import { describe, expect, it } from 'vitest';
import type { IncidentSummary } from '../../../src-main/api/index.ts';
import { loadWritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { judgeSlowdowns } from '../../outages/judge-slowdowns.ts';
import { diagnoseScenario, queryScenario } from '../../outages/simulate-scenario.ts';

const DELAY = { delay: { on: 'all', by: '40ms' } };
const slowDisk = (node: string) => ({ slowDisk: { node, write: '40ms' } });
const DRIFT = { clockDrift: { node: 'n1', rate: 1.001 } };
const compareAndSet = (from: number) => ({
  repeat: { times: 30, every: '50ms', steps: [{ cas: { key: 'x', from, to: 1 } }] },
});
const workload = { clients: 4, perSecond: 40 };

function compose(steps: object[], profile = 'etcd'): object {
  const names = [{ $leader: 'leader' }, { $a: 'other' }, { $b: 'other' }].map((name) => ({ let: name }));
  return {
    cluster: { nodes: 3, profile },
    workload,
    steps: [...names, ...steps, { after: '3s', end: 'run' }],
  };
}

function listEffects({ incidents }: IncidentSummary): string[] {
  return incidents.flatMap(({ faults }) =>
    faults.map(({ effect }) => ('reason' in effect ? effect.reason : effect.kind)),
  );
}

describe('the effect of a fault', () => {
  it('is the headline if a slow network made writes 970 times slower', async () => {
    const steps = [
      { after: '3s', delay: { on: 'all', by: '150ms' }, for: '10s' },
      { after: '15s', end: 'run' },
    ];
    const scenario = {
      cluster: { nodes: 5, profile: 'etcd' },
      workload: { clients: 4, perSecond: 20 },
      steps,
    };
    const { summary } = await diagnoseScenario(scenario, 1);
    expect(summary.headline).toBe('Writes were 970 times slower for 10.0 s');
    expect(summary.caveats.join()).toContain('The load was not sustained');
    expect(summary.slowdowns).toMatchObject([
      { beforeMs: expect.closeTo(2, 0), answerMs: expect.closeTo(301, 0), part: 'in-transit' },
    ]);
    expect(JSON.stringify(summary)).not.toMatch(/clients waited/i);
  });

  it('gives two slow disks one row, which begins with the second', async () => {
    const steps = [
      { after: '6s', ...slowDisk('$a') },
      { after: '3s', ...slowDisk('$b') },
    ];
    await queryScenario(compose(steps, 'tikv'), 1, async (ask) => {
      const summary = await loadSummary(ask, null);
      expect(summary.headline).toBe('Writes were 29 times slower for 3.00 s');
      expect(summary.slowdowns).toMatchObject([{ duringMs: expect.closeTo(55, 0), part: 'follower-disk' }]);
      expect(summary.outcome).toContain('while syncs on n1 and n2 were delayed by 40 ms');
      expect(listEffects(summary)).toEqual(['none', 'slower-writes']);
      expect(summary.quietFaults).toBe(
        'No measured effect on writes by itself: slow disk 40 ms on n1 (incident 1).',
      );
      expect(summary.effects).toMatchObject([{ incident: 2, included: [1], faults: ['f1', 'f2'] }]);
      expect(summary.otherFaults).toEqual([]);
      expect((await loadWritesAnswer(ask)).headline).toBe(summary.headline);
    });
  });

  it.each([
    [{ kill: 'n2' }, /after n2 was killed and syncs on n3 were delayed/],
    [{ delay: { on: 'of n2', by: '60ms' } }, /while messages .*n2.* and syncs on n3 were delayed/],
  ])('names the earlier fault %j, without which a slow follower would not matter', async (earlier, text) => {
    const lead = [{ campaign: 'n1' }, { wait: 'n1 is leader' }];
    const steps = [
      ...lead,
      { after: '3s', ...earlier },
      { after: '3s', ...slowDisk('n3') },
      { after: '3s', end: 'run' },
    ];
    const cluster = { nodes: 3, profile: 'etcd', awaitLeader: false };
    const { summary } = await diagnoseScenario({ cluster, workload, steps }, 1);
    expect(summary.outcome).toMatch(text);
    expect(summary.effects).toMatchObject([{ faults: ['f1', 'f2'] }]);
  });

  it('does not name a follower that is down if the leader itself is slow', async () => {
    const steps = [
      { after: '3s', kill: '$a' },
      { after: '3s', ...slowDisk('$leader') },
    ];
    expect((await diagnoseScenario(compose(steps), 1)).summary.effects).toMatchObject([{ faults: ['f2'] }]);
  });

  const after = '1s';
  const stalls = { cpuStall: { node: '$leader', busy: '50ms', every: '270ms' } };
  it.each<[string, object[], string[], string[]]>([
    ['a fault from the start', [{ ...DELAY, for: '2s' }], ['slower-writes'], ['typical 2 s']],
    [
      'a fault that is always active',
      [DELAY, { after, slowApply: '$a', for: '1s' }],
      ['no-baseline', expect.any(String)],
      [],
    ],
    [
      'faults that start together',
      [{ after, ...DELAY }, slowDisk('$a')],
      ['slower-writes', 'overlap'],
      ['typical 3 s'],
    ],
    [
      'faults on links that start together',
      [{ after, ...DELAY }, { loss: { on: 'to $a', share: '1%' } }],
      ['slowdown-suspect', 'slowdown-suspect'],
      ['typical 3 s'],
    ],
    [
      'a decoy that ends later',
      [{ after, ...DELAY, for: '2s' }, slowDisk('$a')],
      ['slower-writes', 'none'],
      ['typical 2 s'],
    ],
    [
      'consecutive faults',
      [
        { after, ...DELAY, for: '1s' },
        { after, delay: { on: 'all', by: '50ms' } },
      ],
      ['slower-writes', 'slower-writes'],
      ['typical 1 s', 'typical 3 s'],
    ],
    [
      'a decoy in a slow tail',
      [
        { after, ...stalls },
        { after, ...slowDisk('$a'), for: '1s' },
      ],
      ['slower-writes', 'overlap'],
      ['tail 4 s'],
    ],
    [
      'few, very slow writes',
      [{ after, delay: { on: 'all', by: '400ms' }, for: '2s' }],
      ['slower-writes'],
      ['typical 2 s'],
    ],
    [
      'a slowdown after a failover',
      [
        { after, ...slowDisk('$a') },
        { after, kill: '$leader' },
      ],
      ['slowdown-suspect', 'outage'],
      ['typical 2 s'],
    ],
    [
      'a change of load in a slowdown',
      [
        { after, ...DELAY },
        { after, workload: { clients: 2 } },
      ],
      ['slower-writes'],
      ['typical 4 s'],
    ],
    [
      'a fault that matters once a member has left',
      [
        { after, ...slowDisk('$a') },
        { after, remove: '$b' },
      ],
      ['no-baseline'],
      [],
    ],
    [
      'a short fault that recurs during a decoy',
      [
        { after, ...DRIFT },
        {
          after,
          repeat: { times: 4, every: '700ms', steps: [{ delay: { on: 'all', by: '10ms' }, for: '300ms' }] },
        },
      ],
      ['none', ...Array(4).fill('slower-writes')],
      ['typical 1 s'],
    ],
    [
      'compare-and-sets that find another value',
      [
        { workload: { clients: 0 } },
        { put: { key: 'x', value: 1 } },
        compareAndSet(1),
        DRIFT,
        compareAndSet(7),
      ],
      ['none'],
      [],
    ],
    ['a short fault', [{ after, ...slowDisk('$a'), for: '200ms' }], ['few-writes'], []],
    ['a small delay', [{ after, delay: { on: 'all', by: '2ms' } }], ['slower-writes'], ['typical 3 s']],
    ['only reads', [{ workload: { ...workload, readRatio: 1 } }, { after, ...DELAY }], ['no-writes'], []],
  ])('is judged with %s', async (_, steps, effects, slowdowns) => {
    const { summary } = await diagnoseScenario(compose(steps), 1);
    expect(listEffects(summary)).toEqual(effects);
    expect(
      summary.slowdowns.map(({ kind, durationMs }) => `${kind} ${Math.round(durationMs / 1e3)} s`),
    ).toEqual(slowdowns);
  });

  it.each([
    ['n3', DRIFT, 'n1'],
    ['n1', slowDisk('n1'), 'n3'],
  ])(
    'is unknown under the leader %s if only another zone leads without the fault',
    async (first, fault, second) => {
      const zones = { nodes: { a: ['n1', 'n2'], b: ['n3'] }, roundTrips: { a: { b: '80ms' } }, clients: 'a' };
      const steps = [
        { transfer: first, refused: 'allowed' },
        { wait: `${first} is leader` },
        { ...fault, for: '3s' },
        { after: '3s', transfer: second },
      ];
      const { summary } = await diagnoseScenario(
        { ...compose(steps), cluster: { nodes: 3, profile: 'etcd', zones } },
        1,
      );
      expect(listEffects(summary)).toEqual(['no-baseline']);
    },
  );

  it('is not placed on rare CPU stalls', async () => {
    const rare = { cpuStall: { node: '$leader', busy: '100ms', every: '5s' } };
    const { summary } = await diagnoseScenario(
      compose([
        { after, ...rare },
        { after, ...slowDisk('$leader') },
      ]),
      1,
    );
    expect(summary.slowdowns).toMatchObject([{ part: 'leader-disk' }]);
  });

  it.each([
    [1, false],
    [2, false],
    [3, true],
  ])('is never blamed on a decoy or a change of load (seed %i)', async (seed, isPlanted) => {
    expect((await judgeSlowdowns(seed, isPlanted)).errors).toEqual([]);
  });
});
