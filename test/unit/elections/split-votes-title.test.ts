import { expect, it } from 'vitest';
import { getVocabulary } from '../../../src-main/api/index.ts';
import { MEASURES_BY_ID } from '../../../src-main/experiments/measures/measures.ts';
import { nameColumn } from '../../../src-renderer/features/experiments/grid-points.ts';

it('claims no split vote in the titles of `splitVotes`, and exports columns that are named after the ids', () => {
  const { title } = MEASURES_BY_ID.get('splitVotes');
  const words = getVocabulary('raft');
  const columns = ['splitVotes', 'splitVoteRate'].map(nameColumn);
  expect([title, words.splitVotes, ...columns.map(({ heading }) => heading)].join()).not.toMatch(/split/i);
  expect([words.splitVotesExported, ...columns.map(({ name }) => name)]).toEqual([
    'split votes',
    'split votes',
    'split vote rate',
  ]);
});
