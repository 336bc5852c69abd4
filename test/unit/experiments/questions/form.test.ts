import { describe, expect, it } from 'vitest';
import { createQuestion, QUESTION_PAIRS } from '../../../../src-main/experiments/questions/question-pairs.ts';
import {
  QUESTION_MEASURES,
  QUESTION_PARAMETERS,
} from '../../../../src-main/experiments/questions/question.ts';
import { writeQuestionFile } from '../../../../src-main/experiments/questions/write-question-file.ts';
import { loadExperimentByName } from '../../../../src-main/experiments/results/user-experiments.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { agrees, CASES, listProblems, readComparisons } from '../../../questions/comparisons.ts';

const toExperiment = (question) => parseExperiment('question.yaml', writeQuestionFile(question).text, null);

it('offers at least 25 pairs, which cover every measure and parameter', () => {
  const parameters = Object.values(QUESTION_PAIRS).flatMap(Object.keys);
  expect(parameters.length).toBeGreaterThanOrEqual(25);
  expect(new Set(parameters)).toEqual(new Set(Object.keys(QUESTION_PARAMETERS)));
  expect(Object.keys(QUESTION_PAIRS)).toEqual(Object.keys(QUESTION_MEASURES));
});

describe('the file of a question', () => {
  it('runs the same trials as the built-in experiment about load', () => {
    const listSetups = ({ points }) =>
      points.map(({ labels, scenario }) => [labels, { ...scenario, title: '' }]);
    expect(listSetups(toExperiment(createQuestion('writeLatency', 'load', 'pipelining')))).toEqual(
      listSetups(loadExperimentByName('unused', 'latency-and-load').experiment),
    );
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
      /^Seven nodes, 3 ms apart .* etcd's other defaults and a heartbeat every 75 ms\./,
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
});

describe('the published comparison with real processes', () => {
  it('has every parameter, and each row agrees or shows a limit', () => {
    expect(readComparisons()).toMatchObject(CASES);
    expect(CASES.map(({ parameter }) => parameter)).toEqual(Object.keys(QUESTION_PARAMETERS));
    expect(listProblems(readComparisons())).toEqual([]);
  });

  it('does not accept another direction, or a change of three times the size', () => {
    const verdicts = [12, 0, 40, 25].map((median) => agrees({ simulated: [10, 20], real: [10, median] }));
    expect(verdicts).toEqual([false, false, false, true]);
  });
});
