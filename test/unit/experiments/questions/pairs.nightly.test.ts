/** Runs every pair that the question form offers. */
import { expect, it } from 'vitest';
import { isOverloaded } from '../../../../src-main/experiments/conclusion/rows.ts';
import { createQuestion } from '../../../../src-main/experiments/questions/create-question.ts';
import { listQuestionSeries } from '../../../../src-main/experiments/questions/question-options.ts';
import { runPoint, toExperiment } from '../../../questions/ask.ts';
import { PAIRS } from '../../../questions/list-questions.ts';

it.each(PAIRS)(
  '%s against %s has a median or, without a quorum, a bound for every default value',
  async (measure, parameter) => {
    const experiment = toExperiment(createQuestion(measure, parameter));
    for (const point of experiment.chosen) {
      const { median, timedOut, missing, overload, withoutQuorum } = await runPoint(experiment, point, 1);
      const isOpen = measure === 'unavailable' && withoutQuorum > 0;
      expect({ median, timedOut, missing, overload }).toEqual({
        median: isOpen ? null : expect.any(Number),
        timedOut: Number(isOpen),
        missing: 0,
      });
    }
  },
);

const SERIES = PAIRS.flatMap((pair) =>
  listQuestionSeries(createQuestion(...pair)).map((series) => [...pair, series]),
);
/** Each second parameter runs once with each measure, and once with each parameter. */
const CHOSEN_SERIES = SERIES.filter((row) =>
  [0, 1].some((at) => SERIES.find((other) => other[at] === row[at] && other[2] === row[2]) === row),
);

it.each(CHOSEN_SERIES)('%s against %s also runs for each value of %s', async (measure, parameter, series) => {
  const experiment = toExperiment(createQuestion(measure, parameter, { series }));
  const last = await runPoint(experiment, experiment.points.length - 1, 1);
  // Only the highest load without pipelining is meant to be too much.
  expect(isOverloaded(last)).toBe(
    measure === 'writeLatency' && parameter === 'load' && series === 'pipelining',
  );
  expect(last.median !== null).toBe(!isOverloaded(last));
});

it('compares a single node, which has no links, with a cluster', async () => {
  const experiment = toExperiment({ ...createQuestion('writeLatency', 'nodes'), values: '1, 3' });
  const [alone, together] = [await runPoint(experiment, 0, 1), await runPoint(experiment, 1, 1)];
  expect(together.median - alone.median).toBeCloseTo(20, -0.5);
});
