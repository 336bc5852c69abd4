/** Asks the planner which timers it chooses, whether it accepts a change, and how to apply it. */
import { isDeepStrictEqual } from 'node:util';
import { listOverruledOptions } from '../../scenarios/system-setup.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { PlanSetting } from '../model/plan.ts';
import { PLAN_SYSTEM_NAMES, type PlanTimers } from '../model/plan-request.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import { DEFAULT_FSYNC_MS, getDelays, resolveInputs, type PlanInputs } from '../plan/inputs.ts';
import { isBetterLayout } from '../plan/layouts.ts';
import {
  explainRejection,
  getAcceptedFsyncMs,
  getAcceptedRoundTripMs,
  searchTimers,
} from '../plan/search-timers.ts';
import { readSyncCounts } from '../plan/syncs.ts';
import { createSetting } from '../plan/timer-advice.ts';
import { checkTimers, getHeartbeatMs, getSafeStallMs, getTimeoutMs, type Delays } from '../plan/timers.ts';
import { listExceededLimits } from '../plan/vendor-limits.ts';
import { isKnown, type IncidentModel } from './incident-model.ts';
import { toPlanSystem, toPlanTimers, toPlanZones, usesMultiplier } from './system-settings.ts';
import type { Variant } from './variant.ts';

const TIMERS = ['electionTimeoutMs', 'heartbeatMs'];
/** The options whose price the lab knows. */
export const ELECTION_OPTIONS: readonly string[] = [...TIMERS, 'preVote', 'checkQuorum'];

interface PlannedChange {
  readonly inputs: PlanInputs;
  readonly delays: Delays;
  /** Undefined if the system has no setting that gives the timers of the change. */
  readonly timers: PlanTimers | undefined;
}

export function listChangedOptions(before: Variant, after: Variant): string[] {
  return listOverruledOptions(Object.keys(after.options), before.options, after.options);
}

export function changesTimers(before: Variant, after: Variant): boolean {
  return listChangedOptions(before, after).some((name) => TIMERS.includes(name));
}

export function getToleratedStallMs(settings: WhatIfSettings, system: string | null): number {
  const planned = toPlanSystem(system);
  const timers = planned && toPlanTimers(planned, settings);
  return timers ? getSafeStallMs(timers) : settings.electionTimeoutMs.min - settings.heartbeatMs;
}

/** Puts the conditions of the incident as a question to the planner. Returns undefined for a system that it lacks. */
export function askPlanner(
  baseline: Variant,
  { settings }: Variant,
  model: IncidentModel,
): PlannedChange | undefined {
  const system = toPlanSystem(model.system);
  if (system === undefined || settings.protocol !== 'raft') return undefined;
  const { slowestSyncMs, roundTripMs, breaksMs } = model.delays;
  // A longer break needs a failover, and is no reason to raise the timeout.
  const brief = breaksMs.flatMap((ms) => (ms && ms < baseline.settings.electionTimeoutMs.max ? ms : []));
  const stallsMs = [...model.delays.stallsMs, ...brief];
  const current = toPlanTimers(system, baseline.settings);
  // Timers depend only on the longest round trip, so one zone can represent any layout.
  const zones = [{ name: 'a', members: settings.nodes }];
  const inputs = resolveInputs({
    system,
    zones,
    roundTrips: roundTripMs > 0 ? [{ between: ['a', 'a'], ms: roundTripMs }] : [],
    fsync: { ms: Math.max(slowestSyncMs, DEFAULT_FSYNC_MS) },
    stallMs: stallsMs.length === 0 ? undefined : stallsMs.reduce((a, b) => Math.max(a, b)),
    timers: current && [current],
  });
  return { inputs, delays: getDelays(inputs, zones), timers: toPlanTimers(system, settings) };
}

/** Returns the planner's choice, unless the current timers are a guess, or a stall or a break rules the choice out. */
export function chooseTimers(baseline: Variant, model: IncidentModel): PlanTimers | undefined {
  const planned = askPlanner(baseline, baseline, model);
  if (!planned?.timers || !isKnown(model, 'electionTimeoutMs')) return undefined;
  const chosen = searchTimers(planned.inputs, planned.delays, baseline.settings.nodes)?.timers;
  return chosen && !findIntolerableStall(baseline, getSafeStallMs(chosen), model) ? chosen : undefined;
}

/** Returns a sentence about a delay in the input that rules out a shorter timeout, whatever the system. */
export function findIntolerableStall(
  baseline: Variant,
  toleratedMs: number,
  { system, delays }: IncidentModel,
): string | undefined {
  if (toleratedMs >= getToleratedStallMs(baseline.settings, system)) return undefined;
  const stallMs = [...delays.stallsMs, delays.slowestSyncMs].find((ms) => ms > toleratedMs);
  if (stallMs !== undefined)
    return `A node or its disk stalled for ${formatMilliseconds(stallMs)}. On machines that stall, a shorter timeout causes more elections.`;
  const breakMs = delays.breaksMs.find((ms) => ms === null || ms > toleratedMs);
  if (breakMs === undefined) return undefined;
  return `${breakMs === null ? 'The logs suggest a break of the network' : `The network broke for ${formatMilliseconds(breakMs)}`}. On such a network, a shorter timeout causes more elections.`;
}

/** Returns why the planner rejects the change, or undefined if it does not. */
export function findPlannerObjection(
  baseline: Variant,
  variant: Variant,
  model: IncidentModel,
): string | undefined {
  const [before, after] = [baseline.settings, variant.settings];
  const planned = askPlanner(baseline, variant, model);
  if (planned === undefined) return checkOtherSystem(before, after, model);
  const { inputs, delays, timers } = planned;
  const { system } = inputs.request;
  const [size] = listExceededLimits(system, { members: after.nodes, roundTripMs: 0, slowFsyncMs: 0 });
  if (size !== undefined && after.nodes > before.nodes) return size;
  if (model.logged && before.profile !== after.profile)
    return `${PLAN_SYSTEM_NAMES[system]} has no setting that gives it another profile.`;
  if (!changesTimers(baseline, variant)) return undefined;
  return timers === undefined
    ? `${PLAN_SYSTEM_NAMES[system]} has no setting that gives these timeouts.`
    : explainRejection(inputs, delays, after.nodes, timers);
}

/** A shorter timeout in a system that the planner lacks must leave as much room for the network and the disk as in etcd. */
function checkOtherSystem(
  before: WhatIfSettings,
  { electionTimeoutMs: { min } }: WhatIfSettings,
  { delays }: IncidentModel,
): string | undefined {
  if (min >= before.electionTimeoutMs.min) return undefined;
  const { roundTripMs, slowestSyncMs: fsyncMs } = delays;
  // This heartbeat interval is always within etcd's limits, and divides the timeout exactly.
  const timers = { heartbeatMs: min / 8, electionMs: min };
  return checkTimers(timers, { roundTripMs, fsyncMs, electionSyncs: readSyncCounts('etcd').perElection })
    .problems[0];
}

/** Returns undefined unless the current timers are known, and the real system can set everything in the change. */
export function createChangeSetting(
  baseline: Variant,
  variant: Variant,
  model: IncidentModel,
): Partial<PlanSetting> | undefined {
  const { inputs, timers } = askPlanner(baseline, variant, model) ?? {};
  const { distribution, lacksPreVote } = model.logged ?? {};
  const changed = listChangedOptions(baseline, variant);
  const settable = model.system === 'etcd' && !lacksPreVote ? [...TIMERS, 'preVote'] : TIMERS;
  if (!inputs || !isKnown(model, 'electionTimeoutMs')) return undefined;
  if (changed.length === 0 || changed.some((name) => !settable.includes(name))) return undefined;
  const preVote = changed.includes('preVote') ? variant.settings.preVote === true : undefined;
  if (!changesTimers(baseline, variant))
    return createSetting(inputs, inputs.currentTimers, { distribution, preVote });
  const isChosen = timers && isDeepStrictEqual(timers, chooseTimers(baseline, model));
  return isChosen && getHeartbeatMs(timers) === variant.settings.heartbeatMs
    ? createSetting(inputs, timers, { distribution, preVote })
    : { instructions: 'There is no setting to paste, because the planner would not choose these timers.' };
}

/** For a shorter timeout, returns the conditions on which the planner accepts it. Logs show no round trips. */
export function listLoweringConditions(baseline: Variant, variant: Variant, model: IncidentModel): string[] {
  const { timers, delays } = askPlanner(baseline, variant, model) ?? {};
  if (!timers || !delays || variant.settings.electionTimeoutMs.min >= baseline.settings.electionTimeoutMs.min)
    return [];
  const roundTripMs = model.logged ? getAcceptedRoundTripMs(timers) : delays.roundTripMs;
  return [
    `your fsyncs take under ${formatMilliseconds(getAcceptedFsyncMs(timers, { ...delays, roundTripMs }), 'down')}`,
    ...(model.logged ? [`your round trips under ${formatMilliseconds(roundTripMs, 'down')}`] : []),
  ];
}

/** Names the planner's choice, if that moves the timeout in the same direction as the change but to other timers. */
export function describePlannedTimeout(
  baseline: Variant,
  variant: Variant,
  model: IncidentModel,
): string | undefined {
  const chosen = chooseTimers(baseline, model);
  const { timers } = askPlanner(baseline, variant, model) ?? {};
  if (!chosen || !timers || isDeepStrictEqual(chosen, timers)) return undefined;
  const currentMs = baseline.settings.electionTimeoutMs.min;
  if ((getTimeoutMs(chosen) - currentMs) * (getTimeoutMs(timers) - currentMs) <= 0) return undefined;
  const setting =
    'multiplier' in chosen
      ? `a multiplier of ${chosen.multiplier}`
      : `a timeout of ${formatMilliseconds(chosen.electionMs)} and a heartbeat interval of ${chosen.heartbeatMs} ms`;
  return `For such delays, the planner chooses ${setting}. Its aim is the shortest timeout that avoids needless and failed elections.`;
}

/** Returns what to know before a recommended change is applied to a real system. */
export function listPreconditions(baseline: Variant, variant: Variant, model: IncidentModel): string[] {
  const [before, after] = [baseline.settings, variant.settings];
  const conditions = listLoweringConditions(baseline, variant, model);
  const addsPreVote = after.preVote && !before.preVote;
  return [
    conditions.length > 0 &&
      `One incident does not show your slowest syncs and links. First check that ${formatList(conditions)}.`,
    toPlanSystem(model.system) !== undefined &&
      after.nodes > before.nodes &&
      !isBetterLayout(toPlanZones(variant.draft).zones, toPlanZones(baseline.draft).zones) &&
      'Add them if you need to survive more failures at once. The planner adds no nodes, because it does not assume that need.',
    addsPreVote &&
      model.system === 'etcd' &&
      `PreVote needs etcd 3.4 or later${model.logged?.lacksPreVote ? ', so upgrade first' : ''}.`,
    addsPreVote &&
      usesMultiplier(model.system) &&
      'PreVote needs a version with hashicorp/raft 1.7 or later, where it is on by default.',
  ].filter((one) => typeof one === 'string');
}
