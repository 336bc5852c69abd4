/** Chooses one row of a plan, and says what to change, what that costs, and why. */
import { isDeepStrictEqual } from 'node:util';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { CalibrationConditions } from '../calibration/model-errors.ts';
import type { PlanRecommendation, PlanRow } from '../model/plan.ts';
import { PLAN_SYSTEM_NAMES, type PlanTimers } from '../model/plan-request.ts';
import type { PlanInputs } from './inputs.ts';
import { describeLayoutChange, describeTolerance } from './layout-advice.ts';
import {
  countMembers,
  countToleratedFailures,
  getLongestRoundTripMs,
  isBetterLayout,
  type Layout,
} from './layouts.ts';
import { listRangeCaveats } from './model-range.ts';
import type { TimerChoice } from './search-timers.ts';
import { createSetting, describeSideEffects, describeTimerChange, formatChangedMs } from './timer-advice.ts';

/** A layout, and the timers that the search found for it. */
interface Candidate {
  readonly layout: Layout;
  readonly choice: TimerChoice | undefined;
}

/** Recommends the better layout if the simulation confirms its timers, and otherwise the other one. */
export function recommend(
  inputs: PlanInputs,
  [given, other]: readonly [Candidate, Candidate],
  rows: readonly PlanRow[],
  measured: readonly CalibrationConditions[],
): PlanRecommendation {
  const {
    request: { system },
    roundTrips,
    slowFsyncMs,
  } = inputs;
  const findRow = (layout: Layout, timers: PlanTimers): PlanRow | undefined =>
    rows.find((row) => row.zones === layout && isDeepStrictEqual(row.timers, timers));
  const listCaveats = (layout: Layout): string[] =>
    listRangeCaveats(
      system,
      {
        members: countMembers(layout),
        roundTripMs: getLongestRoundTripMs(layout, roundTrips),
        fsyncMs: slowFsyncMs,
      },
      measured,
    );
  const before = findRow(given.layout, inputs.currentTimers);
  const prefersOther = isBetterLayout(other.layout, given.layout);

  for (const { layout, choice } of prefersOther ? [other, given] : [given, other]) {
    const row = choice && findRow(layout, choice.timers);
    if (!choice || !row || row.problems.length > 0 || row.failoverMs.p50 === null) continue;
    const isForced = layout !== given.layout && !prefersOther;
    return addReason({
      row: rows.indexOf(row),
      caveats: [...listCaveats(layout), ...choice.shortfalls],
      decision: `${describeTimerChange(inputs, row.timers)} ${describeLayoutChange(given.layout, layout)}`,
      setting: createSetting(inputs, row.timers),
      effects: [
        describeFailover(before, row.failoverMs.p50),
        ...describeWrites(rows, row, inputs),
        describeSideEffects(inputs, row.timers),
        ...describeTolerance(given.layout, layout),
      ],
      explanation: [
        ...(isForced ? ['No timers give your layout a reliable failover.'] : []),
        ...choice.reasons,
      ].join(' '),
    });
  }
  return addReason({
    row: null,
    caveats: listCaveats(given.layout),
    decision: 'Move the nodes closer together, or use faster disks.',
    setting: null,
    effects: [],
    explanation: `No timers that ${PLAN_SYSTEM_NAMES[system]} accepts give a reliable failover with these round trips and fsyncs of up to ${formatMilliseconds(slowFsyncMs)}.`,
  });
}

function addReason(parts: Omit<PlanRecommendation, 'reason'>): PlanRecommendation {
  return {
    ...parts,
    reason: [...parts.caveats, parts.decision, ...parts.effects, parts.explanation].join(' '),
  };
}

function describeFailover(before: PlanRow | undefined, afterMs: number): string {
  const failover = `The median failover takes ${formatChangedMs(before?.failoverMs.p50 ?? afterMs, afterMs)}.`;
  if (before === undefined) return failover;
  if (countToleratedFailures(before.zones) === 0) return `${failover} Your current cluster has no failover.`;
  if (before.problems.length === 0) return failover;
  return `${failover} ${before.isRequested ? 'Your' : 'The default'} timers are unsuitable. ${before.problems.join(' ')}`;
}

/** Write latency depends on the layout, and not on the timers. */
function describeWrites(
  rows: readonly PlanRow[],
  chosen: PlanRow,
  { request, fsyncMs }: PlanInputs,
): string[] {
  const formatRange = (some: readonly PlanRow[]): string | undefined => {
    const times = some.flatMap(({ writeMs }) => Object.values(writeMs));
    if (times.length === 0) return undefined;
    return [...new Set([Math.min(...times), Math.max(...times)].map((ms) => formatMilliseconds(ms)))].join(
      ' to ',
    );
  };
  const after = formatRange([chosen]);
  const before = formatRange(rows.filter(({ isGivenLayout }) => isGivenLayout)) ?? after;
  return after === undefined
    ? []
    : [
        `With ${request.fsync === undefined ? 'assumed ' : ''}fsyncs of ${formatMilliseconds(fsyncMs)} on every node, the median write takes ${after}${before === after ? '' : ` instead of ${before}`}.`,
      ];
}
