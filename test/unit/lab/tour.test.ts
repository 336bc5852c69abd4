/** Tests the tour format. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { createTourFromBookmarks, parseTour } from '../../../src-main/lab/teaching/tour-file.ts';
import { openTour } from '../../../src-main/lab/teaching/tours.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries/queries.ts';
import { schemaInFile, schemaText } from '../../golden/schemas.ts';
import type { TraceQueryFunction } from '../../../src-main/trace/model/queries/query-function.ts';

const RUN = '01a2b1d8-a8f6-75aa-ada7-64f495377c47';
const INFO = {
  runId: RUN,
  title: 'A run',
  status: 'complete',
  durationNs: 8e9,
  nodes: ['n1', 'n2'],
} as TraceInfo;
const V1 = readFileSync(path.resolve(import.meta.dirname, '../../golden/tours/v1.yaml'), 'utf8');

const open = (text: string) =>
  openTour({ file: 'tour.yaml', text }, (runId) => Promise.resolve(runId === RUN ? INFO : undefined));
const withBookmarks = (bookmarks: object[]) =>
  ((query: string) => Promise.resolve(query === 'info' ? INFO : { bookmarks })) as TraceQueryFunction;

it.each([
  ['LF', V1],
  ['a BOM and CRLF', `\uFEFF${V1.replaceAll('\n', '\r\n')}`],
])('A version 1 tour opens with %s', async (_, text) => {
  const common = { chapter: 'The crash', runId: RUN, event: null };
  expect(await open(text)).toEqual({
    title: 'A failover',
    offersExercise: false,
    steps: [
      {
        ...common,
        title: 'The timers run down',
        text: 'The followers no longer receive heartbeats.',
        view: 'cluster',
        atNs: 6e9,
        play: { fromNs: 4e9, rate: 0.4 },
        range: null,
        hide: ['log'],
        highlight: [{ node: 'n2' }, { part: 'timer' }],
      },
      {
        ...common,
        title: 'The whole failover',
        text: '',
        view: 'timeline',
        atNs: 7e9,
        play: null,
        range: { fromNs: 4e9, toNs: 7e9 },
        highlight: [],
        hide: [],
      },
    ],
  });
});

it.each([
  ['version: 1', 'version: 2', /^tour.yaml:2:\d+: .*only version 1 tours/],
  [RUN, '../run.qlab', /^tour.yaml:4:\d+: name the run by its id/],
  [RUN, RUN.replace('01', '02'), /^tour.yaml:6:\d+: .*Drop the tour and its trace/],
  ['at: 6s', 'at: 6', /^tour.yaml:9:\d+: write a time with a unit/],
  ['at: 6s', 'at: soon', /^tour.yaml:9:\d+: write a time with a unit/],
  ['at: 6s', 'at: 9s', /^tour.yaml:9:\d+: the run ends at 8s/],
  ['at: 6s', 'at: 3s', /^tour.yaml:10:\d+: playback must start before/],
  ['over: 5s', 'over: 0s', /^tour.yaml:10:\d+: playback must take between/],
  ['[n2,', '[n7,', /^tour.yaml:11:\d+: the run has no node n7/],
  ['[n2,', '[n2.disk,', /^tour.yaml:11:\d+: highlight a node/],
  ['hide: [log]', 'kill: n1', /^tour.yaml:12:\d+: unknown field "kill"/],
  ['to: 7s', 'to: 4s', /^tour.yaml:16:\d+: the range must end after/],
  ['steps:\n', `steps:\n${'  - { title: a, at: 1s }\n'.repeat(99)}`, /steps must be at most 100/],
  ['steps:', `#${'x'.repeat(204_800)}\nsteps:`, /at most 204800 characters/],
])('A mistake in a tour is reported with its place (%#)', async (right, wrong, message) => {
  await expect(open(V1.replace(right, wrong))).rejects.toThrow(message);
});

it('A tour made from bookmarks keeps their text and exact times', async () => {
  const note = '<b>true</b>: #1\n\n- "007"';
  const bookmarks = [
    { title: '007', note, atNs: 0, event: null, fromNs: null, toNs: null },
    { title: 'null', note: '', atNs: 10_000_000_001, event: 'n1/1/7', fromNs: 10e9, toNs: 20e9 },
  ];
  expect(parseTour('tour.yaml', await createTourFromBookmarks(withBookmarks(bookmarks))).steps).toMatchObject(
    [
      { runId: RUN, title: '007', text: note, atNs: 0, range: null },
      { title: 'null', atNs: 10_000_000_001, event: 'n1/1/7', range: { fromNs: 10e9, toNs: 20e9 } },
    ],
  );
  await expect(createTourFromBookmarks(withBookmarks([]))).rejects.toThrow('This trace has no notes');
});

it('The JSON Schema for tours is up to date', async () => {
  expect(schemaInFile('tour')).toBe(await schemaText('tour'));
});
