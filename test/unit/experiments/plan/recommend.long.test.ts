import { describe, expect, it } from 'vitest';
import { readPlanRequest, type PlanFlags } from '../../../../src-main/cli/experiments/plan-flags.ts';
import { modelErrors } from '../../../../src-main/experiments/calibration/model-errors.ts';
import type { PlanRequest } from '../../../../src-main/experiments/model/plan-request.ts';
import { resolveInputs } from '../../../../src-main/experiments/plan/inputs.ts';
import { studyLayout } from '../../../../src-main/experiments/plan/layout-rows.ts';
import { findAlternativeLayout } from '../../../../src-main/experiments/plan/layouts.ts';
import { listWarnings } from '../../../../src-main/experiments/plan/notes.ts';
import { recommend } from '../../../../src-main/experiments/plan/recommend.ts';
import { addDatabaseSyncs } from '../../../../src-main/experiments/plan/syncs.ts';
import { formatFlags } from '../../../../src-main/experiments/plan/timer-advice.ts';
import { getRealSystem } from '../../../../src-main/experiments/plan/timers.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { resolveClusterSetup } from '../../../../src-main/scenarios/cluster-setup.ts';
import { CASES } from '../../../calibration/cases.ts';
import { formatBuckets, REAL_SCRAPE, STALLING_SCRAPE } from './scrapes.ts';

const read = (flags: Partial<PlanFlags>) =>
  readPlanRequest({ system: 'etcd', zones: ['a=3'], trials: '1', ...flags });

function study(request: PlanRequest) {
  const inputs = resolveInputs(request);
  const other = findAlternativeLayout(request.zones, inputs.roundTrips, undefined);
  return { inputs, studies: [studyLayout(inputs, request.zones, 1), studyLayout(inputs, other, 1)] as const };
}

/** Recommends a row without simulating. Every grid point gets the same `trials`. */
function answer(request: PlanRequest, trials = [1]): string {
  const { inputs, studies } = study(request);
  const rows = studies.flatMap((layout, index) => {
    const values = new Map(layout.orders.map((order) => [order, order.numbers.map(() => trials)]));
    return layout.createRows(values).map((row) => ({ ...row, isGivenLayout: index === 0 }));
  });
  const measured = modelErrors(getRealSystem(request.system)).map(({ conditions }) => conditions);
  const { row, reason, setting } = recommend(inputs, studies, rows, measured);
  const text = [reason, setting?.instructions, ...listWarnings(inputs, request.zones)].join(' ');
  return row === null ? text : `${rows[row]?.members} with ${rows[row]?.flags}: ${text}`;
}

const choose = (flags: Partial<PlanFlags>, scrape?: string) =>
  answer({ ...read(flags), ...(scrape !== undefined && { fsync: { scrape } }) });

describe('the recommendation of a plan', () => {
  it.each<[Partial<PlanFlags>, RegExp]>([
    [{}, /^3 with .*=1000: Keep the default timers. Keep your 3 nodes.*stall longer than 900 ms/],
    [{ zones: ['a=1'] }, /^3 with .*Add 2 nodes to zone a.*Your current cluster has no failover/],
    [{ zones: ['a=2'] }, /^3 with .*Add 1 node to zone a.*Your current cluster has no failover/],
    [{ zones: ['a=4'] }, /^3 with .*Remove 1 node from zone a.*1 failed node, as before/],
    [
      { zones: ['a=3,b=1,c=1'], rtt: ['1ms'] },
      /^5 with .*Add 1 node to zone b, and remove 1 node from zone a/,
    ],
    [{ rtt: ['240ms'], timers: ['20ms/2500ms'] }, /interval=250 --election-timeout=2500:/],
    [{ rtt: ['210ms'], timers: ['20ms/3500ms'] }, /interval=250 --election-timeout=3500:/],
    [{ rtt: ['300ms'] }, /interval=250 --election-timeout=3000: This plan is outside the measured range/],
    [{ timers: ['10ms/50ms'] }, /election-timeout=1000:.*below etcd's default is never recommended/],
    [{ rtt: ['80ms'], timers: ['2ms/1000ms'] }, /interval=100 .*at least half a round trip/],
    [
      { stall: '1.5s', timers: ['100ms/1s'] },
      /election-timeout=1700: Change the election timeout from 1000 ms/,
    ],
    [{ stall: '1.5s', timers: ['100ms/1700ms'] }, /election-timeout=1700: Keep your timers/],
    [{ stall: '10s' }, /=11000:.*at least 17.0 s instead of 2.00 s.*wait for 27.0 s instead of 7.00 s/],
    [{ stall: '60s' }, /election-timeout=50000:.*No timeout that etcd accepts outlasts/],
    [{ fsync: ['11ms'] }, /FAQ asks for an fsync p99 under 10 ms/],
    [
      { fsync: ['100ms'], zones: ['a=7'] },
      /: This plan is outside.*With disks this slow.*\(this plan has 7\)/,
    ],
    [{ zones: ['a=9'] }, /: This plan is outside.*FAQ asks for at most 7 members/],
    [{ timers: ['1500ms/7500ms'] }, /=7500: Keep your timers.*Give the fsync time/],
    [{ timers: ['1500ms/7500ms'], fsync: ['2ms'] }, /=1000:.*only the heartbeat interval in the first round/],
    [{ system: 'vault', fsync: ['2ms'] }, /Restart and unseal/],
    [{ system: 'consul' }, /^3 with performance \{ raft_multiplier = 5 \}.*Give the fsync time/],
    [{ system: 'consul', fsync: ['2ms'] }, /= 1 \}: Change.*41 times the 2.00 ms of your slowest disk/],
    [{ system: 'consul', fsync: ['100ms', '2ms'] }, /= 3 \}: This plan is outside/],
    [{ system: 'nomad', timers: ['4'] }, /= 4 \}: Keep your timers/],
    [
      { system: 'nomad', rtt: ['300ms'] },
      /^3 with server \{ raft_multiplier = 2 \}.*under 10 ms between servers/,
    ],
    [{ system: 'nomad', fsync: ['300ms'] }, /= 8 \}: Change.*may elect no leader/],
    [{ system: 'nomad', fsync: ['600ms'] }, /= 10 \}: This plan is outside.*No setting has the usual margin/],
    [{ system: 'nomad', fsync: ['900ms'] }, /^This plan is outside.*No timers that Nomad accepts/],
    [
      { system: 'vault', fsync: ['2ms'], stall: '20s' },
      /^3 with storage "raft" \{ performance_multiplier = 5 \}/,
    ],
    [{ system: 'vault', rtt: ['2s'] }, /No timers that Vault accepts/],
  ])('for %j', (flags, expected) => {
    expect(choose(flags)).toMatch(expected);
  });

  it('has no caveat and no warning for an ordinary cluster', () => {
    expect(choose({ zones: ['a=2,b=2,c=1'], rtt: ['5ms'], fsync: ['8ms'] })).not.toMatch(
      /outside|asks for|stops/,
    );
  });

  it('is the setting that the calibration tried on real servers', () => {
    for (const { system, request, timers } of CASES.filter((row) => 'request' in row))
      expect(answer(request)).toContain(`${formatFlags(system, timers)}:`);
  });

  it('is withheld if one simulated cluster did not recover', () => {
    expect(answer(read({}), [1, 1, Infinity])).toContain('No timers that etcd accepts');
  });

  it('accepts one needless election per month, and otherwise blames the disk', () => {
    expect(choose({}, REAL_SCRAPE)).toMatch(
      /election-timeout=1000:.*None of the 307 fsyncs.*cannot rule out 1,300,000/,
    );
    expect(choose({ fsyncsPerSecond: '0.1' }, STALLING_SCRAPE)).toMatch(
      /election-timeout=2800:.*up to 0.96 needless/,
    );
    expect(choose({}, STALLING_SCRAPE)).toMatch(/election-timeout=3100: The disk is the problem.*up to 260/);
  });

  it('does not let a busy fast member hide a slow one', () => {
    const scrape = (fast: number, slow: number) =>
      formatBuckets([
        ['0.002', fast],
        ['0.256', slow],
        ['+Inf', 0],
      ]);
    expect(choose({ system: 'nomad' }, scrape(1e6, 0) + scrape(0, 100))).toContain('raft_multiplier = 7');
    const stalling = (fast: number, slow: number) =>
      formatBuckets([
        ['0.002', fast],
        ['4.096', slow],
        ['+Inf', 0],
      ]);
    expect(choose({}, stalling(1e9, 0) + stalling(1e6, 5))).toMatch(
      /election-timeout=5000:.*has only 1,000,005 fsyncs/,
    );
  });

  it('does not shorten the timeout if the scrape is short, or has stalls of unknown length', () => {
    expect(choose({ timers: ['1s/20s'] }, REAL_SCRAPE)).toMatch(/Keep your timers.*scrape is too short/);
    expect(choose({ timers: ['1s/20s'] }, STALLING_SCRAPE)).toMatch(
      /Keep your timers.*does not show how long/,
    );
  });
});

it.each(['etcd', 'consul', 'nomad', 'vault'])(
  'writes experiments that the real system can run in place of %s',
  (system) => {
    const request = read({ system: system, zones: ['a=3,b=1,c=1'], rtt: ['1ms'] });
    const orders = study(request).studies.flatMap((layout) => layout.orders);
    expect(new Set(orders.map(({ experiment }) => experiment.file)).size).toBe(4);
    for (const { experiment, numbers } of orders) {
      const { points } = parseExperiment(experiment.file, experiment.text, null);
      expect(points).toHaveLength(numbers.length);
      expect(() =>
        resolveClusterSetup(points[0]!.scenario, { system: getRealSystem(request.system) }),
      ).not.toThrow();
    }
  },
);

it('adds the syncs of the database to a write, as real servers show them', () => {
  expect(addDatabaseSyncs('etcd', 60, 50, 4)).toEqual([60, 140, 60, 140]);
  expect(addDatabaseSyncs('etcd', 205, 200, 2)).toEqual([500, 500]);
  expect(addDatabaseSyncs('vault', 100, 50, 1)).toEqual([200]);
  expect(addDatabaseSyncs('nomad', 200, 50, 1)).toEqual([200]);
});
