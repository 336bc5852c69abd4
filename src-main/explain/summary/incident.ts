/** Builds one incident: its claims and causes, their sentences, and the effect on clients. */
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import type { Incident, Recovered } from '../../formats/model/incidents.ts';
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { roundToStep, type Rounding } from '../../text/time-format.ts';
import { toUtcTimestamp } from '../../text/utc-time.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { findCauses } from '../causes/find-causes.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatRunTime, getDefaultTimeScale } from '../drawing/ruler.ts';
import { dropTimeUnit, getBoundRounding } from '../wording/time.ts';
import { showsStalls, hasClientTimes, hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import { summarizeCauses } from './cause-sentences.ts';
import { claimIncident } from './claims.ts';
import {
  describeClientImpact,
  describeUnknownImpact,
  explainLongWait,
  explainWaitByOutage,
  getWaitNs,
  omitSlowWrite,
  repeatsOutage,
} from './client-effect.ts';
import {
  describeClaims,
  endsWithRelapse,
  endsWithStall,
  isAboutLeader,
  isOutage,
} from './describe-claims.ts';
import { isStillDown, isUnsealed, listFailedOutages, listSeparatedMembers } from './failed-members.ts';
import { findStartBound, isDated, selectFaults } from './fault-sentences.ts';
import type { IncidentRows, RunRows } from './find-incidents.ts';
import { putExplainedFirst } from './incident-title.ts';
import { hasTakenLeaderDown } from './leader-down.ts';
import { sumLeaderlessTime, sumOutageTime } from './leaderless-time.ts';
import { costsQuorumAt } from '../causes/voter-history.ts';

/** Returns the incident without its evidence, and without the effects that `addWriteEffects` measures. */
export async function describeIncident(
  ask: TraceQueryFunction,
  rows: IncidentRows,
  number: number,
  run: RunRows,
  slowdowns: readonly Slowdown[],
): Promise<Incident> {
  const { info } = run;
  const incident = await diagnose(ask, rows, run);
  const { kind, atNs, toNs, claims, faults, causes, lostMajority, laterRemedies } = incident;
  const { what, noLeader, outage, ...texts } = describeClaims(putExplainedFirst(incident), info);
  const { when, ...times } = describeStart(incident, info);
  const seen = await loadClientEffect(ask, incident, run, slowdowns);
  return {
    number,
    kind,
    claims,
    causes,
    why: summarizeCauses(incident, run),
    lostMajority,
    ...(laterRemedies && { laterRemedies }),
    recovered: mayRecur(incident, run) ? 'unknown' : judgeRecovery(incident, seen.clients, run),
    row: { when, noLeader, outage, what, writes: '' },
    isQuiet: false,
    slowdownRank: null,
    ...texts,
    atNs,
    toNs,
    ...times,
    lostLeader: rows.periods[0]?.leader ?? null,
    leaderless: isAboutLeader(incident) ? toMeasure(sumLeaderlessTime(claims, info)) : null,
    outage: isOutage(incident) ? toMeasure(sumOutageTime(claims, info)) : null,
    faults: faults.map((fault) => {
      const { id, type, targets, fromNs, toNs: endNs } = fault;
      const effect = { kind: 'unknown', reason: 'not-recorded' } as const;
      return { id, type, targets, fromNs, toNs: endNs, inferred: isInferredFault(fault), effect };
    }),
    ...seen,
    evidence: [],
  };
}

/** An injected fault that began with the outage is no trigger if it made no difference. */
async function diagnose(
  ask: TraceQueryFunction,
  rows: IncidentRows,
  run: RunRows,
): Promise<ClaimedIncident & Pick<Incident, 'causes' | 'lostMajority' | 'laterRemedies'>> {
  const claimed = await claimIncident(ask, rows, run);
  const found = await findCauses(ask, claimed, run);
  const blamed = found.causes.flatMap(({ injected }) => injected);
  const [period] = rows.periods;
  const triggers = rows.triggers.filter(
    (fault) =>
      fault.type === 'crash' || blamed.includes(fault.id) || (period && hasTakenLeaderDown(fault, period)),
  );
  const isRecorded = !hasServerClocks(run.info.coverage);
  const isExplained = blamed.length > 0 || (isRecorded && found.causes[0]?.certainty === 'logged');
  if (!isExplained || triggers.length === rows.triggers.length) return { ...claimed, ...found };
  const starts = [...triggers, ...rows.periods, ...rows.stalls].map(({ fromNs }) => fromNs);
  const atNs = isRecorded ? Math.min(...starts) : rows.atNs;
  return { ...(await claimIncident(ask, { ...rows, triggers, atNs }, run)), ...found };
}

function toMeasure({ ns, certainty, isOpen }: ReturnType<typeof sumOutageTime>): Incident['outage'] {
  if (certainty === 'unknown') return { ms: null, certainty };
  return { ms: ns / 1e6, certainty: isOpen ? 'at-least' : certainty };
}

function isInjected({ kind, faults }: ClaimedIncident): boolean {
  return kind === 'fault' && faults.length > 0 && !faults.some(isInferredFault);
}

/** True if the incident consists of injected faults alone. A crash or a server's warning is more than that. */
export function isOnlyInjected({ kind, faults, causes }: Incident): boolean {
  return (
    kind === 'fault' &&
    faults.length > 0 &&
    faults.every(({ type, inferred }) => !inferred && type !== 'crash') &&
    causes.every(({ warning }) => warning === undefined)
  );
}

function describeStart(
  incident: ClaimedIncident,
  info: TraceInfo,
): Pick<Incident, 'isTimed' | 'utc' | 'time'> & { when: string } {
  const { atNs, claims } = incident;
  const own = selectFaults(claims, 'trigger', 'meanwhile');
  const hasTime = isInjected(incident)
    ? own.every((fault) => isDated(fault, info))
    : info.coverage.times !== 'none';
  if (!hasTime) return { isTimed: false, utc: null, time: 'unknown', when: 'unknown' };
  const bound = own[0]?.fromNs === atNs ? findStartBound(own[0]) : findLossBound(incident);
  const [prefix, rounding] = [bound === undefined ? '' : `${bound} `, getBoundRounding(bound)];
  return {
    isTimed: true,
    utc: (hasServerClocks(info.coverage) && toUtcTimestamp(info.startedAt, atNs)) || null,
    time: `${prefix}${formatRunTime(info, atNs, rounding)}`,
    when: `${prefix}${formatRowTime(atNs, rounding, info)}`,
  };
}

function findLossBound({ claims, atNs }: ClaimedIncident): 'before' | undefined {
  const [loss] = selectClaims(claims, 'leader-lost');
  const isNoticedLate = loss?.happenedEarlier && (loss.how === 'unknown' || loss.outage === 'stalled');
  return isNoticedLate && loss.atNs === atNs ? 'before' : undefined;
}

async function loadClientEffect(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: RunRows,
  slowdowns: readonly Slowdown[],
): Promise<Pick<Incident, 'effect' | 'clients'>> {
  const { info } = run;
  const { coverage, durationNs, forgotten } = info;
  const { atNs, toNs } = incident;
  const range = { fromNs: atNs, toNs: Math.max(toNs ?? durationNs, atNs + 1) };
  const isKept = !forgotten.some((gone) => gone.fromNs < range.toNs && range.fromNs < gone.toNs);
  const isAligned = coverage.alignment === undefined || isInjected(incident);
  if (coverage.clients === 'none' || !isAligned || !isKept)
    return { effect: describeUnknownImpact(isAboutLeader(incident), isKept, info), clients: null };
  const impact = await ask('clientImpact', range);
  const timeouts =
    isAboutLeader(incident) && toNs !== null ? await explainLongWait(ask, impact, toNs, info) : '';
  return {
    effect: describeClientImpact(
      isOutage(incident) ? impact : { ...impact, longestWait: omitSlowWrite(impact.longestWait, slowdowns) },
      isOutage(incident) ? timeouts : explainWaitByOutage(impact, run),
      info,
      isOutage(incident) && repeatsOutage(impact.longestWait, run),
    ),
    clients: {
      acknowledged: impact.ok,
      failed: impact.fail,
      unknown: impact.unknown + impact.open,
      longestWaitMs: hasClientTimes(coverage) ? getWaitNs(impact) / 1e6 : null,
    },
  };
}

/** Formats a time of day to the second, with its date if the run spans several days, or a time in the run. */
export function formatRowTime(atNs: number, rounding: Rounding, info: TraceInfo): string {
  const scale = getDefaultTimeScale(info);
  const text = formatRunTime(info, atNs, rounding);
  if (scale.writeDay === undefined) return text;
  const time = dropTimeUnit(text);
  const dayNs = rounding === 'up' ? scale.zeroNs + roundToStep(atNs - scale.zeroNs, 1e9, 'up') : atNs;
  return scale.writeDay(0) === scale.writeDay(info.durationNs) ? time : `${scale.writeDay(dayNs)} ${time}`;
}

/** One commit just before the trace ends is no recovery while the fault behind a recurring outage is still active. */
function mayRecur(
  incident: Pick<Incident, 'claims' | 'causes' | 'toNs'>,
  { info, faults }: RunRows,
): boolean {
  const { causes, toNs } = incident;
  if (toNs === null || info.durationNs - toNs >= WINDOW_NS.stable) return false;
  // A leader that was down or cut off outright is not lost a second time.
  const recurring = causes.filter(
    ({ certainty }) => endsWithStall(incident) || (endsWithRelapse(incident) && certainty !== 'logged'),
  );
  return faults.some(
    (fault) => fault.toNs === null && recurring.some(({ injected }) => injected.includes(fault.id)),
  );
}

function judgeRecovery(incident: ClaimedIncident, clients: Incident['clients'], run: RunRows): Recovered {
  const { kind, toNs, claims, faults } = incident;
  const { coverage, durationNs } = run.info;
  if (kind === 'fault' && listSeparatedMembers(incident, run).length > 0) return 'no';
  const down = listFailedOutages({ claims }).filter((outage) => isStillDown(outage, run));
  const hasNoQuorum =
    coverage.clusterSize === undefined &&
    costsQuorumAt(
      run,
      durationNs,
      'elect',
      down.map(({ node }) => node),
    );
  if (toNs === null && down.length > 0 && (hasNoQuorum || !isOutage({ kind }))) return 'no';
  if (toNs === null) return judgeOpenIncident(incident, clients, run);
  if (kind === 'crash-loop') return durationNs - toNs > WINDOW_NS.loopUptime ? 'yes' : 'unknown';
  if (kind === 'no-leader') return claims.some(({ type }) => type === 'leader-elected') ? 'yes' : 'unknown';
  if (faults.length === 0 && isUnsealed({ claims }, run)) return 'yes';
  // Warnings merely cease, which does not show that their cause is gone.
  return isOutage({ kind }) || kind === 'space-alarm' || faults.length > 0 ? 'yes' : 'unknown';
}

function judgeOpenIncident(
  incident: ClaimedIncident,
  clients: Incident['clients'],
  { info: { coverage, status, elections, protocol }, periods, stalls }: RunRows,
): Recovered {
  const wasNeverLed = elections === 0 && coverage.roles === 'full' && !isLeaderlessProtocol(protocol);
  // A cluster can work while a fault lasts, but only its clients show that it does.
  if (isInjected(incident) && !wasNeverLed && [...periods, ...stalls].every(({ toNs }) => toNs !== null))
    return showsStalls(coverage) && clients?.acknowledged ? 'yes' : 'unknown';
  return status === 'complete' && coverage.faults === 'full' ? 'no' : 'unknown';
}
