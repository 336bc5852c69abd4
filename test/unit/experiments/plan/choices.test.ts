import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { resolveInputs } from '../../../../src-main/experiments/plan/inputs.ts';
import { listWarnings } from '../../../../src-main/experiments/plan/notes.ts';
import { readPlanRequest, type PlanFlags } from '../../../../src-main/cli/experiments/plan-flags.ts';
import { computeModelError } from '../../../../src-main/experiments/calibration/model-errors.ts';
import type { PlanTimers } from '../../../../src-main/experiments/model/plan-request.ts';
import { findAlternativeLayout, listFatalZones } from '../../../../src-main/experiments/plan/layouts.ts';
import { describeModelError } from '../../../../src-main/experiments/plan/notes.ts';
import { checkTimers, listTimerSettings } from '../../../../src-main/experiments/plan/timers.ts';
import { formatLayout } from '../../../../src-main/explain/plan/describe-plan.ts';
import { REAL_SCRAPE } from './scrapes.ts';

const read = (flags: Partial<PlanFlags>) =>
  readPlanRequest({ system: 'etcd', zones: ['a=2,b=1'], trials: '1', ...flags });

describe('the flags of a plan', () => {
  it('reads zone names with hyphens, and a time for all other pairs', () => {
    expect(read({ zones: ['us-1=1, us-2=1,eu=1'], rtt: ['us-2-us-1=2ms', '0.08s'] }).roundTrips).toEqual([
      { between: ['us-2', 'us-1'], ms: 2 },
      { between: ['us-1', 'eu'], ms: 80 },
      { between: ['us-2', 'eu'], ms: 80 },
    ]);
  });

  it('merges repeated zones, and repeated times and scrapes of the disks', () => {
    expect(formatLayout(read({ zones: ['a=2', 'b=1'] }).zones)).toBe('a=2, b=1');
    expect(read({ fsync: ['500µs', '100us'] }).fsync).toEqual({ ms: 0.5 });
    const file = path.join(import.meta.dirname, 'etcd-3.4-metrics.txt');
    expect(read({ fsync: [file, '9ms', file] }).fsync).toEqual({
      ms: 9,
      scrape: `${REAL_SCRAPE}\n${REAL_SCRAPE}`,
    });
  });

  it.each<[Partial<PlanFlags>, string]>([
    [{ system: 'zookeeper' }, '--system must be one of etcd, consul, nomad, vault'],
    [{ zones: ['a'] }, '--zones: "a" is not a zone and its number of nodes'],
    [{ zones: ['a=1,a=2'] }, '--zones: the zone "a" is listed twice'],
    [{ zones: ['a=0'] }, '--zones: a cluster must have 1 to 9 nodes, but the zones have 0'],
    [{ zones: ['a=5,b=5'] }, 'the zones have 10'],
    [{ rtt: ['a-c=1ms'] }, '--rtt: "a-c" is not two zones joined by a hyphen. The zones are a, b.'],
    [{ rtt: ['a-b=40'] }, '--rtt: "40" is not a duration'],
    [{ rtt: ['a-b=1ms,b-a=2ms'] }, 'two different round-trip times between a and b'],
    [{ rtt: ['6s'] }, '--rtt: a round-trip time must be from 0 to 5000 ms'],
    [{ clientsIn: 'c' }, '--clients-in: unknown zone "c"'],
    [{ fsync: ['missing.txt'] }, 'neither a duration such as 2ms nor an existing file'],
    [{ fsync: ['0ms'] }, '--fsync: the fsync time must be greater than 0'],
    [{ fsyncsPerSecond: 'many' }, '--fsyncs-per-second: the fsyncs per second must be greater than 0'],
    [{ fsyncsPerSecond: '1,000' }, '--fsyncs-per-second: "1,000" has a comma'],
    [{ zones: ['köln=3'] }, '"köln" must start with a letter from a to z'],
    [{ timers: ['3'] }, '--timers: etcd takes a heartbeat interval and an election timeout'],
    [{ timers: ['0.5ms/5ms'] }, 'whole milliseconds'],
    [{ system: 'vault', timers: ['1s/5s'] }, '--timers: Vault scales all its timers with one multiplier'],
    [{ system: 'nomad', timers: ['11'] }, 'the multiplier must be an integer from 1 to 10'],
  ])('rejects %j', (flags, message) => {
    expect(() => read(flags)).toThrow(message);
  });
});

describe('the layouts of a plan', () => {
  it.each([
    ['a=1', 'a=3', ['a']],
    ['a=1,b=1', 'a=2, b=1', ['a', 'b']],
    ['a=2,b=1', 'a=3, b=2', ['a']],
    ['a=2,b=2', 'a=2, b=1', ['a', 'b']],
    ['a=1,b=1,c=2', 'a=1, b=1, c=1', ['c']],
    ['a=2,b=2,c=1', 'a=1, b=1, c=1', []],
    ['a=3,b=1,c=1', 'a=2, b=2, c=1', ['a']],
    ['a=5,b=1,c=1', 'a=3, b=2, c=2', ['a']],
    ['a=3,b=3,c=2', 'a=3, b=2, c=2', []],
    ['a=3,b=3,c=1', 'a=2, b=2, c=1', []],
  ])('compares %s with %s, and cannot lose %j', (zones, nearest, fatal) => {
    const layout = read({ zones: [zones] }).zones;
    expect(formatLayout(findAlternativeLayout(layout, [], undefined))).toBe(nearest);
    expect(listFatalZones(layout)).toEqual(fatal);
  });

  it('drops the most distant zone first', () => {
    const { zones, roundTrips } = read({ zones: ['a=1,b=1,c=1,d=1'], rtt: ['90ms,b-c=1ms,b-d=1ms,c-d=1ms'] });
    expect(formatLayout(findAlternativeLayout(zones, roundTrips, undefined))).toBe('b=1, c=1, d=1');
  });
});

describe('the timers of a plan', () => {
  it.each([
    [{ heartbeatMs: 100, electionMs: 1000 }, 100, 2, true, undefined],
    [{ heartbeatMs: 100, electionMs: 1000 }, 101, 2, true, 'at least 10 round trips'],
    [{ heartbeatMs: 100, electionMs: 1000 }, 1, 600, false, 'does not fit in the election timeout'],
    [{ heartbeatMs: 1500, electionMs: 7500 }, 1, 2, true, undefined],
    [{ heartbeatMs: 1500, electionMs: 7499 }, 1, 2, false, 'at least 5 times the heartbeat interval'],
    [{ heartbeatMs: 100, electionMs: 50_001 }, 1, 2, false, 'at most 50000 ms'],
    [{ multiplier: 1 }, 150, 2, true, undefined],
    [{ multiplier: 1 }, 151, 2, true, 'lease of 500 ms can expire if'],
    [{ multiplier: 1 }, 300, 2, false, 'can expire between two heartbeats'],
    [{ multiplier: 2 }, 300, 2, true, undefined],
  ])(
    'checks %j with a round trip of %d ms and an fsync of %d ms',
    (timers, roundTripMs, fsyncMs, canRun, problem) => {
      expect(checkTimers(timers, { roundTripMs, fsyncMs, electionSyncs: 2 })).toEqual({
        canRun,
        problems: problem === undefined ? [] : [expect.stringContaining(problem)],
      });
    },
  );

  it('lists the default, those that suit the network, and the one that was found', () => {
    const list = (flags: Partial<PlanFlags>, roundTripMs: number, found?: PlanTimers): number[] =>
      listTimerSettings(read(flags), { roundTripMs, fsyncMs: 2, electionSyncs: 2 }, found).map((timers) =>
        'multiplier' in timers ? timers.multiplier : timers.electionMs,
      );
    expect(list({ timers: ['100ms/1s'] }, 1)).toEqual([1000, 2500, 5000, 10_000]);
    expect(list({}, 400)).toEqual([1000, 5000, 10_000, 20_000]);
    expect(list({}, 1, { heartbeatMs: 100, electionMs: 31_000 })).toEqual([1000, 2500, 5000, 31_000]);
    expect(list({ system: 'consul' }, 400)).toEqual([3, 5, 7, 10]);
  });
});

describe('the error of the model', () => {
  const conditions = { members: 3, roundTripMs: 2, fsyncMs: 0 };

  it("is Nomad's for Vault, and names what was not compared", () => {
    const error = computeModelError({
      id: 'x',
      system: 'nomad',
      version: '1.0',
      quantity: 'election',
      setting: '3 members',
      conditions,
      realValues: [2000],
      simulated: 1850,
      simulatedTrials: 100,
    });
    const { measuredOn, summary, comparisons } = describeModelError('vault', [error]);
    expect(measuredOn).toBe('nomad');
    expect(summary).toContain('Vault was not measured. This is the error for Nomad');
    expect(summary).toContain(
      'Against real Nomad 1.0, the election time was off by at most 8% (1 comparison).',
    );
    expect(summary).toContain('Not compared with real Nomad: the failover time, the write latency');
    expect(comparisons).toEqual([
      expect.stringContaining('1,850 ms in the simulation, and 2,000 ms in 1 real trial'),
    ]);
  });

  it('gives the error of a write in milliseconds, because it does not grow with the latency', () => {
    const write = {
      quantity: 'write',
      setting: '',
      conditions,
      version: '3',
      real: 110,
      simulated: 101,
      error: -8.2,
      realTrials: 30,
    };
    expect(describeModelError('etcd', [write as never]).summary).toContain(
      'write latency was off by at most 9 ms',
    );
  });
});

it.each([
  [{ system: 'etcd' }, true],
  [{ system: 'etcd', timers: [{ heartbeatMs: 500, electionMs: 5_000 }] }, false],
  [{ system: 'consul' }, false],
] as const)('names the timers of k3s and RKE2 only if it assumes those of etcd: %j', (request, isNamed) => {
  const zones = [{ name: 'a', members: 3 }];
  const warnings = listWarnings(resolveInputs({ ...request, zones, roundTrips: [] }), zones);
  expect(warnings.join().includes('--timers 500ms/5s')).toBe(isNamed);
});

it.each([
  [{ system: 'consul', fsync: { ms: 10 } }, true],
  [{ system: 'consul' }, false],
  [{ system: 'etcd', fsync: { ms: 10 } }, false],
] as const)('names the log store of an upgraded Consul only for a given disk: %j', (request, isNamed) => {
  const zones = [{ name: 'a', members: 3 }];
  const warnings = listWarnings(resolveInputs({ ...request, zones, roundTrips: [] }), zones);
  expect(warnings.join().includes('keeps BoltDB')).toBe(isNamed);
});
