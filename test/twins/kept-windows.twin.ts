/** A trace that keeps only time windows, as with `--keep windows`, against the whole trace. */
import { isDiskFinding } from '../../src-main/checks/model/recorded-findings.ts';
import type { TraceEvent } from '../../src-main/trace/model/events.ts';
import { findUncoveredIntervals } from '../../src-main/trace/model/time-intervals.ts';
import type { TraceHandle } from '../../src-main/trace/reader/open.ts';
import { readAllEvents } from '../../src-main/trace/reader/rows.ts';
import { DENSITY_SLOT_WIDTHS_NS, getRetainedSlotWidthNs } from '../../src-main/trace/schema.ts';
import { withTrace } from '../unit/exchange/exchange-helpers.ts';
import type { GeneratedRun } from './generate-run.ts';
import { Random } from './random.ts';
import { canRecordLive, recordLive } from './record-live.ts';
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';
import { readVerdicts } from './check-once.ts';

const WINDOWS = { beforeMs: 100, afterMs: 100, newestMs: 300, windowsMsMax: 500, spoolPartBytes: 2 ** 24 };

/** Returns the event in which the lab records the verdicts at the end of such a run. */
function createVerdictEvent(
  { result, info, trace }: GeneratedRun,
  events: readonly TraceEvent[],
): TraceEvent {
  // The lab compares the disks only after it has recorded the verdicts.
  const ofDisks = trace.query('findings', {}).findings.filter(isDiskFinding);
  const { source, incarnation, seq, step } = events.findLast((event) => event.source === 'lab')!;
  const rules = result!.rules.map(({ id, verdict, checked, violations }) => ({
    rule: id,
    verdict,
    checked,
    violations: violations - ofDisks.filter(({ rule }) => rule === id).length,
  }));
  return { source, incarnation, seq: seq + 1, step, atNs: info.durationNs, kind: 'verdict', keys: 0, rules };
}

/** Returns the answers that cover the whole run even if its events were discarded. */
function askAboutWholeRun(trace: TraceHandle, durationNs: number): object {
  const range = { fromNs: 0, toNs: durationNs + 1, buckets: 1 };
  const [operations] = trace.query('operationBuckets', range).buckets;
  const [density] = trace.query('density', range).buckets;
  return {
    totals: trace.query('totals', {}),
    operations: { ...operations, p50Ms: null, p99Ms: null },
    density: [density?.messages, density?.operations],
    commits: trace.query('commits', range),
    ballots: trace.query('ballots', { ...range, limit: -1 }),
    marks: trace
      .query('marks', range)
      .marks.map(({ node, kind, count }) => `${node} ${kind} ${count}`)
      .sort(),
  };
}

export const keptWindows: Twin = {
  name: 'kept-windows',
  appliesTo: canRecordLive,
  async compare(run, comparisons) {
    const { durationNs } = run.info;
    const events = [...readAllEvents(run.database)];
    let waiting = run.trace.query('findings', {}).findings;
    const file = await recordLive(run, [...events, createVerdictEvent(run, events)], {
      windows: WINDOWS,
      onRound(recording) {
        recording.note(waiting.filter(({ atNs }) => atNs <= recording.newestNs));
        waiting = waiting.filter(({ atNs }) => atNs > recording.newestNs);
      },
    });
    compareTables(
      'the whole trace and its windows',
      run.traceFile,
      file,
      ['election', 'leaderless', 'outage', 'lane', 'fault'],
      comparisons,
    );
    comparisons.equal('verdicts', await readVerdicts(run.traceFile), await readVerdicts(file));
    withTrace(file, (windows) => {
      comparisons.equal(
        'whole run',
        askAboutWholeRun(run.trace, durationNs),
        askAboutWholeRun(windows, durationNs),
      );
      const random = new Random(run.seed);
      const slotNs = getRetainedSlotWidthNs(durationNs) || DENSITY_SLOT_WIDTHS_NS[0]!;
      for (const { fromNs, toNs } of random.ranges(durationNs, 4)) {
        // A range of less than four time slots is read from the events, even if they were discarded.
        if (toNs - fromNs < 4 * slotNs) continue;
        const count = (trace: TraceHandle, widerNs: number): number =>
          trace.query('density', { fromNs: fromNs - widerNs, toNs: toNs + widerNs, buckets: 1 }).buckets[0]
            ?.messages ?? 0;
        // Where its events were discarded, the end of a range can move by half a time slot.
        const counts = [
          count(run.trace, -slotNs / 2),
          count(windows, 0),
          count(run.trace, slotNs / 2),
        ] as const;
        const isBetween = counts[0] <= counts[1] && counts[1] <= counts[2];
        comparisons.assert(
          `messages from ${fromNs} to ${toNs} are not within their bounds`,
          isBetween,
          counts,
        );
      }
      for (const kept of findUncoveredIntervals(windows.query('info', {}).forgotten, {
        fromNs: 0,
        toNs: durationNs,
      })) {
        const atNs = random.integer(kept.fromNs, kept.toNs - 1);
        const ask = (trace: TraceHandle): object => ({
          state: trace.query('stateAt', { atNs }),
          events: trace.query('events', { fromNs: atNs, toNs: kept.toNs, limit: 50 }),
        });
        comparisons.equal(`details at ${atNs}`, ask(run.trace), ask(windows));
      }
    });
  },
};
