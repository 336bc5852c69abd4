import { expect, it } from 'vitest';
import { getMinSampleSize } from '../../../src-main/experiments/statistics/quantiles.ts';
import { loadExperimentByName } from '../../../src-main/experiments/results/user-experiments.ts';
import { listBuiltInExperiments } from '../../../src-main/experiments/trials/experiment.ts';
import { listPresetPoints } from '../../../src-renderer/features/experiments/presets.ts';
import { STUDIES } from '../../../src-renderer/features/experiments/question/studies.ts';

const presets = STUDIES.flatMap(({ preset }) => preset ?? []);

it('has a card for every built-in experiment', () => {
  expect(presets.map(({ name }) => name).sort()).toEqual([...listBuiltInExperiments()].sort());
});

it.each(presets)('runs configurations that $name has, with enough trials for its quantiles', (preset) => {
  const { points, quantiles } = loadExperimentByName('unused', preset.name).experiment;
  const grid = points.map(({ labels }, point) => ({ point, labels, engines: [] }));
  expect(listPresetPoints(grid, preset)).toHaveLength(preset.only?.length ?? points.length);
  for (const percent of quantiles)
    expect(preset.trials).toBeGreaterThanOrEqual(getMinSampleSize(percent / 100));
});
