/** Makes the model of an incident in a trace, for the window and for `what-if`. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { isSafetyRule } from '../../experiments/trials/rule-checks.ts';
import { SMALLEST_DIFFERENCE } from '../../experiments/what-if/compare-samples.ts';
import { NoModelError, type IncidentModel } from '../../experiments/what-if/incident-model.ts';
import { setsOtherOptions } from '../../experiments/what-if/prepare-draft.ts';
import type { ClusterChange } from '../../experiments/what-if/variants.ts';
import { sortWorstFirst } from '../../explain/summary-layout/sort-worst-first.ts';
import { loadIncidents, type RunIncidents } from '../../explain/summary/load-incidents.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { composeIncidentScenario, stringifyScenario } from '../../scenarios/incidents/compose-scenario.ts';
import type { IncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { listIncidentEntries } from '../../scenarios/catalogue/gallery-entries.precomputed.ts';
import { pluralize } from '../../text/words.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { getImportFormat } from '../../trace/model/coverage/imported.ts';
import { isUserProgram } from '../../trace/model/coverage/run-system.ts';
import { readDisplayNames, withDisplayNames } from '../../trace/model/display-names.ts';
import { isIdleFault, slowsWrites } from '../../trace/model/faults/effects.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { getMessageTypeInfo } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { describeIncident, InvalidTimersError, modelLogs } from './model-logs.ts';
import { loadObservedDelays } from './observed-delays.ts';
import { listRecordedScenarios } from './recorded-scenarios.ts';
import { selectEffectiveCauses } from '../../explain/slowdowns/add-write-effects.ts';

/** The run has no incident with the requested number. */
export class UnknownIncidentError extends NoModelError {}

export interface ModelRequest {
  readonly incident?: number | undefined;
  /** The user's own change. The model must then suit any timeout, and not only half and twice the original one. */
  readonly change?: ClusterChange | undefined;
  /** The cluster's timers in the form of `plan --timers`, for logs that do not state them. */
  readonly timers?: string | undefined;
  /** True if the trace is one simulation of a scenario, and the question is about that scenario. */
  readonly isScenario?: boolean;
}

export const GIVEN_LOGS_REASON =
  'This run starts from given logs with its timers stopped, so there are no other settings to compare.';
export const MANY_GROUPS_REASON =
  'A cluster with many Raft groups takes too long to simulate with every change. Write an experiment with the measure unavailable instead.';
export const OWN_PROGRAM_REASON = 'The lab cannot simulate your own program, or change its settings.';

/** @throws NoModelError */
export async function modelRun(askById: TraceQueryFunction, request: ModelRequest): Promise<IncidentModel> {
  const info = await askById('info', {});
  const obstacle = findObstacle(info);
  if (obstacle !== undefined) throw new NoModelError(obstacle);
  if (request.timers !== undefined && !hasServerClocks(info.coverage))
    throw new InvalidTimersError(
      'Only server logs need this, because a run or a scenario states its timers. To try other timers, use --option.',
    );
  const ask = withDisplayNames(askById, readDisplayNames(info.options));
  const loaded = await loadIncidents(ask);
  const chosen = loaded.incidents.find(({ number }) => number === request.incident);
  if (request.incident !== undefined && chosen === undefined)
    throw new UnknownIncidentError(
      `The diagnosis has ${pluralize(loaded.count, 'incident')}, and does not list incident ${request.incident}.`,
    );
  if (hasServerClocks(info.coverage))
    return modelLogs(ask, loaded, chosen ?? sortWorstFirst(loaded.incidents, info)[0], {
      timers: request.timers,
      isBrief: !request.change,
    });
  const delays = await loadObservedDelays(ask, loaded);
  return { ...(await modelRecording(askById, info, loaded, chosen, request)), delays };
}

function findObstacle(info: TraceInfo): string | undefined {
  if (hasServerClocks(info.coverage)) return undefined;
  if (getImportFormat(info.options) !== undefined)
    return 'This import does not show the cluster’s settings and faults. Use the logs of its nodes.';
  if (info.groups !== undefined) return MANY_GROUPS_REASON;
  if (info.givenLogs !== undefined) return GIVEN_LOGS_REASON;
  if (isUserProgram(info.system)) return OWN_PROGRAM_REASON;
  if (info.profile === 'simulation')
    return 'This run follows a random schedule, whose faults cannot be repeated with other settings.';
  return undefined;
}

async function modelRecording(
  ask: TraceQueryFunction,
  info: TraceInfo,
  { run, incidents: listed, count }: RunIncidents,
  asked: Incident | undefined,
  { isScenario = false, change }: ModelRequest,
): Promise<Omit<IncidentModel, 'delays'>> {
  const famous = findFamousIncident(info.scenario);
  const { outages: all } = await ask('outages', {});
  const { findings } = await ask('findings', {});
  // A change can make the cluster send what the run did not. The usual changes affect only elections.
  const maySendMore = setsOtherOptions(change) || (change?.profile ?? change?.protocol) !== undefined;
  const unsent = run.unsentMessages.filter((type) => !maySendMore && !getMessageTypeInfo(type)?.isElection);
  const idle = run.faults.filter((fault) => isIdleFault(fault, unsent)).map(({ id }) => id);
  const incidents = listed.filter(
    ({ kind, faults }) => kind !== 'fault' || faults.some(({ id }) => !idle.includes(id)),
  );
  const others = count - 1 - (listed.length - incidents.length);
  const slowdowns = listSlowIncidents(incidents, run);
  const isNegligible = (some: typeof all): boolean =>
    some.every((one) => one.toNs !== null) &&
    sumDurationsNs(some, info.durationNs) / 1e6 < SMALLEST_DIFFERENCE.unavailable;
  // The latency measure begins at the last fault, so a run without an outage is reduced to its worst slowdown.
  const isReduced = isNegligible(all) && findings.length === 0 && others > 0 && famous === undefined;
  const only = asked ?? (isReduced ? slowdowns[0] : undefined);
  const worst = only ?? sortWorstFirst(incidents, info)[0] ?? listed[0];
  const recorded = await listRecordedScenarios(
    ask,
    info,
    others > 0 ? only : undefined,
    incidents,
    change !== undefined,
    unsent,
  );
  const { written, timed, fromNs, toNs } = recorded;
  const outages = all.filter((one) => one.fromNs >= fromNs && one.fromNs < toNs);
  const violations = findings.filter(({ rule, atNs }) => isSafetyRule(rule) && atNs >= fromNs && atNs < toNs);
  const violatedRules = [...new Set(violations.map(({ rule }) => rule))];
  if (worst === undefined && violatedRules.length === 0)
    throw new NoModelError('This run has no fault, outage or violation, so there is nothing to improve.');
  const isEndless = outages.some((one) => one.toNs === null);
  const ms = sumDurationsNs(outages, info.durationNs) / 1e6;
  const prefersWritten = isScenario || violatedRules.length > 0;
  const slow = slowdowns.find(({ outage }) => outage === null);
  const hint = slow
    ? ` Only outages are compared; for slow writes, choose incident ${slow.number}, at ${slow.row.when}.`
    : '';
  const scope = only ? '' : ` The model includes the rest of the run.${hint}`;
  const what =
    worst && violatedRules.length === 0
      ? `${describeIncident(worst)}${others > 0 ? scope : ''}`
      : `The run violated ${formatRuleNames(violatedRules)}.`;
  return {
    source: isScenario ? 'scenario' : 'trace',
    incident: only?.number ?? null,
    scenarios: (prefersWritten ? [written, timed] : [timed, written]).filter((one) => one !== undefined),
    famous: famous?.name ?? null,
    system: info.system?.id ?? findSystemOfProfile(info),
    names: Object.fromEntries(readDisplayNames(info.options)),
    ...(only && others > 0 && { incidentCount: count }),
    description: famous?.mechanism ?? (isScenario ? `In one run: ${what}` : what),
    cause:
      (worst && selectEffectiveCauses(worst))?.find(
        ({ injected }) => injected.length === 0 || injected.some((id) => !idle.includes(id)),
      )?.kind ?? null,
    observed: isScenario ? null : { ms, isLowerBound: isEndless },
    skippedMs: recorded.getSkippedMs(outages),
    isEndless,
    isSlowdown: isNegligible(outages) && worst !== undefined && slowdowns.includes(worst),
    violatedRules,
  };
}

/**
 * Returns the incidents with a slowdown, the largest first. They are followed by those whose faults can slow writes
 * but could not be judged in this run, because the model has its own clients.
 */
function listSlowIncidents(incidents: readonly Incident[], { faults }: RunIncidents['run']): Incident[] {
  const slowing = new Set(faults.filter(slowsWrites).map(({ id }) => id));
  const isUnjudged = ({ isQuiet, faults: own }: Incident): boolean =>
    !isQuiet && own.some(({ id, effect }) => effect.kind !== 'none' && slowing.has(id));
  return incidents
    .filter((incident) => incident.slowdownRank !== null || isUnjudged(incident))
    .sort((a, b) => (a.slowdownRank ?? Number.MAX_VALUE) - (b.slowdownRank ?? Number.MAX_VALUE));
}

/** Returns the famous incident that has exactly this scenario. */
function findFamousIncident(scenario: string | null): IncidentEntry | undefined {
  // This only saves composing every incident for other scenarios.
  if (!scenario?.includes('group: Incidents')) return undefined;
  return listIncidentEntries().find(
    (entry) => stringifyScenario(composeIncidentScenario({ entry, isFixed: false })) === scenario,
  );
}

/** Returns the real system that a profile imitates, if any. */
function findSystemOfProfile({ profile, protocol }: TraceInfo): string | null {
  return protocol !== 'raft' || /^(raft-paper|workshop)/.test(profile)
    ? null
    : profile.replace('-documented', '');
}
