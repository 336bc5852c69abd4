import { expect, it } from 'vitest';
import { formatDraft } from '../../../../src-main/exercises/draft/format-draft.ts';
import { judgeEditedDraft } from './edited-drafts.ts';
import { judgeGeneratedDraft } from './generated-runs.ts';

it.each([7, 12])(
  'The draft of generated run %i passes the check before and after an edit, and counts no mistake',
  async (seed) => {
    const { draft, problems } = await judgeGeneratedDraft(seed, 2, [21]);
    expect(problems).toEqual([]);
    expect(await judgeEditedDraft(formatDraft(draft), seed, 1, [21])).toEqual([]);
  },
  0,
);
