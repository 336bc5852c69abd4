import { expect, it } from 'vitest';
import { createPatternFilter } from '../../../src-main/server-logs/facts/pattern-filter.ts';

const PATTERNS = [
  /^lost (?<peer>\w+)/,
  /^won (?<peer>\w+)/,
  /^Slow sync$/i,
  /^Slow disk$/,
  /^start|restart/,
  /took (\d+) ms$/,
  /^(?!LOST)\w+ ada$/,
  /^lost/i,
  /^\d+$/,
];
const findPatterns = createPatternFilter(PATTERNS, (pattern) => pattern);

it.each(['lost ada', 'LOST ada', 'won bob', 'slow SYNC', 'Slow disk', 'a restart', 'it took 5 ms', '42'])(
  'keeps every pattern that matches "%s", in order',
  (text) => {
    const matches = (pattern: RegExp): boolean => pattern.test(text);
    expect(PATTERNS.some(matches)).toBe(true);
    expect(findPatterns(text).filter(matches)).toEqual(PATTERNS.filter(matches));
  },
);

it.each(['slow disk', 'it lost bob', ''])('lists no pattern for "%s"', (text) => {
  expect(findPatterns(text)).toEqual([]);
});
