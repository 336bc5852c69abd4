import { expect, it } from 'vitest';
import { LiveRuns } from '../../../src-main/lab/runs/live-runs.ts';

it.each(['cluster', 'simulation', 'authoring'] as const)(
  'refuses %s work during a real experiment',
  (work) => {
    const create = (obstacle?: string) =>
      new LiveRuns({} as never, { changed() {}, failed() {}, obstacle: () => obstacle });
    expect(create().findObstacle(work)).toBeUndefined();
    expect(() => create('Stop it first').assertMayStart(work)).toThrow(/^Stop it first, because .*timing/);
  },
);
