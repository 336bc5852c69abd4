/** Loads the summary of a run. The Summary view and every report show it, so that they agree. */
import { toRunVerdict, type RunVerdict } from '../../checks/model/run-verdict.ts';
import type { TraceCheckResult } from '../../checks/model/verdict.ts';
import { isLoggingSystemUnknown } from '../../formats/model/import-summary.ts';
import type { Incident, IncidentSummary } from '../../formats/model/incidents.ts';
import { formatDuration } from '../../text/time-format.ts';
import { formatUtcTimestamp } from '../../text/utc-time.ts';
import { getMeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import {
  hasClientTimes,
  hasServerClocks,
  isClientHistory,
  isOpaqueCluster,
} from '../../trace/model/coverage/coverage.ts';
import { countOutcomes } from '../../trace/model/coverage/rule-outcome.ts';
import { formatSystem, getNamedSystem, isUserProgram } from '../../trace/model/coverage/run-system.ts';
import { computeGroupOutages } from '../../trace/model/group-outages.ts';
import { sumDurationsNs, getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import { getProtocolName } from '../../trace/model/protocols/protocols.ts';
import { loadEach } from '../../trace/model/queries/batch-queries.ts';
import type { LongestWait, TraceClientMeasures, TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { pickChangedRules } from '../../trace/model/run-rules.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { countRecordedViolations, formatViolationCount } from '../findings/describe-findings.ts';
import { describeMeasures } from '../wording/describe-measures.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { sortWorstFirst } from '../summary-layout/sort-worst-first.ts';
import { formatList, pluralize } from '../wording/format.ts';
import { getRuleName } from '../wording/verdicts.ts';
import { listFindingNotes, listFindings, type FindingListItem } from '../findings/check-rows.ts';
import { describeSleeps } from '../../trace/wording/describe-sleeps.ts';
import { addSlowParts } from '../slowdowns/slow-parts.ts';
import { addSlowdownsToEffect } from '../slowdowns/describe-slowdowns.ts';
import { buildStory } from '../story/build-story.ts';
import { describeQuietFaults } from '../story/other-faults.ts';
import { accountForWarnings } from './account-warnings.ts';
import { isOutage } from './describe-claims.ts';
import { claimLastLeader } from './claims.ts';
import { omitSlowWrite } from './client-effect.ts';
import { formatTotalTime } from './leaderless-time.ts';
import { loadLongWait } from './opening/long-waits.ts';
import { diagnoseLongestOutage } from './opening/longest-outage.ts';
import { loadEvidence } from './evidence.ts';
import type { RunRows } from './find-incidents.ts';
import { findMainSlowdown, formatHeadline, isOverloadMain } from './opening/headline.ts';
import type { RunResult } from './opening/run-result.ts';
import { getIncidentTitle, putExplainedFirst } from './incident-title.ts';
import { loadIncidents, type RunIncidents } from './load-incidents.ts';
import {
  describeLogCoverage,
  describeMinorWarnings,
  formatClusterSize,
  listProducts,
} from './log-coverage.ts';
import { loadLongestMemberGap } from './opening/member-gap.ts';
import { describeOutcome } from './opening/outcome.ts';
import { loadFirstLeaderWait } from './opening/first-leader.ts';
import { loadFacts } from './opening/load-facts.ts';
import { judgeRunRecovery } from './opening/recovery.ts';
import { addDataLoss, findDataLoss } from './find-data-loss.ts';
import { widenToAllRanges } from './opening/range-summary.ts';
import { listUnknowns } from './unknowns.ts';
import { addBacklog } from './opening/add-backlog.ts';
import { listSimulationCaveats } from './opening/simulation-caveats.ts';
import { addFatesToOpening } from './opening/add-fates.ts';
import { addFatesToEffect } from '../fates/add-fates-to-effect.ts';
import { loadRunFates, toFateFields, type RunFates } from '../fates/load-run-fates.ts';
import { describeSuccesses, loadCasMismatches } from '../wording/operation-totals.ts';
import { addFailedRounds } from './add-failed-rounds.ts';
import { OptionalParts } from './opening/optional-parts.ts';
import { describeSuspendedChecks } from '../../checks/model/suspended-checks.ts';

/** The limit on the incidents that get evidence and a close-up. */
const DETAILED_MAX = 20;
/** With more incidents than this, the opening sentences name only the worst. */
const NAMED_MAX = 4;
const WAITS = 'how long clients waited';

/** @param check The result of checking the trace, or null if there is none. */
export async function loadSummary(
  ask: TraceQueryFunction,
  check: TraceCheckResult | null,
): Promise<IncidentSummary> {
  return summarizeIncidents(ask, await loadIncidents(ask), check && toRunVerdict(check));
}

/**
 * Adds the evidence, the verdict and the sentences about the whole run to its incidents.
 *
 * @param knownFates The fates of the run's writes, if the caller has loaded them.
 */
export async function summarizeIncidents(
  ask: TraceQueryFunction,
  loaded: RunIncidents,
  verdict: RunVerdict | null,
  knownFates?: RunFates,
): Promise<IncidentSummary> {
  const { run, incidents: listed, unlisted, gravest, count, cutNs } = loaded;
  const { info } = run;
  const warnings = await accountForWarnings(ask, loaded);
  const detailed = new Set(gravest.slice(0, DETAILED_MAX));
  const parts = new OptionalParts(ask);
  const slowdowns =
    (await parts.load('where slow writes waited', (ask) => addSlowParts(ask, loaded.slowdowns, run))) ??
    loaded.slowdowns;
  const findings = listFindings(verdict, (await ask('findings', {})).findings);
  // A fault that slowed no write may still have caused a violation, so it is then not called quiet.
  const shown = findings.length > 0 ? listed.map((one) => ({ ...one, isQuiet: false })) : listed;
  const dataLoss = await parts.load('how data was lost', (ask) => findDataLoss(ask, run, verdict, findings));
  const fates = knownFates ?? (await loadRunFates(ask, info));
  const completed = shown.map((one) =>
    addDataLoss(addSlowdownsToEffect(addFatesToEffect(one, fates, run), slowdowns, info), dataLoss),
  );
  const addDetails = (ask: TraceQueryFunction): Promise<Incident[]> =>
    loadEach(completed, async (incident, at): Promise<Incident> =>
      detailed.has(incident.number)
        ? {
            ...(await addFailedRounds(ask, incident, run)),
            evidence: await loadEvidence(ask, incident, completed[at - 1], info),
          }
        : incident,
    );
  const incidents = (await parts.load('the evidence for its incidents', addDetails)) ?? completed;
  const program = await describeProgramEvents(ask, info);
  const verdictSentences = describeFindings(findings, verdict, info);
  const isOpen = incidents.some(({ kind, toNs }) => kind === 'no-leader' && toNs === null);
  const claims = isOpen ? [] : await claimLastLeader(ask, run);
  const { measures, longestWait, backlog } = await loadClientWaits(parts, info, slowdowns);
  const result = {
    slowdowns,
    ...run,
    unlisted,
    longestOutage: await parts.load('the cause of the longest outage', (ask) =>
      diagnoseLongestOutage(ask, incidents, run),
    ),
    longWait: await parts.load(WAITS, (ask) => loadLongWait(ask, longestWait, incidents, run)),
    backlog,
    memberGap: await parts.load('how long nodes were missing', (ask) =>
      loadLongestMemberGap(ask, incidents, run),
    ),
    firstLeader: await parts.load('the wait for the first leader', (ask) =>
      loadFirstLeaderWait(ask, run, incidents),
    ),
    incidents,
    incidentCount: count,
    claims,
    verdict,
    violated: [...new Set(findings.map(({ rule }) => rule))],
    dataLoss,
    fates,
    programErrors: program.errors,
    warnings,
  };
  const cut = describeCut(info, cutNs);
  const coverage = [
    ...(hasServerClocks(info.coverage) && count === 0 && !warnings.lineCounts
      ? await describeMinorWarnings(ask)
      : []),
    ...describeLogCoverage(run.logs, info),
    ...cut,
  ];
  const outcome = describeOutcome(result, coverage);
  const story = buildStory({ run, incidents, slowdowns, dataLoss, isViolated: findings.length > 0 });
  const facts = await loadFacts(parts, result);
  const clients = await parts.load('the totals of the clients', (ask) =>
    describeClients(ask, info, measures),
  );
  const failures = [...(fates.failure === undefined ? [] : [fates.failure]), ...parts.failures];
  const summary: IncidentSummary = {
    headline: formatHeadline(result),
    ...pickChangedRules(info),
    ...outcome,
    ...facts,
    caveats: [...failures, ...outcome.caveats, ...listSimulationCaveats(result)],
    lostWrites: dataLoss?.writes ?? null,
    ...toFateFields(fates),
    alerts: [...program.mistakes, ...(findings.length > 0 ? verdictSentences : [])],
    recovered: judgeRunRecovery(result),
    claims,
    summary: isLoggingSystemUnknown(info)
      ? [outcome.outcome]
      : [
          describeRun(run),
          ...listChangedRuleNotes(info),
          ...describeSleeps(info.sleeps),
          ...describeIncidents(result),
          ...coverage,
          ...(clients ?? []),
          ...program.mistakes,
          ...verdictSentences,
          ...describeSuspendedChecks(info),
        ],
    incidentCount: count,
    incidents,
    ...story,
    slowdowns,
    ...(result.backlog && { backlog: result.backlog }),
    quietFaults: findings.length > 0 ? '' : describeQuietFaults(incidents, run),
    ...warnings,
    unknowns: [...program.notices, ...cut, ...listUnknowns(info, run.faults, verdict)],
    checks: verdict && { ok: verdict.ok, violations: verdict.violations },
  };
  return addFatesToOpening(await addWholeRun(ask, summary, result), result);
}

async function loadClientWaits(
  parts: OptionalParts,
  info: TraceInfo,
  slowdowns: RunResult['slowdowns'],
): Promise<{
  measures: TraceClientMeasures | undefined;
  longestWait: LongestWait | null;
  backlog: RunResult['backlog'];
}> {
  const isTimed = info.operations > 0 && hasClientTimes(info.coverage);
  const measures = isTimed ? await parts.load(WAITS, (ask) => ask('clientMeasures', {})) : undefined;
  const hasLoad = info.operations > 0 || info.groups;
  const load = hasLoad
    ? await parts.load('whether the load was sustained', (ask) => ask('backlog', {}))
    : undefined;
  return {
    measures,
    // The sentences about a load that was not sustained already explain that wait.
    longestWait:
      load?.backlog?.trend === 'saturated' ? null : omitSlowWrite(measures?.longestWait ?? null, slowdowns),
    backlog: load?.backlog ?? null,
  };
}

/** Adds what is true of the whole run, and not of one incident: the other ranges, and the clients' backlog. */
async function addWholeRun(
  ask: TraceQueryFunction,
  summary: IncidentSummary,
  result: RunResult,
): Promise<IncidentSummary> {
  const { info } = result;
  const overview = info.groups && (await ask('groups', {}));
  if (!overview || !info.groups) return addBacklog(summary, info, isOverloadMain(result));
  const widened = widenToAllRanges(summary, overview, info.groups, result.violated, findMainSlowdown(result));
  const isCalm = computeGroupOutages(overview).affected === 0 && info.groups.violated.length === 0;
  return addBacklog(widened, info, isCalm && isOverloadMain(result));
}

function describeCut(info: TraceInfo, cutNs: number | undefined): string[] {
  if (cutNs === undefined) return [];
  return [
    `The logs have too many warnings and elections to search them all. Trouble without a lost leader may be missing after ${formatUtcTimestamp(info.startedAt, cutNs)}.`,
  ];
}

/** Describes the errors of a user's program, and the lab's notices about it. */
async function describeProgramEvents(
  ask: TraceQueryFunction,
  info: TraceInfo,
): Promise<{ errors: number; mistakes: string[]; notices: string[] }> {
  if (!isUserProgram(info.system)) return { errors: 0, mistakes: [], notices: [] };
  const whole = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
  const { events, total } = await ask('events', { ...whole, limit: 1, filter: { kinds: ['mistake'] } });
  const notices = await ask('events', { ...whole, limit: DETAILED_MAX, filter: { kinds: ['notice'] } });
  const end = (text: string): string => (text.endsWith('.') ? text : `${text}.`);
  return {
    errors: total,
    mistakes: events.map(
      ({ event, text }) =>
        `The program made ${pluralize(total, 'error')}, ${total > 1 ? 'the first ' : ''}at ${formatRunTime(info, event.atNs)}: ${end(text)}`,
    ),
    notices: [...new Set(notices.events.map(({ text }) => end(text)))],
  };
}

function describeRun({ info, logs }: RunRows): string {
  const { coverage, nodes, protocol, durationNs, startedAt, simulated } = info;
  const span =
    getMeasureCertainty('duration', coverage) === 'unknown' ? '' : ` over ${formatDuration(durationNs)}`;
  if (isClientHistory(coverage))
    return `This is a client history${span}. It records nothing about the nodes.`;
  const system = getNamedSystem(info);
  if (system !== undefined)
    return `This run shows ${formatSystem(system)} in a cluster of ${pluralize(nodes.length, 'node')}${span}.`;
  const size = formatClusterSize(info, logs);
  const cluster = `${getProtocolName(protocol)} cluster${size === undefined ? '' : ` of ${size}`}`;
  if (!hasServerClocks(coverage))
    return `This run shows a ${simulated ? 'simulated ' : ''}${cluster}${span}.`;

  const from =
    coverage.times === 'none' ? '' : `, from ${formatUtcTimestamp(startedAt, 0).replace(/\.\d+/, '')}`;
  return `This run was reconstructed from the ${formatList(listProducts(info)) || 'server'} logs of a ${cluster}${span}${from}.`;
}

/** Counts what the rows of a recorded run count. For server logs, each incident has a row. */
function countIncidents({ info, incidents, incidentCount: count, unlisted, slowdowns }: RunResult): string {
  const has = `It ${info.coverage.faults === 'full' ? 'had' : 'shows'}`;
  if (!hasServerClocks(info.coverage)) {
    const counts = {
      fault: info.faults,
      outage: [...incidents, ...unlisted].filter(isOutage).length,
      slowdown: slowdowns.length,
    };
    const parts = Object.entries(counts).flatMap(([noun, n]) => (n > 0 ? pluralize(n, noun) : []));
    if (parts.length > 0) return `${has} ${formatList(parts)}.`;
  }
  const names = count <= NAMED_MAX ? `: ${incidents.map(nameIncident).join('; ')}` : '';
  return `${has} ${pluralize(count, 'incident')}${names}.`;
}

function nameIncident(incident: Incident): string {
  return `${getIncidentTitle(putExplainedFirst(incident)).phrase}${incident.isTimed ? ` (${incident.time})` : ''}`;
}

function describeIncidents(result: RunResult): string[] {
  const { info, incidents, incidentCount: count, periods, stalls } = result;
  const { coverage } = info;
  if (count === 0) {
    if (isClientHistory(coverage)) return ['It shows no fault.'];
    if (isOpaqueCluster(coverage)) return ['No fault was injected.'];
    const isComplete = coverage.faults === 'full' && coverage.roles === 'full' && !info.isMissingEvents;
    return [
      isComplete
        ? 'No fault was injected, and no leader was lost.'
        : 'It records no incident, which does not rule one out.',
    ];
  }
  const sentences = [countIncidents(result)];
  const [worst] = sortWorstFirst(incidents.filter(isOutage), info);
  if (count > NAMED_MAX && worst?.outage?.ms)
    sentences.push(`The worst outage began when ${nameIncident(worst)}.`);
  const leaderlessNs = sumDurationsNs(periods, getMeasuredEndNs(info));
  if (periods.length === 0) {
    if (info.elections > 0 && coverage.roles === 'full') sentences.push('No leader was lost.');
  } else if (getMeasureCertainty('leaderless', coverage, leaderlessNs / 1e6) !== 'unknown')
    sentences.push(
      `In total, the cluster spent ${formatTotalTime(periods, info)} without a working leader (one that has a quorum), not counting the first election.`,
    );
  if (stalls.length > 0) sentences.push(`Writes stalled for ${formatTotalTime(stalls, info)} in total.`);
  if (count > incidents.length) sentences.push(`Only the ${incidents.length} gravest incidents are listed.`);
  return sentences;
}

async function describeClients(
  ask: TraceQueryFunction,
  info: TraceInfo,
  measures: TraceClientMeasures | undefined,
): Promise<string[]> {
  if (info.coverage.clients === 'none')
    return ['This run does not record clients, so the effect on them is unknown.'];
  const { operations } = await ask('totals', {});
  if (operations.invoked === 0) return [];
  const mismatches = operations.failed > 0 ? await loadCasMismatches(ask, info) : undefined;
  const hasUnsent = measures !== undefined && measures.writes.unsent + measures.reads.unsent > 0;
  return [
    `${describeSuccesses(operations, mismatches, hasUnsent)}.`,
    ...(measures ? describeMeasures(measures) : []),
  ];
}

function describeFindings(
  findings: readonly FindingListItem[],
  verdict: RunVerdict | null,
  info: TraceInfo,
): string[] {
  const [first] = findings;
  if (first === undefined) {
    if (verdict === null) return [];
    const { unknown } = countOutcomes(verdict.rules);
    return [
      `The checks found no violation${info.groups ? ` in range ${info.groups.selected}` : ''}${unknown > 0 ? `, but ${pluralize(unknown, 'rule')} could not be decided from this run` : ''}.`,
      ...listFindingNotes(verdict),
    ];
  }
  const rules = [...new Set(findings.map(({ rule }) => `“${getRuleName(rule)}”`))];
  const count = verdict ?? countRecordedViolations(findings);
  const when =
    info.coverage.times === 'none'
      ? ''
      : `, ${count.violations > 1 ? 'the first ' : ''}at ${formatRunTime(info, first.atNs)}`;
  return [`The checks found ${formatViolationCount(count)} of ${formatList(rules)}${when}.`];
}
