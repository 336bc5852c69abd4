import { describe, expect, it } from 'vitest';
import { createQuestion } from '../../../../src-main/experiments/questions/create-question.ts';
import { formatQuestion } from '../../../../src-main/experiments/questions/describe-question.ts';
import { listQuestionSeries } from '../../../../src-main/experiments/questions/question-options.ts';
import { QUESTION_PARAMETERS } from '../../../../src-main/experiments/questions/question.ts';
import { writeQuestionFile } from '../../../../src-main/experiments/questions/write-question-file.ts';
import { loadExperimentByName } from '../../../../src-main/experiments/results/user-experiments.ts';
import { toExperiment } from '../../../questions/ask.ts';
import { agrees, CASES, listProblems, readComparisons } from '../../../questions/comparisons.ts';
import { listClauses, PAIRS } from '../../../questions/list-questions.ts';

describe('the form', () => {
  it('offers every parameter for some measure', () => {
    expect(new Set(PAIRS.map(([, parameter]) => parameter))).toEqual(
      new Set(Object.keys(QUESTION_PARAMETERS)),
    );
  });

  it('can write every clause that it offers, under a title that fits a file', () => {
    for (const question of PAIRS.flatMap((pair) => listClauses(...pair)))
      for (const series of [null, ...listQuestionSeries(question)]) {
        writeQuestionFile({ ...question, series });
        expect(formatQuestion({ ...question, series })).toMatch(/^How .{20,116}$/);
      }
  });

  it.each([
    ['failover', 'nodes', { who: 'follower', event: 'delayed' }, { who: 'leader', event: 'killed' }],
    ['writeLatency', 'load', { who: 'leader', event: 'killed' }, { who: 'follower', event: 'killed' }],
    ['writeLatency', 'load', { who: 'twoFollowers', event: 'killed' }, { setup: { nodes: 5 } }],
    ['writeLatency', 'nodes', { who: 'twoFollowers', event: 'cutOff' }, { values: '5, 7, 9' }],
    ['writeLatency', 'protocol', { event: 'delayed' }, { values: 'raft, paxos', size: '100 ms' }],
    ['unavailable', 'size', { event: 'killed' }, { event: 'paused' }],
    ['unavailable', 'nodes', { event: 'transfer', series: 'protocol' }, { who: 'leader', series: null }],
    ['leaderChanges', 'size', { event: 'slowDisk' }, { setup: { profile: 'etcd' } }],
  ])('adapts %s by %s with %o', (measure, parameter, choices, expected) => {
    expect(createQuestion(measure, parameter, choices)).toMatchObject(expected);
  });

  it.each([
    [
      'leaderChanges',
      'size',
      {},
      'Pauses of 50 ms, 100 ms, 200 ms and 400 ms. Three nodes with timeouts of 150 to 300 ms. 30 simulated trials each.',
    ],
    [
      'failover',
      'timeout',
      { values: '1 s' },
      'An election timeout of 1,000–2,000 ms. Five nodes with a round trip of 20 ms. 100 simulated trials.',
    ],
    [
      'throughput',
      'load',
      { values: '2k, 500', event: 'delayed', size: '0.2 s' },
      'Loads of 500 and 2,000 per second. A delay of 200 ms in each direction. Three nodes with a round trip of 20 ms. 10 simulated trials each.',
    ],
  ])('repeats the values of %s by %s as they were read', (measure, parameter, choices, summary) => {
    expect(writeQuestionFile(createQuestion(measure, parameter, choices)).summary).toBe(summary);
  });
});

describe('the file of a question', () => {
  it('runs the same trials as the built-in experiment about load', () => {
    const listSetups = ({ points }) =>
      points.map(({ labels, scenario }) => [labels, { ...scenario, title: '' }]);
    expect(
      listSetups(toExperiment(createQuestion('writeLatency', 'load', { series: 'pipelining' }))),
    ).toEqual(listSetups(loadExperimentByName('unused', 'latency-and-load').experiment));
  });

  it.each([
    ['nodes', '1, 9'],
    ['delay', '0, 0.001, 5 s'],
    ['loss', '0, 0.001, 100'],
    ['fsync', '0 ms, 10 s'],
    ['load', '1, 20000'],
    ['bytes', '1, 65536'],
    ['timeout', '10, 10000'],
  ])('is valid at the limits of %s', (parameter, values) => {
    const measure = parameter === 'timeout' ? 'failover' : 'writeLatency';
    expect(toExperiment({ ...createQuestion(measure, parameter), values }).points).toHaveLength(
      values.split(',').length,
    );
  });

  it('has the changed setup, and says so', () => {
    const setup = { nodes: 7, roundTripMs: 3, profile: 'etcd', trials: 12 };
    const question = { ...createQuestion('election', 'timeout'), values: '150-155, 300', setup };
    const { points, trials, description } = toExperiment(question);
    expect(points.map(({ labels, options }) => [labels.range, options.electionTimeoutMs.max])).toEqual([
      ['150-155', 155],
      ['300-600', 600],
    ]);
    expect([trials, points[0].scenario.cluster.nodes, points[0].profile]).toEqual([12, 7, 'etcd']);
    expect(description).toMatch(
      /^The cluster has seven nodes with etcd's other defaults and a heartbeat every 75 ms\..* takes 3 ms\./,
    );
  });

  it.each([
    [{ nodes: 2 }, 'Fewer than three nodes'],
    [{ trials: Number.NaN }, 'The number of trials must be a whole number from 2'],
    [{ roundTripMs: -1 }, 'The round trip must be from 0 to 10,000 ms'],
  ])('is not written with the setup %o', (change, message) => {
    const question = createQuestion('failover', 'delay');
    expect(() => writeQuestionFile({ ...question, setup: { ...question.setup, ...change } })).toThrow(
      message,
    );
  });

  it.each([
    ['unavailable', 'nodes', { values: '2, 3' }, 'too small to have two followers. Enter at least 3 nodes.'],
    ['writeLatency', 'who', { event: 'killed', setup: { nodes: 4 } }, 'no majority'],
    ['writeLatency', 'load', { event: 'delayed', setup: { nodes: 1 } }, 'needs another node'],
    ['unavailable', 'nodes', { event: 'paused', size: '1, 2 s' }, 'Enter one pause length'],
    ['writeLatency', 'size', { values: '500 ms, 3 s' }, 'can replace the leader'],
    ['unavailable', 'event', { values: '' }, 'Choose at least one value'],
    ['failover', 'event', { values: 'nothing' }, '"nothing" does not fit this question'],
  ])('is not written for %s by %s with %o', (measure, parameter, choices, message) => {
    expect(() => writeQuestionFile(createQuestion(measure, parameter, choices))).toThrow(message);
  });
});

describe('the published comparison with real processes', () => {
  it('has every parameter of the cluster, and each row agrees or shows a limit', () => {
    expect(readComparisons()).toMatchObject(CASES);
    expect(CASES.map(({ parameter }) => parameter)).toEqual(
      Object.keys(QUESTION_PARAMETERS).filter((id) => !['who', 'event', 'size'].includes(id)),
    );
    expect(listProblems(readComparisons())).toEqual([]);
  });

  it('does not accept another direction, or a change of three times the size', () => {
    const verdicts = [12, 0, 40, 25].map((median) => agrees({ simulated: [10, 20], real: [10, median] }));
    expect(verdicts).toEqual([false, false, false, true]);
  });
});
