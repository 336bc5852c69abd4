/** Tests the formatting of sizes and durations at the boundaries between units. */
import { expect, it } from 'vitest';
import { formatSize } from '../../../src-main/text/amounts.ts';
import {
  formatDuration,
  formatEstimatedDuration,
  formatMilliseconds,
} from '../../../src-main/text/time-format.ts';

it.each([
  ...[[0, '0 B'] as const, [999, '999 B'] as const, [1_000, '1.0 kB'] as const],
  ...[[99_949, '99.9 kB'] as const, [99_950, '0.1 MB'] as const, [999_949, '1.0 MB'] as const],
  ...[[999_949_999, '999.9 MB'] as const, [999_950_000, '1.00 GB'] as const, [20e9, '20.00 GB'] as const],
])('formats %d bytes as %s', (bytes, text) => {
  expect(formatSize(bytes)).toBe(text);
});

it.each([
  ...[
    [0, '0 ms'] as const,
    [10, '10.0 s'] as const,
    [59.94, '59.9 s'] as const,
    [59.96, '1 min 0 s'] as const,
  ],
  ...[[119.4, '1 min 59 s'] as const, [119.6, '2 min 0 s'] as const, [3_599.4, '59 min 59 s'] as const],
  ...[[3_599.6, '1 h 0 min'] as const, [7_169, '1 h 59 min'] as const, [7_171, '2 h 0 min'] as const],
])('formats %d seconds as %s', (seconds, text) => {
  expect(formatDuration(seconds * 1e9)).toBe(text);
});

it('carries a rounded estimate from seconds into minutes', () => {
  expect([59.4, 59.6].map((seconds) => formatEstimatedDuration(seconds * 1e9))).toEqual([
    '59 s',
    '1 min 0 s',
  ]);
});

it.each([
  ...[[0.994, '0.99 ms'] as const, [0.996, '1.0 ms'] as const, [99.94, '99.9 ms'] as const],
  ...[[99.96, '100 ms'] as const, [999.4, '999 ms'] as const, [999.6, '1,000 ms'] as const],
])('formats %d milliseconds as %s', (ms, text) => {
  expect(formatMilliseconds(ms)).toBe(text);
});
