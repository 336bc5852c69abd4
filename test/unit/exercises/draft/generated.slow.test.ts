import { expect, it } from 'vitest';
import { judgeGeneratedDraft } from './generated-runs.ts';

it.each([7, 12])(
  'The draft of generated run %i passes the check on new seeds, and counts no wrong action',
  async (seed) => {
    expect((await judgeGeneratedDraft(seed, 2, [21])).problems).toEqual([]);
  },
  0,
);
