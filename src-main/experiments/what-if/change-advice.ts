/** Says what a change costs, whether it is within the planner's limits, and how to apply it. */
import { majoritySize } from '../../consensus/members.ts';
import { listOverruledOptions } from '../../scenarios/system-setup.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { PLAN_SYSTEM_NAMES } from '../model/plan-request.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import { readSyncCounts } from '../plan/syncs.ts';
import { formatChangedMs, formatFlags } from '../plan/timer-advice.ts';
import { checkTimers, getHeartbeatMs, getLeaderLeaseMs, getToleratedFsyncMs } from '../plan/timers.ts';
import { listExceededLimits, VENDOR_LIMITS } from '../plan/vendor-limits.ts';
import type { IncidentModel } from './incident-model.ts';
import { toPlanSystem, toPlanTimers, usesMultiplier } from './system-settings.ts';
import type { Variant } from './variants.ts';

const TIMERS = ['electionTimeoutMs', 'heartbeatMs'];
/** The options whose price the lab knows. */
export const ELECTION_OPTIONS: readonly string[] = [...TIMERS, 'preVote', 'checkQuorum'];

function listChangedOptions(before: Variant, after: Variant): string[] {
  return listOverruledOptions(Object.keys(after.options), before.options, after.options);
}

function changesTimers(before: Variant, after: Variant): boolean {
  return listChangedOptions(before, after).some((name) => TIMERS.includes(name));
}

/** Returns the longest silence of a leader after which it is sure to be the leader still. */
function getToleratedStallMs(settings: WhatIfSettings, system: string | null): number {
  const { electionTimeoutMs, heartbeatMs } = settings;
  const timers = usesMultiplier(system) ? toPlanTimers('nomad', settings) : undefined;
  return (timers ? getLeaderLeaseMs(timers) : electionTimeoutMs.min) - heartbeatMs;
}

export function describePrice(baseline: Variant, variant: Variant, { system }: IncidentModel): string {
  const [before, after] = [baseline.settings, variant.settings];
  const compare = (read: (one: WhatIfSettings) => number): string =>
    formatChangedMs(read(before), read(after));
  const tolerated = (one: WhatIfSettings): number => getToleratedStallMs(one, system);
  const spread = ({ electionTimeoutMs: { min, max } }: WhatIfSettings): number => max - min;
  const failures = ({ nodes }: WhatIfSettings): number => nodes - majoritySize(nodes);
  const added = after.nodes - before.nodes;
  const [quorumBefore, quorumAfter] = [majoritySize(before.nodes), majoritySize(after.nodes)];
  const isOther = listChangedOptions(baseline, variant).some((name) => !ELECTION_OPTIONS.includes(name));
  const prices = [
    added > 0 && `${added} more ${added === 1 ? 'machine' : 'machines'}.`,
    quorumAfter > quorumBefore && `Each write waits for ${quorumAfter} disks instead of ${quorumBefore}.`,
    failures(after) < failures(before) &&
      `The number of failures that the cluster survives falls from ${failures(before)} to ${failures(after)}.`,
    after.electionTimeoutMs.min > before.electionTimeoutMs.min &&
      `A crashed leader goes unnoticed for about ${compare((one) => one.electionTimeoutMs.min)}.`,
    tolerated(after) < tolerated(before) &&
      `More needless elections: a leader survives a stall of only ${compare(tolerated)}.`,
    spread(after) < spread(before) &&
      after.electionTimeoutMs.min >= before.electionTimeoutMs.min &&
      'Split votes become more likely.',
    after.heartbeatMs < before.heartbeatMs && 'More heartbeats.',
    after.preVote && !before.preVote && 'Each election takes one more round trip.',
    before.preVote && after.preVote === false && 'A member that rejoins can depose a healthy leader.',
    after.checkQuorum &&
      !before.checkQuorum &&
      'A leader steps down whenever a quorum is silent for one election timeout.',
    before.checkQuorum && after.checkQuorum === false && 'A leader that cannot commit may keep its role.',
    after.protocol === before.protocol
      ? isOther && 'The lab does not know the price of the other options.'
      : 'The lab does not know the price of another protocol.',
  ];
  return prices.filter(Boolean).join(' ') || 'The lab does not know its price.';
}

/** Returns a sentence about the first limit that the change exceeds, or undefined if it is within all of them. */
export function findExceededLimit(
  baseline: Variant,
  variant: Variant,
  model: IncidentModel,
): string | undefined {
  const [before, after] = [baseline.settings, variant.settings];
  const isShorter = getToleratedStallMs(after, model.system) < getToleratedStallMs(before, model.system);
  const delay = isShorter ? findIntolerableDelay(after, model) : undefined;
  const system = toPlanSystem(model.system);
  if (delay !== undefined || system === undefined || before.profile !== after.profile) return delay;
  const [size] = listExceededLimits(system, { members: after.nodes, roundTripMs: 0, slowFsyncMs: 0 });
  if (size !== undefined && after.nodes > before.nodes) return size;
  if (!changesTimers(baseline, variant) || toPlanTimers(system, before) === undefined) return undefined;
  const timers = toPlanTimers(system, after);
  if (timers === undefined) return `${PLAN_SYSTEM_NAMES[system]} has no setting that gives these timeouts.`;
  // A longer timeout suits the network at least as well as the one that it replaces.
  const roundTripMs = isShorter || after.heartbeatMs < before.heartbeatMs ? model.delays.roundTripMs : 0;
  return checkTimers(timers, { roundTripMs, fsyncMs: 0, electionSyncs: 1 }).problems[0];
}

function findIntolerableDelay(
  after: WhatIfSettings,
  { system, delays: { slowestSyncMs: fsyncMs, roundTripMs, stallsMs } }: IncidentModel,
): string | undefined {
  const electionMs = after.electionTimeoutMs.min;
  const toleratedMs = getToleratedStallMs(after, system);
  const delays = {
    roundTripMs,
    fsyncMs,
    electionSyncs: readSyncCounts(toPlanSystem(system) ?? 'etcd').perElection,
  };
  if (!usesMultiplier(system) && electionMs < VENDOR_LIMITS.etcdTimeoutRoundTrips.value * roundTripMs)
    return `A round trip took ${formatMilliseconds(roundTripMs)}, and a timeout needs room for ${VENDOR_LIMITS.etcdTimeoutRoundTrips.value} of them.`;
  if (fsyncMs > 0 && fsyncMs >= getToleratedFsyncMs({ heartbeatMs: 1, electionMs }, delays))
    return `A disk took ${formatMilliseconds(fsyncMs)} for one sync. On such disks, a shorter timeout causes more elections.`;
  const stallMs = stallsMs.find((ms) => ms > toleratedMs);
  return stallMs === undefined
    ? undefined
    : `A member stalled for ${formatMilliseconds(stallMs)}. On machines that stall, a shorter timeout causes more elections.`;
}

/** Returns null unless the real system has a flag for every option that the change sets. */
export function formatChangeFlags(baseline: Variant, variant: Variant, model: IncidentModel): string | null {
  const system = toPlanSystem(model.system);
  const changed = listChangedOptions(baseline, variant);
  const settable = system === 'etcd' ? [...TIMERS, 'preVote'] : TIMERS;
  const { settings } = variant;
  if (system === undefined || settings.protocol !== 'raft') return null;
  if (changed.some((name) => !settable.includes(name))) return null;
  const flags = changed.includes('preVote') ? [`--pre-vote=${settings.preVote}`] : [];
  if (changesTimers(baseline, variant)) {
    const timers = toPlanTimers(system, settings);
    if (timers === undefined || getHeartbeatMs(timers) !== settings.heartbeatMs) return null;
    flags.push(formatFlags(system, timers));
  }
  return flags.join(' ') || null;
}

/** Returns sentences about what to do before a recommended change is applied to a real system. */
export function listPreconditions(
  { settings: before }: Variant,
  { settings: after }: Variant,
  { system }: IncidentModel,
): string[] {
  return [
    toPlanSystem(system) !== undefined &&
      after.electionTimeoutMs.min < before.electionTimeoutMs.min &&
      'One incident does not show your slowest syncs and links. Check this timeout first, under Experiments, “Choose timeouts for my network”, or with the command plan.',
    usesMultiplier(system) &&
      after.preVote &&
      !before.preVote &&
      'PreVote needs a version with hashicorp/raft 1.7 or later, where it is on by default.',
  ].filter((one) => typeof one === 'string');
}
