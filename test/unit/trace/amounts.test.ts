/** Tests the formatting of sizes and durations at the boundaries between units. */
import { expect, it } from 'vitest';
import { formatRunTime } from '../../../src-main/explain/drawing/ruler.ts';
import { getDecimalsForRows } from '../../../src-main/explain/wording/time.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { formatSize } from '../../../src-main/text/amounts.ts';
import {
  formatDuration,
  formatEstimatedDuration,
  formatMilliseconds,
  formatTimestamp,
} from '../../../src-main/text/time-format.ts';

it.each([
  [0, '0 B'] as const,
  [999, '999 B'] as const,
  [1_000, '1.0 kB'] as const,
  [99_949, '99.9 kB'] as const,
  [99_950, '0.1 MB'] as const,
  [999_949, '1.0 MB'] as const,
  [999_949_999, '999.9 MB'] as const,
  [999_950_000, '1.00 GB'] as const,
  [20e9, '20.00 GB'] as const,
])('formats %d bytes as %s', (bytes, text) => {
  expect(formatSize(bytes)).toBe(text);
});

it.each([
  [0, '0 ms'] as const,
  [10, '10.0 s'] as const,
  [59.94, '59.9 s'] as const,
  [59.96, '1 min'] as const,
  [119.4, '1 min 59 s'] as const,
  [119.6, '2 min'] as const,
  [3_599.4, '59 min 59 s'] as const,
  [3_599.6, '1 h 0 min'] as const,
  [7_169, '1 h 59 min'] as const,
  [7_171, '2 h 0 min'] as const,
])('formats %d seconds as %s', (seconds, text) => {
  expect(formatDuration(seconds * 1e9)).toBe(text);
});

it('carries a rounded estimate from seconds into minutes', () => {
  expect([59.4, 59.6].map((seconds) => formatEstimatedDuration(seconds * 1e9))).toEqual(['59 s', '1 min']);
});

it.each([
  [0.994, '994 µs'] as const,
  [0.9996, '1.00 ms'] as const,
  [99.94, '99.9 ms'] as const,
  [99.96, '100 ms'] as const,
  [999.4, '999 ms'] as const,
  [999.6, '1.00 s'] as const,
])('formats %d milliseconds as %s', (ms, text) => {
  expect(formatMilliseconds(ms)).toBe(text);
});

it.each([
  [1.7391, '1.74 s'],
  [9.996, '10.0 s'],
  [59.505221, '59.5 s'],
])('formats %d seconds as %s, both as a time and as a duration', (seconds, text) => {
  expect([formatTimestamp(seconds * 1e9), formatDuration(seconds * 1e9)]).toEqual([text, text]);
});

it('writes a late time in seconds, and a long duration in minutes', () => {
  expect([formatTimestamp(148.808e9), formatTimestamp(148.808e9, 3), formatDuration(148.808e9)]).toEqual([
    '148.8 s',
    '148.808 s',
    '2 min 29 s',
  ]);
});

it.each([
  [0.20499, '204 ms', '205 ms'],
  [0.9999, '999 ms', '1.00 s'],
  [6.9449, '6.94 s', '6.95 s'],
  [59.99, '59.9 s', '1 min'],
  [3, '3.00 s', '3.00 s'],
])('keeps a bound of %d seconds true', (seconds, lower, upper) => {
  expect([formatDuration(seconds * 1e9, 'down'), formatDuration(seconds * 1e9, 'up')]).toEqual([
    lower,
    upper,
  ]);
});

it('shows the second that has begun on a clock, and the next one for an upper bound', () => {
  const coverage = { ...FULL_COVERAGE, times: 'approximate' } as const;
  const logs = { coverage, startedAt: '2026-05-01T10:00:00.250Z' };
  expect([formatRunTime(logs, 1.5e9), formatRunTime(logs, 1.5e9, 'up')]).toEqual([
    '10:00:01 UTC',
    '10:00:02 UTC',
  ]);
});

it('gives a list of events just enough digits for neighbouring rows to differ', () => {
  const lists = [
    [1e9, 2e9],
    [1e9, 1e9],
    [1e9, 1.0002e9, 2e9],
    [1e9, 1e9 + 4_000],
  ];
  expect(lists.map(getDecimalsForRows)).toEqual([3, 3, 4, 6]);
});
