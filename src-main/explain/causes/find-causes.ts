/** Finds the causes of an incident, in the faults that a run recorded or else in its server logs. */
import { selectClaims, type Cause, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { hasServerClocks, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { hasBallots, isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import { isNode } from '../../trace/model/events.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { getWarningInterval } from '../../trace/model/server-warnings.ts';
import { describeWarnings } from './describe-warnings.ts';
import { doubtIsolation } from './doubt-isolation.ts';
import { findLateDisruption } from './disruption-causes.ts';
import { explainRecordedOutage } from './recorded/fault-causes.ts';
import { blameFault, loadRecordedFault } from './blame-fault.ts';
import { addMemberFailures } from './incident-failures.ts';
import { explainLeaderLoss } from './leader-causes.ts';
import { toLeaderLoss } from './leader-loss.ts';
import { loadLogEvidence, type DiagnosedRun, type LogEvidence } from './log-evidence.ts';
import { addMissingQuorum, completeLostQuorum } from './missing-quorum.ts';
import { getDisruptionCheck, getNextCheck, SPECIFIC_CHECKS } from './next-checks.ts';
import { explainRivalCandidate } from './recorded/round-causes.ts';
import { findPreVote, loadOptionsAt } from './run-timers.ts';
import { getSystemFamily } from './system-family.ts';
import { toCauses, type Observation, type Suspect, type Explanation } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { explainTrouble } from './trouble-causes.ts';
import { createUnknown } from './unknown-cause.ts';
import { explainClusterStop } from './cluster-stop.ts';
import { getChangedRuleCheck } from './changed-rule-check.ts';

/** The limit on the faults that are named for an incident that is no outage. The latest are kept. */
const FAULTS_MAX = 24;
const CLAIMED_EVENTS_MAX = 3;

/**
 * Returns what began an incident, and then what prolonged it. There is at least one cause. The rules read only typed
 * fields, so a redacted trace has the same causes.
 *
 * @param run Pass the same object for every incident of a run, so that its warnings are loaded only once.
 */
export async function findCauses(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<Pick<Incident, 'causes' | 'lostMajority' | 'laterRemedies'>> {
  const { suspects, lostMajority, laterFailures = [] } = await explain(ask, incident, run);
  const laterRemedies = toCauses(laterFailures, run.info).flatMap(({ remedy }) => remedy ?? []);
  const rest = { lostMajority, ...(laterRemedies.length > 0 && { laterRemedies }) };
  const [first, ...others] = suspects;
  const lacksEvidence = first?.kind === 'unknown' && first.observations.length === 0;
  const shown = lacksEvidence
    ? [{ ...first, observations: await loadClaimedEvents(ask, incident) }, ...others]
    : suspects;
  return { causes: await addPreVoteCheck(ask, toCauses(shown, run.info), incident, run), ...rest };
}

/**
 * Says what is known about PreVote in the check of a disruptive member. If the lack of PreVote only cost another
 * election, it extends the first check instead, in every cause that shares it.
 */
async function addPreVoteCheck(
  ask: TraceQueryFunction,
  causes: Cause[],
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<Cause[]> {
  const replaceCheck = (old: string | undefined, check: string): Cause[] =>
    causes.map((cause) => (cause.check === old ? { ...cause, check } : cause));
  if (causes.some(({ kind }) => kind === 'disruptive-member')) {
    const question = getNextCheck('disruptive-member', getSystemFamily(run.info));
    if (hasBallots(run.info.protocol)) return replaceCheck(question, SPECIFIC_CHECKS.disruptiveProposer);
    const preVote = await loadPreVote(ask, incident, run);
    return preVote ? replaceCheck(question, getDisruptionCheck(preVote)) : causes;
  }
  const late = hasServerClocks(run.info.coverage) && (await findLateDisruption(ask, incident, run));
  if (!late) return causes;
  const preVote = await loadPreVote(ask, incident, run);
  const disruption = `${late.node} had raised its term, and deposed the new leader, ${late.leader}.`;
  const addition = preVote
    ? `${disruption} PreVote is ${preVote.isOn ? `on, ${preVote.reason}, but ${late.node} logged no pre-vote` : `off, ${preVote.reason}`}.`
    : `Also whether PreVote is on: ${disruption}`;
  return replaceCheck(causes[0]?.check, `${causes[0]?.check} ${addition}`);
}

async function loadPreVote(
  ask: TraceQueryFunction,
  { atNs }: ClaimedIncident,
  run: DiagnosedRun,
): Promise<ReturnType<typeof findPreVote>> {
  if (hasServerClocks(run.info.coverage)) return findPreVote(await loadLogEvidence(ask, run, atNs), atNs);
  const { preVote } = (await loadOptionsAt(ask, run, atNs)) as { preVote?: unknown };
  return typeof preVote === 'boolean'
    ? { isOn: preVote, reason: 'as set in the options of this run' }
    : undefined;
}

async function explain(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<Explanation> {
  const recorded = await explainByFaults(ask, incident, run);
  const start = findRecordedStart(recorded, run);
  if (start?.certainty === 'logged') return recorded;
  if (hasServerClocks(run.info.coverage)) {
    const [claim] = selectClaims(incident.claims, 'leader-lost');
    const logs = await loadLogEvidence(ask, run, claim?.atNs ?? incident.atNs);
    const stop = explainClusterStop(logs, incident);
    if (stop) return addMemberFailures(logs, incident, stop);
    const suspects = explainByLogs(logs, incident).map((one) => addLaterSyncs(logs, incident, one));
    const began = doubtIsolation(logs, incident, suspects);
    // What the servers logged outranks a fault whose effect is only estimated.
    if (start && !contradicts(began[0], start)) return recorded;
    const found = await addMissingQuorum(ask, logs, incident, began);
    return addMemberFailures(logs, incident, await completeLostQuorum(ask, logs, incident, found));
  }
  const sleep = explainBySleep(incident, run);
  if (start && !sleep) return recorded;
  const prolonged = recorded.suspects.filter(({ kind, role }) => role === 'prolonged' && kind !== 'unknown');
  // No leader was lost before the first election, so the failed rounds began that incident.
  const rounds = incident.kind === 'no-leader' && prolonged.find(({ kind }) => kind === 'failed-rounds');
  const began: Suspect = rounds
    ? { ...rounds, role: 'began' }
    : (sleep ?? (await explainRivalCandidate(ask, incident, run)) ?? explainWithoutFault(run));
  return { suspects: [began, ...prolonged.filter((one) => one !== rounds)], lostMajority: null };
}

/** Without a fault to name, the rules for server logs know better how certain a cause is. */
function findRecordedStart({ suspects }: Explanation, { info }: DiagnosedRun): Suspect | undefined {
  if (hasServerClocks(info.coverage) && suspects.every(({ injected }) => injected === undefined))
    return undefined;
  return suspects.find(({ role }) => role !== 'prolonged');
}

function contradicts(logged: Suspect | undefined, { kind, node }: Suspect): boolean {
  return logged?.kind !== 'unknown' && (logged?.kind !== kind || logged.node !== node);
}

/** Returns the events behind an incident's claims. They are all that an unknown cause may have to show. */
async function loadClaimedEvents(
  ask: TraceQueryFunction,
  { claims }: ClaimedIncident,
): Promise<Observation[]> {
  const observations: Observation[] = [];
  for (const id of [...new Set(claims.flatMap(({ evidence }) => evidence.slice(0, 1)))].slice(
    0,
    CLAIMED_EVENTS_MAX,
  )) {
    const detail = await ask('event', { id });
    if (detail === null) continue;
    const { event, text } = detail;
    const atNs = event.kind === 'complaint' ? getWarningInterval(event).fromNs : event.atNs;
    observations.push({
      nodes: isNode(event.source) ? [event.source] : [],
      atNs,
      text: text.replace(/\.?$/, '.'),
      events: [event],
    });
  }
  return observations;
}

/** Adds the slow syncs of an incident that followed those that caused it. The picture shows them too. */
function addLaterSyncs(logs: LogEvidence, { claims }: ClaimedIncident, suspect: Suspect): Suspect {
  const { kind, node, observations } = suspect;
  const cited = observations
    .flatMap(({ events }) => events)
    .filter((one) => one.kind === 'complaint' && one.about === 'slow-disk');
  if (kind !== 'slow-disk' || node === null || cited.length === 0) return suspect;
  const lastNs = cited.reduce((last, { atNs }) => Math.max(last, atNs), 0);
  const later = selectClaims(claims, 'slow-syncs')
    .filter((claim) => claim.node === node)
    .flatMap((claim) => logs.warnings(['slow-disk'], claim.fromNs, claim.toNs ?? Infinity, node))
    .filter(({ atNs }) => atNs > lastNs);
  return {
    ...suspect,
    observations: [
      ...observations,
      ...describeWarnings(later).map((one) => ({ ...one, text: `Its disk stayed slow. ${one.text}` })),
    ],
  };
}

function explainByLogs(logs: LogEvidence, incident: ClaimedIncident): Suspect[] {
  const [claim] = selectClaims(incident.claims, 'leader-lost');
  const [elected] = selectClaims(incident.claims, 'leader-elected');
  if (claim) return explainLeaderLoss(logs, toLeaderLoss(logs, claim, elected));
  const found = explainTrouble(logs, incident);
  const contact = selectClaims(incident.claims, 'lost-contact').find(({ leader }) => leader !== null);
  if (found[0]?.kind !== 'unknown' || !contact?.leader) return found;
  // A follower that lost its leader has the same evidence as if that leader had been replaced.
  const loss = { node: contact.leader, atNs: contact.fromNs, how: 'replaced' } as const;
  return explainLeaderLoss(logs, toLeaderLoss(logs, loss, elected));
}

async function explainByFaults(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<Explanation> {
  const { coverage } = run.info;
  const suspects: Suspect[] = [];
  if (incident.kind === 'fault' || incident.kind === 'crash-loop') {
    for (const row of incident.faults.slice(-FAULTS_MAX)) {
      const fault = await loadRecordedFault(ask, row);
      if (fault) suspects.push(blameFault(fault, 'logged'));
    }
    return { suspects, lostMajority: null };
  }
  return hasInjectedFaults(coverage)
    ? explainRecordedOutage(ask, incident, run)
    : { suspects, lostMajority: null };
}

/** Server logs have injected faults only from a history, which explains nothing unless it is aligned with them. */
export function hasInjectedFaults(coverage: Coverage): boolean {
  return !hasServerClocks(coverage) || (coverage.clients !== 'none' && coverage.alignment === undefined);
}

/** Other systems keep their own clocks, so a sleep can expire their timers. No estimate of a fault holds then. */
function explainBySleep({ claims }: ClaimedIncident, { info }: DiagnosedRun): Suspect | undefined {
  const [loss] = selectClaims(claims, 'leader-lost');
  if (loss === undefined || info.system === undefined) return undefined;
  if (!info.sleeps?.some(({ atNs }) => Math.abs(loss.atNs - atNs) <= WINDOW_NS.wakes)) return undefined;
  return {
    ...createUnknown(
      'Whether it happens again while the machine stays awake. A sleep can expire the timers of the nodes.',
    ),
    title: ['Unknown: the machine slept at that time', ''],
  };
}

function explainWithoutFault({ info }: DiagnosedRun): Suspect {
  if (info.coverage.faults !== 'full')
    return createUnknown(
      'This run does not record every fault. Check the logs of the nodes and the journals of their hosts.',
    );
  const ofRules = getChangedRuleCheck(info);
  if (ofRules !== undefined) return createUnknown(`${ofRules} No injected fault explains it.`);
  const check = isLeaderlessProtocol(info.protocol)
    ? 'the ballots of the proposer at which the write waited'
    : 'whether the election timeout is much longer than a heartbeat interval plus a sync';
  return createUnknown(
    `No injected fault explains it. Check ${info.simulated ? '' : 'the load of the machine, and '}${check}.`,
  );
}
