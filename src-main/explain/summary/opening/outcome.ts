/** Prints the one sentence below the headline, and the caveats that follow it. */
import { describeUncheckedOperations } from '../../../checks/model/run-verdict.ts';
import { selectClaims } from '../../../formats/model/diagnosis.ts';
import type { Incident, IncidentSummary } from '../../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../../formats/model/slowdowns.ts';
import { formatDuration } from '../../../text/time-format.ts';
import { uncapitalize } from '../../../text/words.ts';
import { hasServerClocks, isClientHistory } from '../../../trace/model/coverage/coverage.ts';
import { getMeasuredEndNs } from '../../../trace/model/outages/outage-tracker.ts';
import { getVocabulary } from '../../../trace/model/protocols/protocols.ts';
import { describeSleeps } from '../../../trace/wording/describe-sleeps.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { describeUncommittedLeaders } from '../../elections/describe-failed-rounds.ts';
import {
  formatSlowdownComparison,
  listSlowdownCaveats,
  sortLargestFirst,
} from '../../slowdowns/describe-slowdowns.ts';
import { formatLongestWait } from '../../wording/client-wait.ts';
import { capitalizeClause, describeInjection } from '../../wording/fault-phrases.ts';
import { pluralize } from '../../wording/format.ts';
import { endsWithStall, isOutage } from '../describe-claims.ts';
import {
  describeOmittedCause,
  findLeadingWait,
  findMainSlowdown,
  findMainWait,
  findOutageSeries,
  isPlanned,
  isVerdictMain,
  selectMainIncidents,
} from './headline.ts';
import { describeGivenLogs } from './given-logs.ts';
import type { RunResult } from './run-result.ts';
import { describeLoggedOutcome } from './logged-outcome.ts';
import { describePendingFaults } from '../fault-sentences.ts';
import { formatTotalTime, listRowOutages, sumOutageRowsNs } from '../leaderless-time.ts';
import { findUnresolved, stopsWrites } from './recovery.ts';
import { countUncommittedLeaders } from '../row-sentence.ts';
import { describeViolationEffect } from './violation-sentences.ts';

export type Outcome = Pick<IncidentSummary, 'outcome' | 'caveats'>;

/** The first sentence is the outcome, and the others are its caveats. */
export function toOutcome([outcome = '', ...caveats]: readonly string[]): Outcome {
  return { outcome, caveats };
}

/** @param coverage The sentences about missing logs and lines. */
export function describeOutcome(result: RunResult, coverage: readonly string[]): Outcome {
  const { info, verdict } = result;
  const sleeps = describeSleeps(info.sleeps);
  if (info.isMissingEvents)
    return toOutcome([
      `The trace shows ${pluralize(result.incidentCount, 'incident')}, but not how the run ended.`,
      ...sleeps,
    ]);
  if (hasServerClocks(info.coverage)) return toOutcome(describeLoggedOutcome(result, coverage));
  const slowdown = findMainSlowdown(result);
  const unchecked = verdict?.ok === true && describeUncheckedOperations(verdict);
  return toOutcome([
    `${capitalizeClause(slowdown ? describeSlowWrites(slowdown, result) : describeRun(result), [{ targets: info.nodes }])}.`,
    ...(slowdown ? listSlowdownCaveats(slowdown) : []),
    ...coverage,
    ...describeGivenLogs(info),
    ...(unchecked ? [`The checks found no violation, but ${unchecked}.`] : []),
    ...sleeps,
  ]);
}

function describeSlowWrites(slowdown: DescribedSlowdown, run: RunResult): string {
  const comparison = formatSlowdownComparison(slowdown, run);
  return slowdown.where
    ? `${comparison}, and ${uncapitalize(slowdown.where.replace(/\.$/, ''))}`
    : comparison;
}

/** Joins how the run ended and the most important thing that the headline leaves out. */
function describeRun(result: RunResult): string {
  if (result.violated.length > 0) return describeAfterViolation(result);
  if (findMainWait(result))
    return ['the other nodes had no outage in that time', describeChecks(result)]
      .filter(Boolean)
      .join(', and ');
  const end = describeRecovery(result) ?? describeHarmlessRun(result);
  const harm = describeFurtherHarm(result);
  const series = findOutageSeries(result);
  const total =
    series && `the outages ${series.omitsTransfers ? 'and planned transfers ' : ''}add up to ${series.total}`;
  const join = (...parts: (string | undefined)[][]): string =>
    parts
      .map((clauses) => clauses.filter(Boolean).join(', and '))
      .filter(Boolean)
      .join('; ');
  if (harm) return join([total, end], [harm]);
  const last = isVerdictMain(result) ? undefined : (describeChecks(result) ?? describeLastLeader(result));
  return join([total], [end, last]) || `the run had ${pluralize(result.incidentCount, 'incident')}`;
}

function describeAfterViolation(result: RunResult): string {
  const { info, dataLoss, incidents, claims } = result;
  const effect = describeViolationEffect(result);
  const open = findUnresolved({ incidents, claims });
  if (dataLoss) {
    const lost = dataLoss.writes === 1 ? 'the lost write' : 'the lost writes';
    const end = open ? describeOpenOutage(open, result) : `the cluster continued without ${lost}`;
    return effect ? `${effect}, and ${end}` : end;
  }
  const outageNs = info.coverage.times === 'exact' ? sumOutageRowsNs(result, info) : 0;
  // A run that stops at its violation may end in the middle of an ordinary change of leader.
  const isBrief = info.coverage.times === 'exact' && outageNs < WINDOW_NS.clientDowntime;
  const end = open
    ? !(isBrief && open.kind === 'leader-lost') && describeOpenOutage(open, result)
    : outageNs >= WINDOW_NS.clientDowntime && describeOutageTime(result);
  return [effect, end].filter(Boolean).join(', but ') || 'the checks list the events that led to it';
}

function describeOutageTime(result: RunResult): string {
  const outages = listRowOutages(result, result.info);
  const time = formatTotalTime(outages, result.info);
  return outages.length === 1 ? `the cluster had an outage of ${time}` : `the outages add up to ${time}`;
}

/** Returns undefined if nothing stopped writes. */
function describeRecovery(result: RunResult): string | undefined {
  const { info, incidents, claims, elections } = result;
  const open = findUnresolved({ incidents, claims });
  if (open) return describeOpenOutage(open, result);
  if (!incidents.some((one) => stopsWrites(one) && !isPlanned(one, info))) return undefined;
  const last = elections.at(-1);
  const endsAtElection =
    info.status !== 'recording' && last?.firstCommitNs === null && info.durationNs - last.electedNs < 1e6;
  return endsAtElection
    ? `the run ended as soon as ${last.leader} had been elected`
    : 'the cluster recovered';
}

function describeOpenOutage(open: Incident, { info }: RunResult): string {
  if (open.recovered === 'no') return 'the cluster had not recovered by the end of the run';
  if (info.status === 'recording') return 'the cluster has not recovered yet';
  const unknown = 'so it is unknown whether the cluster recovered';
  if (open.toNs !== null) {
    const what = endsWithStall(open) ? 'the last stall ended' : 'the last leader took over';
    const leftNs = getMeasuredEndNs(info) - open.toNs;
    if (leftNs <= 0) return `the outage lasted until the last step, ${unknown}`;
    return `${what} only ${formatDuration(leftNs)} before the end of the run, ${unknown}`;
  }
  if (isPlanned(open, info)) return 'the run ends with the shutdown';
  return `${endsWithStall(open) ? 'writes stalled until the end of the trace' : 'no leader is seen before the run ends'}, ${unknown}`;
}

/** Says what the faults did in a run without an outage. */
function describeHarmlessRun({ info, incidents, incidentCount, slowdowns }: RunResult): string | undefined {
  if (incidentCount === 0 && isClientHistory(info.coverage))
    return `it has ${pluralize(info.operations, 'operation')} and records no fault`;
  if (incidentCount === 0)
    return info.coverage.faults === 'full' ? 'no fault was injected' : 'faults are not recorded';
  const effects = incidents.flatMap(({ faults }) => faults.map(({ effect }) => effect));
  // In such a run, an "outage" is the leadership transfer of a graceful stop, which the headline has covered.
  if (effects.length === 0 || slowdowns.length > 0 || effects.some(({ kind }) => kind === 'outage'))
    return undefined;
  const subject = effects.length === 1 ? 'the fault' : 'the faults';
  if (incidentCount === incidents.length && effects.every(({ kind }) => kind === 'none'))
    return `${subject} had no measured effect on writes`;
  const reasons = new Set(effects.flatMap((effect) => (effect.kind === 'unknown' ? effect.reason : [])));
  if (effects.every(({ kind }) => kind === 'unknown') && reasons.size === 1 && reasons.has('no-writes'))
    return `no client was writing during ${subject}`;
  if (
    reasons.has('few-writes') &&
    effects.every(({ kind }) => kind === 'unknown') &&
    [...reasons].every((reason) => reason === 'few-writes' || reason === 'no-writes')
  )
    return `there were too few writes to tell whether ${subject} slowed them`;
  if (reasons.has('no-baseline'))
    return `the effect of ${subject} on writes is unknown, because no comparable time was free of faults`;
  return `the effect of ${subject} on writes is ${reasons.has('inconclusive') ? 'unclear' : 'unknown'}`;
}

/** Returns the gravest of what the headline leaves out. */
function describeFurtherHarm(result: RunResult): string | undefined {
  const { info, incidents, slowdowns } = result;
  const uncommitted = countUncommittedLeaders(incidents.flatMap(({ claims }) => claims));
  const [slowdown] = sortLargestFirst(slowdowns);
  return (
    [
      describeLongWait(result),
      describeOmittedCause(result),
      uncommitted > 0 &&
        `before that, ${describeUncommittedLeaders(uncommitted, getVocabulary(info.protocol, info.coverage))}`,
      describePendingFaults(incidents.flatMap(({ claims }) => claims)),
      slowdown && `in addition, ${uncapitalize(slowdown.title)}`,
    ].find(Boolean) || undefined
  );
}

/** Gives both times if clients waited for much longer than the cluster was unable to commit. */
function describeLongWait(result: RunResult): string | undefined {
  const { longWait: wait, info } = result;
  const isInHeadline =
    findLeadingWait(result) !== undefined &&
    selectMainIncidents(result.incidents, result.info).some(isOutage);
  if (wait === undefined || isInHeadline) return undefined;
  const waited = `clients waited ${formatLongestWait(wait)}`;
  if (wait.outages.length > 0)
    return `${waited}, although ${wait.outages.length === 1 ? 'that outage lasted' : 'the outages in that time add up to'} only ${formatDuration(wait.outageNs)}`;
  const since = `${waited} from ${formatRunTime(info, wait.fromNs)}`;
  return wait.cutOff
    ? `${since} because ${describeInjection(wait.cutOff.fault)}, but the other nodes had no outage in that time`
    : `${since}, which does not count as an outage`;
}

function describeChecks({ verdict }: RunResult): string | undefined {
  return verdict?.ok === true && !describeUncheckedOperations(verdict)
    ? 'the checks found no violation'
    : undefined;
}

function describeLastLeader({ info, claims }: RunResult): string | undefined {
  const node = selectClaims(claims, 'last-leader')[0]?.node;
  return node && `${node} ${info.status === 'recording' ? 'is the leader now' : 'was the leader at the end'}`;
}
