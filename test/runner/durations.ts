/** Stores how long each test file took in its latest run, and lists the longest files. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Outcome } from './summary.ts';

/** Maps the path of a test file, relative to the checkout, to seconds of wall-clock time. */
export type Durations = Record<string, number>;

const DURATIONS_FILE = path.resolve(import.meta.dirname, '../.results/durations.json');
const LISTED_FILES = 10;

const longestFirst = (durations: Durations): [file: string, seconds: number][] =>
  Object.entries(durations).sort(([, a], [, b]) => b - a);

export const collectDurations = (outcomes: readonly Outcome[]): Durations =>
  Object.assign({}, ...outcomes.map(({ tally }) => tally?.durations));

function readDurations(file: string): Durations {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Durations) : {};
}

/** Adds to the stored durations. Files that did not run keep their earlier value. */
export function storeDurations(durations: Durations, file: string = DURATIONS_FILE): void {
  const all = Object.fromEntries(longestFirst({ ...readDurations(file), ...durations }));
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(all, null, 2)}\n`);
}

/** Formats the list of the longest files. A run of one file needs no list. */
export function longestFileLines(durations: Durations): string[] {
  const longest = longestFirst(durations).slice(0, LISTED_FILES);
  if (longest.length < 2) return [];
  return [
    'Longest files:',
    ...longest.map(([file, seconds]) => `${seconds.toFixed(1).padStart(7)} s  ${file}`),
  ];
}
