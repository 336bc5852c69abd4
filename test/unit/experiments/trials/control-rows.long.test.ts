import { expect, it } from 'vitest';
import { explainAbsentValue } from '../../../../src-main/experiments/measures/explain-absent-value.ts';
import { MEASURES_BY_ID } from '../../../../src-main/experiments/measures/measures.ts';
import { parseExperiment, type Experiment } from '../../../../src-main/experiments/trials/experiment.ts';
import type { OverriddenFields } from '../../../../src-main/experiments/trials/experiment-fields.ts';
import { hashExperimentInputs } from '../../../../src-main/experiments/trials/fingerprint.ts';
import { readScenarioNames } from '../../../../src-main/experiments/trials/scenario-texts.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';

const END = { after: '600ms', end: 'run' };
const FAILOVER = { cluster: { nodes: 3 }, steps: [{ kill: 'leader' }, END] };

function parse(fields: object, overridden?: OverriddenFields): Experiment {
  const text = JSON.stringify({ format: 'quorum-lab/experiment', version: 1, title: 'Control', ...fields });
  return parseExperiment('control.yaml', text, null, overridden);
}

function runRows(experiment: Experiment): Promise<TrialResult[]> {
  return Promise.all(experiment.chosen.map((point) => runSimulatedTrial(experiment, { point, number: 1 })));
}

function createEventGrid(events: object, measures: string[]): object {
  const scenario = {
    cluster: { nodes: 3 },
    workload: { perSecond: 50 },
    steps: [{ wait: '100ms' }, '<event>', END],
  };
  return { scenario, grid: { event: events }, measures };
}

it.each([{ wait: '0ms' }, { isolate: '0 followers' }, { repeat: { times: 0, steps: [{ kill: 'leader' }] } }])(
  'accepts the row %j only beside a row that gives the measure',
  async (nothing) => {
    const experiment = parse(createEventGrid({ nothing, killed: { kill: 'leader' } }, ['leaderless']));
    const [control, killed] = await runRows(experiment);
    expect(control).toMatchObject({ failure: null, readings: { leaderless: null } });
    expect(killed?.readings['leaderless']).toBeGreaterThan(100);
    expect(() => parse(createEventGrid({ nothing }, ['leaderless']))).toThrow(
      'cannot produce the measure leaderless',
    );
  },
);

it('has a value or a reason for every measure in an idle row', async () => {
  const measures = [...MEASURES_BY_ID.keys()];
  const scenario = { cluster: { nodes: 3 }, steps: [END] };
  const [row] = await runRows(parse({ scenario, measures }, { omittedMeasures: measures }));
  const { readings = {} } = row ?? {};
  expect(measures.filter((id) => (readings[id] ?? explainAbsentValue(id, readings)) === undefined)).toEqual(
    [],
  );
});

it('gives no value to a row whose number of groups does not fit the measure', async () => {
  const grid = { cluster: { one: { nodes: 3 }, many: { nodes: 3, groups: 2 } } };
  const scenario = { cluster: '<cluster>', steps: [{ kill: 'leader' }, END] };
  const measures = ['election', 'affectedRanges'];
  const rows = await runRows(parse({ scenario, grid, measures }));
  expect(rows.map(({ readings }) => measures.filter((id) => readings[id] === null))).toEqual([
    ['affectedRanges'],
    ['election'],
  ]);
  expect(explainAbsentValue('election', rows[1]?.readings ?? {})).toContain('number of Raft groups');
});

it('compares a stale get with a read that the cluster confirms', async () => {
  const steps = [
    { put: { key: 'x', value: 1 } },
    { let: { $old: 'leader' } },
    { isolate: '$old' },
    { wait: 'leader elected' },
    { put: { key: 'x', value: 2, node: 'leader' } },
    { after: '500ms', get: { key: 'x', read: '<mode>', node: '$old' } },
    { end: 'run' },
  ];
  const grid = { mode: ['stale', 'read-index'] };
  const rows = await runRows(
    parse({ scenario: { cluster: { nodes: 5 }, steps }, grid, measures: ['staleness'] }),
  );
  expect(rows.map(({ readings }) => readings['staleness'])).toEqual([expect.closeTo(502, -1), 0]);
});

it('plants the bug of each row, and no bug for none', async () => {
  const scenario = {
    cluster: { nodes: 3 },
    bug: '<bug>',
    workload: { clients: 2, pause: '2ms to 12ms' },
    steps: [{ after: '100ms', end: 'run' }],
  };
  const create = (...bug: string[]): Experiment =>
    parse({ scenario, grid: { bug }, measures: ['throughput'] });
  const experiment = create('none', 'ack-before-durable');
  expect((await runRows(experiment)).map(({ safety }) => safety)).toEqual(['holds', 'violated']);
  expect(experiment.points.map(({ text }) => readScenarioNames(text).bug)).toEqual([
    undefined,
    'ack-before-durable',
  ]);
  expect(hashExperimentInputs(experiment)).not.toBe(hashExperimentInputs(create('none', 'vote-not-durable')));
});

it.each<[object, OverriddenFields, string]>([
  [{ trials: 5, quantiles: [99] }, { trials: true }, 'too few for the quantile p99'],
  [{ with: { engines: ['process'] } }, { engine: true }, 'supports only the process engine'],
  [{ measures: ['election', 'catchUp'] }, { omittedMeasures: ['catchUp'] }, 'no node recovers'],
])('does not check %j if a flag overrides it', (flawed, overridden, message) => {
  const fields = { scenario: FAILOVER, measures: ['election'], ...flawed };
  expect(() => parse(fields)).toThrow(message);
  expect(() => parse(fields, overridden)).not.toThrow();
});
