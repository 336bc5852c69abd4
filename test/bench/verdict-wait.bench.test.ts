/**
 * Compares the wait at the end of `quorum-lab run` with that of another built checkout:
 *
 *     QUORUM_LAB_BASELINE=FOLDER npm run bench -- verdict-wait
 *
 * Runs alternate between the two checkouts. The test compares the time per event from the last step to the
 * printed verdict, and the writes per second, for a leader crash at full speed and for 6 s with 64 clients.
 */
import { expect, it } from 'vitest';
import { interpolateMedian } from '../../src-main/runtime/quantile.ts';
import { root } from '../cluster/harness/run-cli.ts';
import { temporaryFolders } from '../unit/node/disk-folder.ts';
import { BUSY_LEADER_CRASH, describeRatios, timeRun, writeLoadScenario, type TimedRun } from './timed-run.ts';

const BASELINE = process.env['QUORUM_LAB_BASELINE'] ?? '';
const PAIRS = 4;

const createFolder = temporaryFolders();
const getMicrosPerEvent = ({ waitMs, events }: TimedRun): number => (waitMs * 1_000) / events;

function describeRuns(runs: readonly TimedRun[]): string {
  const of = (read: (run: TimedRun) => number): string => interpolateMedian(runs.map(read))!.toFixed(0);
  return `${of((run) => run.waitMs)} ms, ${of((run) => run.events)} events, ${of(getMicrosPerEvent)} µs per event`;
}

it.skipIf(BASELINE === '').each([
  ['a leader crash', () => BUSY_LEADER_CRASH],
  ['64 clients', () => writeLoadScenario(createFolder(), 6)],
])('the wait per event for the verdict of %s is at most 0.7 of the baseline', async (name, getScenario) => {
  const scenario = getScenario();
  const own: TimedRun[] = [];
  const baseline: TimedRun[] = [];
  // The order alternates, so that a change in the machine's speed affects both checkouts.
  for (let pair = 0; pair < PAIRS; pair++)
    for (const runs of pair % 2 === 0 ? [own, baseline] : [baseline, own])
      runs.push(await timeRun(runs === own ? root : BASELINE, scenario));
  const compare = (read: (run: TimedRun) => number): number[] =>
    own.map((run, pair) => read(run) / read(baseline[pair]!));
  console.log(`${name}, medians of ${PAIRS} pairs
  this checkout: ${describeRuns(own)}
  baseline: ${describeRuns(baseline)}
  ratio of the waits per event: ${describeRatios(compare(getMicrosPerEvent))}
  ratio of the writes per second: ${describeRatios(compare((run) => run.writesPerSecond))}`);
  expect(interpolateMedian(compare(getMicrosPerEvent))).toBeLessThanOrEqual(0.7);
});
