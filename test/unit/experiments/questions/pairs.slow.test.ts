/** Runs every pair that the question form offers. */
import { describe, expect, it } from 'vitest';
import { isOverloaded, readRow } from '../../../../src-main/experiments/conclusion/rows.ts';
import {
  createQuestion,
  listQuestionSeries,
  QUESTION_PAIRS,
} from '../../../../src-main/experiments/questions/question-pairs.ts';
import { writeQuestionFile } from '../../../../src-main/experiments/questions/write-question-file.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';

const PAIRS = Object.entries(QUESTION_PAIRS).flatMap(([measure, pairs]) =>
  Object.keys(pairs).map((parameter) => [measure, parameter]),
);

const toExperiment = (question) => parseExperiment('question.yaml', writeQuestionFile(question).text, null);

async function runPoint(experiment, point, count) {
  const trials = [];
  for (let number = 1; number <= count; number++)
    trials.push(await runSimulatedTrial(experiment, { point, number }));
  expect(trials.map(({ failure }) => failure)).toEqual(trials.map(() => null));
  return readRow(experiment.points[point].labels, trials, experiment.measures[0]);
}

describe.each(PAIRS)('%s against %s', (measure, parameter) => {
  it('has a median for every default value', async () => {
    const experiment = toExperiment(createQuestion(measure, parameter));
    for (const point of experiment.chosen) {
      const { median, timedOut, missing, overload } = await runPoint(experiment, point, 2);
      expect({ median, timedOut, missing, overload }).toEqual({
        median: expect.any(Number),
        timedOut: 0,
        missing: 0,
      });
    }
  });

  it.each(listQuestionSeries(measure, parameter))('also runs for each value of %s', async (series) => {
    const experiment = toExperiment(createQuestion(measure, parameter, series));
    const last = await runPoint(experiment, experiment.points.length - 1, 1);
    // Only the highest load without pipelining is meant to be too much.
    expect(isOverloaded(last)).toBe(
      measure === 'writeLatency' && parameter === 'load' && series === 'pipelining',
    );
    expect(last.median !== null).toBe(!isOverloaded(last));
  });
});

it('compares a single node, which has no links, with a cluster', async () => {
  const experiment = toExperiment({ ...createQuestion('writeLatency', 'nodes'), values: '1, 3' });
  const [alone, together] = [await runPoint(experiment, 0, 1), await runPoint(experiment, 1, 1)];
  expect(together.median - alone.median).toBeCloseTo(20, -0.5);
});
