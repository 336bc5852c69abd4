/** Measures both errors of the conclusion, on draws from pools of simulated elections. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { ExperimentResultsDatabase } from '../../../../src-main/experiments/results/saved-results.ts';
import { runCli } from '../../../cluster/harness/run-cli.ts';
import { Random } from '../../../twins/random.ts';
import { conclude } from './conclude.ts';

const [POOL_TRIALS, DRAWS, TRIALS] = [400, 1_000, 40];
/** No difference, and no sentence about the tail or the second measure. */
const NO_CLAIM = /^No difference was found(?!.*(?:slowest trials|Another measure))/;
const pools = {};

beforeAll(async () => {
  const out = mkdtempSync(path.join(tmpdir(), 'conclusion-'));
  await runCli(
    'experiment',
    'election-latency',
    '--timeouts=150-300,150-155',
    `--trials=${POOL_TRIALS}`,
    `--out=${out}`,
  );
  const saved = new ExperimentResultsDatabase(path.join(out, 'results.db'));
  const read = (point, measure) => saved.read(point, POOL_TRIALS).map(({ readings }) => readings[measure]);
  pools.usual = read(0, 'election');
  pools.skewed = read(1, 'election');
  pools.tied = read(1, 'splitVotes');
  pools.censored = pools.skewed.map((ms) => (ms > 450 ? { atLeast: 450 } : ms));
  saved.close();
  rmSync(out, { recursive: true });
});

/** Counts the conclusions that match. The values of the row with x = 1 and y = 0 are multiplied by `factor`. */
function countConclusions(pool, [xs, ys], pattern, factor = 1) {
  const random = new Random(1);
  const drawRow = (_, at) => {
    const values = Array.from({ length: TRIALS }, () => random.pick(pools[pool]));
    return [
      { x: at % xs, y: Math.floor(at / xs) },
      at === 1 && factor !== 1 ? values.map((ms) => factor * ms) : values,
    ];
  };
  const drawGrid = () => Array.from({ length: xs * ys }, drawRow);
  const conclusions = Array.from({ length: DRAWS }, () => conclude(drawGrid(), { other: drawGrid() }));
  return conclusions.filter((text) => pattern.test(text)).length;
}

describe.each([
  [2, 1],
  [10, 1],
  [5, 2],
])('a grid of %i by %i rows', (...grid) => {
  it.each(['usual', 'skewed', 'tied', 'censored'])('of equal %s values rarely shows an effect', (pool) => {
    expect(DRAWS - countConclusions(pool, grid, NO_CLAIM)).toBeLessThanOrEqual(65);
  });

  it.each(['usual', 'skewed'])('of %s values shows the row that was doubled', (pool) => {
    expect(
      countConclusions(pool, grid, /^(?!No diff).*(?:long(er|est)? with|ms with|ms at|both) x = 1\b/, 2),
    ).toBeGreaterThanOrEqual(900);
  });
});
