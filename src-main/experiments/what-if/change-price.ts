/** Says what a change costs. */
import { formatMilliseconds } from '../../text/time-format.ts';
import { pluralize } from '../../text/words.ts';
import type { WhatIfSettings } from '../model/what-if.ts';
import { resolveInputs } from '../plan/inputs.ts';
import { describeTolerance, describeToleratedFailures } from '../plan/layout-advice.ts';
import { simulateWrites } from '../plan/layout-rows.ts';
import { describeSideEffects, formatChangedMs } from '../plan/timer-advice.ts';
import { askPlanner, ELECTION_OPTIONS, getToleratedStallMs, listChangedOptions } from './change-advice.ts';
import { isKnown, type IncidentModel } from './incident-model.ts';
import { toPlanSystem, toPlanZones } from './system-settings.ts';
import type { Variant } from './variant.ts';
import { getQuorumSize, readQuorums } from '../../trace/model/quorums.ts';

export function describePrice(baseline: Variant, variant: Variant, model: IncidentModel): string {
  const [before, after] = [baseline.settings, variant.settings];
  const isOther = listChangedOptions(baseline, variant).some((name) => !ELECTION_OPTIONS.includes(name));
  const prices = [
    ...listSizePrices(baseline, variant),
    ...listTimerPrices(baseline, variant, model),
    after.preVote && !before.preVote && 'Each election takes one more round trip.',
    before.preVote && after.preVote === false && 'A node that rejoins can depose a healthy leader.',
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

function listSizePrices(baseline: Variant, variant: Variant): (string | false)[] {
  const [before, after] = [baseline.settings.nodes, variant.settings.nodes];
  const [given, chosen] = [toPlanZones(baseline.draft).zones, toPlanZones(variant.draft).zones];
  if (after < before)
    return given.length > 1 ? describeTolerance(given, chosen) : [describeToleratedFailures(given, chosen)];
  const countDisks = ({ settings, options }: Variant): number =>
    getQuorumSize(settings.nodes, readQuorums(options).commit);
  return [
    after > before && `${pluralize(after - before, 'more machine')}.`,
    variant.writePrice ??
      (countDisks(variant) > countDisks(baseline) &&
        `Each write waits for ${countDisks(variant)} disks instead of ${countDisks(baseline)}.`),
  ];
}

function listTimerPrices(baseline: Variant, variant: Variant, model: IncidentModel): (string | false)[] {
  const [before, after] = [baseline.settings, variant.settings];
  const timeout = (one: WhatIfSettings): number => one.electionTimeoutMs.min;
  const tolerated = (one: WhatIfSettings): number => getToleratedStallMs(one, model.system);
  const spread = (one: WhatIfSettings): number => one.electionTimeoutMs.max - timeout(one);
  const compare = (read: typeof timeout): string => formatChangedMs(read(before), read(after));
  const [isLonger, isShorter] = [timeout(after) > timeout(before), tolerated(after) < tolerated(before)];
  if (!isKnown(model, 'electionTimeoutMs'))
    return [
      isLonger && 'A crashed leader goes unnoticed for longer.',
      isShorter && 'More needless elections.',
    ];
  const planned = askPlanner(baseline, variant, model);
  return [
    isLonger && `A crashed leader goes unnoticed for about ${compare(timeout)}.`,
    isLonger && planned?.timers !== undefined && describeSideEffects(planned.inputs, planned.timers),
    isShorter && `More needless elections: a leader survives a stall of only ${compare(tolerated)}.`,
    spread(after) < spread(before) && timeout(after) >= timeout(before) && 'Split votes become more likely.',
    after.heartbeatMs < before.heartbeatMs && 'More heartbeats.',
  ];
}

/** For more members in several zones, adds the planner's write latency with the leader in the zone that loses most. */
export async function addWritePrice(
  baseline: Variant,
  variant: Variant,
  model: IncidentModel,
): Promise<Variant> {
  const { zones, roundTrips } = toPlanZones(baseline.draft);
  if (zones.length < 2 || variant.settings.nodes <= baseline.settings.nodes) return variant;
  const system = toPlanSystem(model.system);
  const inputs = resolveInputs({ system: system ?? 'etcd', zones, roundTrips });
  const [before, after] = await Promise.all([
    simulateWrites(inputs, zones),
    simulateWrites(inputs, toPlanZones(variant.draft).zones),
  ]);
  const [worst] = Object.entries(after)
    .map(([zone, ms]) => ({ zone, ms, beforeMs: before[zone] ?? ms }))
    .sort((a, b) => b.ms / b.beforeMs - a.ms / a.beforeMs);
  if (worst === undefined || worst.ms <= worst.beforeMs) return variant;
  return {
    ...variant,
    writePrice: `With the leader and the client in zone ${worst.zone} and fsyncs of ${formatMilliseconds(inputs.fsyncMs)}, the median write${system ? '' : ' of etcd'} takes ${formatChangedMs(worst.beforeMs, worst.ms)}.`,
  };
}
