import { expect, it } from 'vitest';
import { describeUnreadable, isRepairedBy } from '../../../src-main/exercises/model/unreadable-results.ts';

const RUNS = ['01a2b29f-0ce6-7570-8863-af753f0d478e', '01a2ff79-bfdf-70a6-9c34-c6781d964f4a'];
const submit = (seat, runs) => ({ seat, name: '', attempts: runs.map((runId) => ({ runId })) });
const damage = (text) => describeUnreadable('results.json', text, 'damaged');

it('a damaged file is repaired by its student’s results with the same runs, under any name', () => {
  const cut = damage(JSON.stringify(submit('AC34', RUNS), null, 2).slice(0, -5));
  expect(isRepairedBy(cut, submit('AC34', RUNS), 'results (1).json')).toBe(true);
  expect(isRepairedBy(cut, submit('AC34', RUNS))).toBe(true);
  expect(isRepairedBy(cut, submit('AC34', RUNS.slice(0, 1)), 'results.json')).toBe(false);
  expect(isRepairedBy(cut, submit('XY67', RUNS), 'results.json')).toBe(false);
});

it('a file that shows no run is repaired only by one that is added later', () => {
  expect(isRepairedBy(damage('{"seat": "AC34", "na'), submit('AC34', RUNS))).toBe(false);
  expect(isRepairedBy(damage(''), submit('AC34', RUNS), 'other.json')).toBe(false);
  expect(isRepairedBy(damage(''), submit('AC34', RUNS), 'results.json')).toBe(true);
});
