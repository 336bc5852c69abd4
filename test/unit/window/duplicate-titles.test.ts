import { expect, it } from 'vitest';
import { assignNumbersToDuplicateTitles } from '../../../src-renderer/features/runs/duplicate-titles.ts';
import { summary } from './fake-lab.ts';

it('numbers runs with the same title by start time, from the second one on', () => {
  const [first, second] = ['2025-11-23T09:00:00.000Z', '2025-11-23T09:00:20.000Z'];
  const runs = [
    summary({ runId: 'b', startedAt: second }),
    summary({ runId: 'other', title: 'Another' }),
    summary({ runId: 'a', startedAt: first }),
  ];
  expect([...assignNumbersToDuplicateTitles(runs)]).toEqual([['b', 2]]);
});
