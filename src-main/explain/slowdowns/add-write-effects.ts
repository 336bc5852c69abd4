/** Gives every fault and incident of a run its effect on writes. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { Span } from '../../formats/model/lane-picture.ts';
import type {
  DescribedSlowdown,
  Slowdown,
  UnknownEffectReason,
  WriteEffect,
} from '../../formats/model/slowdowns.ts';
import { hasClientTimes } from '../../trace/model/coverage/coverage.ts';
import { blocksLink, haltsNode } from '../../trace/model/faults/effects.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { readRunTimers } from '../causes/run-timers.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import {
  compareWrites,
  FEW_WRITES_MIN,
  hasHigherMedian,
  measureWrites,
  WRITES_MIN,
} from './compare-writes.ts';
import {
  describeEffectInRow,
  describeSlowdown,
  formatSlowdownTitle,
  getTypicalAnswerMs,
  sortLargestFirst,
} from './describe-slowdowns.ts';
import { addBaselines, type ComparedPeriod } from './add-baselines.ts';
import { findSlowdowns } from './find-slowdowns.ts';
import { loadPeriods } from './load-periods.ts';
import { measureMedians } from './measure-slowdown.ts';
import { summarizeCauses } from '../summary/cause-sentences.ts';
import { isOnlyInjected } from '../summary/incident.ts';
import { listClaimedOutages } from '../summary/leaderless-time.ts';
import { listLeaderDownFaults } from '../summary/leader-down.ts';
import { narrowSuspects } from './slow-parts.ts';

type Fault = Incident['faults'][number];

interface MeasuredWrites {
  readonly periods: readonly ComparedPeriod[];
  readonly slowdowns: readonly Slowdown[];
}

interface Measured extends MeasuredWrites {
  readonly run: RunRows;
  readonly outages: readonly Incident[];
  /** The ids of the faults that took a leader down. */
  readonly leaderDownIds: ReadonlySet<string>;
}

export async function loadSlowdowns(ask: TraceQueryFunction, run: RunRows): Promise<MeasuredWrites> {
  const { info, faults } = run;
  if (!hasWriteTimes(run) || info.operations === 0 || faults.length + run.periods.length === 0)
    return { periods: [], slowdowns: [] };
  const periods = addBaselines(await loadPeriods(ask, run), info);
  return { periods, slowdowns: await narrowSuspects(ask, findSlowdowns(periods, run), run) };
}

export function addWriteEffects(
  listed: readonly Incident[],
  writes: MeasuredWrites,
  run: RunRows,
): { incidents: Incident[]; slowdowns: DescribedSlowdown[] } {
  const outages = listed.filter(({ outage }) => outage !== null);
  const leaderDown = outages.flatMap((outage) => listLeaderDownFaults(outage, run.faults));
  const measured = { ...writes, run, outages, leaderDownIds: new Set(leaderDown.map(({ id }) => id)) };
  const judged = listed.map((incident) => ({
    ...incident,
    faults: incident.faults.map((fault) => ({ ...fault, effect: judgeFault(fault, measured) })),
  }));
  const slowdowns = measured.slowdowns.map((slowdown) => ({
    ...slowdown,
    incident: findIncident(slowdown, listed)?.number ?? null,
    title: formatSlowdownTitle(slowdown),
    text: describeSlowdown(slowdown, run),
  }));
  const ranked = sortLargestFirst(slowdowns);
  const incidents = judged.map((incident) => {
    const own = ranked.filter((slowdown) => slowdown.incident === incident.number);
    return {
      ...incident,
      slowdownRank: own[0] ? ranked.indexOf(own[0]) + 1 : null,
      isQuiet: own.length === 0 && isQuiet(incident),
      row: { ...incident.row, writes: describeEffectInRow(incident, own, run) },
      why: summarizeCauses({ ...incident, causes: selectEffectiveCauses(incident) }, run),
    };
  });
  return { incidents, slowdowns };
}

/** Of the faults that share a row without an outage, only those with an effect are its reason. */
export function selectEffectiveCauses({ kind, faults, causes }: Incident): Incident['causes'] {
  const harmful = faults.filter(({ effect }) => effect.kind !== 'none' && effect.kind !== 'unknown');
  const effective = causes.filter(({ injected }) => harmful.some(({ id }) => injected.includes(id)));
  return kind === 'fault' && effective.length > 0 ? effective : causes;
}

function hasWriteTimes({ info: { coverage, isMissingEvents } }: RunRows): boolean {
  return (
    coverage.clients !== 'none' &&
    hasClientTimes(coverage) &&
    coverage.alignment === undefined &&
    !isMissingEvents
  );
}

function overlaps(a: Span, b: Span): boolean {
  return a.fromNs < (b.toNs ?? Infinity) && b.fromNs < (a.toNs ?? Infinity);
}

function unknown(reason: UnknownEffectReason): WriteEffect {
  return { kind: 'unknown', reason };
}

function judgeFault(fault: Fault, measured: Measured): WriteEffect {
  const { run, outages, slowdowns } = measured;
  if (outages.some((outage) => hasCaused(fault, outage))) return { kind: 'outage' };
  if (outages.some((outage) => hasEnded(fault, outage, run))) return { kind: 'ended-outage' };
  // Another fault may explain the whole outage, but the loss of the leader was not harmless.
  if (measured.leaderDownIds.has(fault.id)) return unknown('outage-suspect');
  if (!hasWriteTimes(run)) return unknown('not-recorded');
  const own = slowdowns.filter(({ faults }) => faults.includes(fault.id));
  if (own.length > 0)
    return { kind: own.every(({ kind }) => kind === 'throughput') ? 'fewer-writes' : 'slower-writes' };
  if (slowdowns.some(({ suspects }) => suspects.includes(fault.id))) return unknown('slowdown-suspect');
  if (run.info.forgotten.some((gone) => overlaps(gone, fault))) return unknown('not-recorded');
  return run.info.operations === 0 ? unknown('no-writes') : judgeUnblamedFault(fault, measured);
}

function hasCaused({ id, targets }: Fault, { causes, faults }: Incident): boolean {
  return causes.some(
    ({ role, injected, node }) =>
      role !== 'alternative' &&
      (injected.includes(id) ||
        (injected.length === 0 &&
          node !== null &&
          targets.includes(node) &&
          faults.some((one) => one.id === id))),
  );
}

/** True if the fault silenced a leader that had been unable to commit for longer than any election timeout. */
function hasEnded({ id, fromNs }: Fault, { claims, lostLeader }: Incident, run: RunRows): boolean {
  // An incident can hold several outages.
  const outage = listClaimedOutages(claims, run.info).findLast((one) => one.fromNs <= fromNs);
  const { fromNs: atNs = fromNs, toNs = null } = outage ?? {};
  const won = run.elections.find(({ electedNs }) => electedNs > fromNs);
  if (won === undefined || toNs === null || won.electedNs > toNs || won.previousLeader !== lostLeader)
    return false;
  if (fromNs - atNs <= readRunTimers(run.info).maxNs || won.firstCandidacyNs < fromNs) return false;
  const silences = (fault: RunRows['faults'][number]): boolean =>
    (haltsNode(fault) && fault.targets.includes(lostLeader ?? '')) ||
    (blocksLink(fault) && fault.targets.some((link) => link.startsWith(`${lostLeader}>`)));
  return run.faults.find((fault) => (fault.toNs ?? Infinity) > fromNs && silences(fault))?.id === id;
}

/** Judges a fault by the times in which it was active outside all slowdowns and outages. */
function judgeUnblamedFault(fault: Fault, { run, outages, periods, slowdowns }: Measured): WriteEffect {
  const free = periods.filter(
    (one) => overlaps(one, fault) && !slowdowns.some((slow) => overlaps(slow, one)),
  );
  const getBaseline = ({ baseline, leader }: ComparedPeriod): ComparedPeriod['baseline'] =>
    baseline?.periods.some((one) => overlaps(one, fault) || (run.info.zones && one.leader !== leader))
      ? undefined
      : baseline;
  const compared = [...Map.groupBy(free, getBaseline)].flatMap(([baseline, alike]) => {
    const stats = baseline && measureWrites(alike.map((one) => omitAftermath(one, slowdowns)));
    return stats ? { stats, baseline, result: compareWrites(stats, baseline) } : [];
  });
  // The end of a fault can cause an outage too, as when a member returns with a higher term.
  const reach = { fromNs: fault.fromNs, toNs: (fault.toNs ?? Infinity) + WINDOW_NS.faultShows };
  const isSuspect = outages.some(
    ({ atNs, toNs, causes }) =>
      overlaps({ fromNs: atNs, toNs }, reach) &&
      causes.some(
        ({ kind, injected }) => injected.includes(fault.id) || (injected.length === 0 && kind !== 'transfer'),
      ),
  );
  if (isSuspect) return unknown('outage-suspect');
  const worse = compared.find(({ result }) => result !== 'same' && result !== 'few-writes');
  if (worse) {
    const { stats, baseline } = worse;
    const medians = measureMedians(stats, baseline);
    return {
      kind: 'unknown',
      reason: 'inconclusive',
      ...(hasHigherMedian(stats, baseline, 0) && medians.duringMs > medians.beforeMs && { medians }),
    };
  }
  const isAloneOnly = slowdowns.some((slowdown) => overlaps(slowdown, fault));
  // A fault can start to matter when the load or the members change, and then no time is comparable.
  const slowMs = Math.min(...free.map((one) => getBaseline(one)?.slowMs.typical ?? Infinity));
  if (
    free.some(
      (one) => !getBaseline(one) && one.stats.count >= FEW_WRITES_MIN && one.stats.getMs(0.5) >= slowMs,
    )
  )
    return unknown('no-baseline');
  if (compared.some(({ result }) => result === 'same')) return { kind: 'none', isAloneOnly };
  if (free.some((one) => !getBaseline(one) && one.stats.count >= WRITES_MIN)) return unknown('no-baseline');
  if (isAloneOnly || [...run.periods, ...run.stalls].some((one) => overlaps(one, fault)))
    return unknown('overlap');
  // A short fault can fall between two writes of a running workload.
  const isWriting = ({ setup, writes }: ComparedPeriod): boolean =>
    writes.length > 0 ||
    (Boolean(setup.workload?.clients) && periods.some((one) => one.setup === setup && one.writes.length > 0));
  return unknown(free.length === 0 || free.some(isWriting) ? 'few-writes' : 'no-writes');
}

/** Leaves out the writes that queued behind those of a slowdown. */
function omitAftermath(period: ComparedPeriod, slowdowns: readonly Slowdown[]): ComparedPeriod {
  const last = slowdowns.findLast(({ toNs }) => toNs <= period.fromNs);
  const calmNs = last ? last.toNs + 2 * getTypicalAnswerMs(last) * 1e6 : 0;
  return { ...period, writes: period.writes.filter(({ atNs }) => atNs >= calmNs) };
}

/** Returns the incident of the slowdown's last fault, or else the one with which the slowdown began. */
function findIncident(
  { faults, suspects, fromNs, leader }: Slowdown,
  incidents: readonly Incident[],
): Incident | undefined {
  const earlier = incidents.filter(({ atNs }) => atNs <= fromNs);
  if (faults.length === 0 && leader !== undefined) return earlier.findLast(({ outage }) => outage !== null);
  const ids = [...faults, ...suspects];
  return incidents.findLast((incident) =>
    incident.faults.some(({ id, toNs }) => (ids.length > 0 ? ids.includes(id) : toNs === fromNs)),
  );
}

function isQuiet(incident: Incident): boolean {
  const isUnnoticed = ({ effect }: Fault): boolean =>
    effect.kind === 'none' || (effect.kind === 'unknown' && effect.reason === 'overlap');
  return isOnlyInjected(incident) && incident.faults.every(isUnnoticed);
}
