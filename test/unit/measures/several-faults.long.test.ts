/** Simulates scenarios with several faults, or without a recovery, and checks what a trial measures. */
import { describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';

async function measure(measures, steps, fields = {}, seed = 1) {
  const scenario = { cluster: { nodes: 3 }, workload: { perSecond: 20 }, steps, ...fields };
  const head = { format: 'quorum-lab/experiment', version: 1, title: 'Faults', checkRules: false };
  const experiment = parseExperiment('a.yaml', JSON.stringify({ ...head, seed, scenario, measures }));
  return (await runSimulatedTrial(experiment, { point: 0, number: 1 })).readings;
}

const end = (after) => ({ after, end: 'run' });
const between = (least, most) => expect.toSatisfy((ms) => least <= ms && ms <= most);
const IDLE = { workload: { clients: 0 } };

describe('an outage that another fault follows', () => {
  const first = { after: '300ms', kill: 'followers', for: '2s' };
  const second = [{ kill: 'leader' }, end('1s')];
  const MEASURES = ['downtime', 'writeLatencyP99', 'unavailable'];

  it('stays in the longest wait, the latency and the time in outages', async () => {
    expect(await measure(MEASURES, [first, { wait: '3s' }, ...second])).toMatchObject({
      downtime: between(1_950, 2_400),
      writeLatencyP99: between(1_950, 2_400),
      unavailable: between(2_100, 2_800),
    });
  });

  it('is left out by "measure: start"', async () => {
    expect(await measure(MEASURES, [first, { after: '3s', measure: 'start' }, ...second])).toMatchObject({
      downtime: between(100, 500),
      unavailable: between(100, 500),
      measuredMs: expect.closeTo(1_000),
    });
  });
});

it('measures the failover before "measure: stop"', async () => {
  const steps = [{ kill: 'leader' }, { after: '1s', measure: 'stop' }, { kill: 'leader' }, end('1s')];
  expect(await measure(['leaderless', 'unavailable'], steps, IDLE)).toMatchObject({
    leaderless: between(100, 500),
    unavailable: between(100, 500),
  });
});

it('gives only lower bounds for a cluster that never recovers', async () => {
  const measures = ['unavailable', 'downtime', 'writeLatency', 'election', 'campaign', 'termsWithoutLeader'];
  const values = await measure(
    [...measures, 'detection'],
    [{ kill: 'follower' }, { kill: 'leader' }, end('2s')],
  );
  expect(measures.filter((id) => values[id].atLeast > 0)).toEqual(measures);
  expect(values.detection).toEqual(between(50, 300));
});

it('does not let the final pause outweigh a timed fault', async () => {
  const slow = { after: '300ms', slowDisk: { node: 'all', write: '20ms' } };
  for (const steps of [[{ ...slow, for: '1s' }], [slow], [slow, { wait: '1s' }]])
    expect((await measure(['writeLatency'], steps)).writeLatency).toBeGreaterThan(20);
});

it('runs a timed fault of size zero for as long as the fault', async () => {
  const steps = [{ loss: { on: 'all', share: '0%' }, for: '3s' }];
  expect(await measure(['throughput'], steps)).toMatchObject({
    throughput: between(19, 21),
    measuredMs: expect.closeTo(3_000),
  });
});

it('counts a transfer only once the clients have started', async () => {
  const [transfer, load] = [{ transfer: 'follower' }, { workload: { perSecond: 20 } }];
  const measures = ['unavailable', 'leaderChanges'];
  expect(await measure(measures, [transfer, load, end('1s')], IDLE)).toMatchObject({
    unavailable: 0,
    leaderChanges: 0,
  });
  for (const steps of [[load, { after: '200ms', ...transfer }], [transfer]])
    expect(await measure(measures, [...steps, end('1s')], IDLE)).toMatchObject({
      unavailable: between(1, 50),
      leaderChanges: 1,
    });
});

it('counts an outage of basic Paxos that begins before the first value is chosen', async () => {
  const steps = [{ kill: 'n2' }, { kill: 'n3' }, { after: '1s', restart: 'all' }, end('1s')];
  const cluster = { nodes: 3, protocol: 'basic-paxos' };
  expect((await measure(['unavailable'], steps, { cluster })).unavailable).toEqual(between(990, 1_300));
});

describe('a new leader that cannot commit', () => {
  const MEASURES = ['election', 'firstCommit', 'leaderless'];
  const steps = [{ loss: { on: 'all', share: '100%', messages: 'AppendEntries' } }, { kill: 'leader' }];

  it('ends the election, however long the trial runs', async () => {
    const [short, long] = [
      await measure(MEASURES, [...steps, end('1s')]),
      await measure(MEASURES, [...steps, end('2s')]),
    ];
    expect(long.election).toBe(short.election);
    expect(long.election + long.firstCommit.atLeast).toBeCloseTo(long.leaderless.atLeast);
  });

  it('starts another failover if a fault removes it', async () => {
    const removal = [{ wait: 'leader elected' }, { kill: 'leader' }, end('1s')];
    expect((await measure(MEASURES, [...steps, ...removal])).election).toEqual({
      atLeast: expect.closeTo(1_000),
    });
  });
});

it.each([
  [[{ measure: 'stop' }, { measure: 'start' }]],
  [[{ measure: 'start' }, { measure: 'start' }]],
  [[{ repeat: { times: 2, steps: [{ measure: 'start' }] } }]],
])('rejects the steps %j', (steps) => {
  expect(() => parseScenario('a.yaml', formatScenario({ cluster: { nodes: 3 }, steps }))).toThrow(
    'a run measures one time range',
  );
});
