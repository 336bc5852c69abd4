/** Evaluates a scenario's whole-run expectations against the trace and the disks after the run has ended. */
import { formatRuleNames } from '../checks/model/rule-names.ts';
import { describeUncheckedOperations, type RunVerdict } from '../checks/model/run-verdict.ts';
import { isMember } from '../consensus/members.ts';
import type { ProcessMemory } from '../cluster/memory-log.ts';
import type { BallotOutcomeCounts } from '../trace/model/protocols/ballots.ts';
import type { FaultId, Nanoseconds } from '../trace/model/events.ts';
import { findOpenPeriod, isFirstElection } from '../trace/model/elections/find-failover.ts';
import type { ClientMeasures, WindowMeasures } from '../trace/model/load/client-meter.ts';
import { isLostInTime, listLeaderChanges } from '../trace/model/load/measured-window.ts';
import { addInterval, type TimeInterval } from '../trace/model/time-intervals.ts';
import type { ElectionRow, FaultRow, LeaderlessPeriodRow } from '../trace/model/queries/rows.ts';
import { formatMeasurement, formatPercent, formatShortSize } from '../text/amounts.ts';
import { pluralizePlain } from '../text/words.ts';
import { formatFaultKind } from '../trace/wording/fault-nouns.ts';
import type { FaultSummary } from '../trace/wording/faults/fault-description.ts';
import type { RunAudit, WriteLosses } from './check-finished-run.ts';
import type { GroupFinding } from './combine-group-checks.ts';
import type { GroupsResult } from './group-totals.ts';
import { parseWriteAvailabilityExpectation, type WriteAvailabilityExpectation } from './expected-writes.ts';
import { describeExpectation } from './language/describe-expectation.ts';
import type { CountBounds, Expectation } from './language/expectation.ts';
import {
  MEMORY_NOT_MEASURED,
  type ExpectationResult,
  type Measurement,
} from './performing/expectation-result.ts';
import { checkWriteLatency } from './write-latency.ts';

/** A run with many Raft groups has only the times of its faults. */
type ObservedFault = Pick<FaultRow, 'id' | 'fromNs' | 'toNs' | 'appliedNs' | 'liftedNs'> &
  Partial<FaultSummary>;

export interface FinishedRunObservations {
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  /** True if an election was in progress, or due, at the last step. */
  readonly hasOpenElection: boolean;
  readonly clients: WindowMeasures;
  /** The same for the faults that `writeLatency.during` names. */
  readonly clientsDuring: ReadonlyMap<string, ClientMeasures>;
  /** True if a part of the trace was discarded. */
  readonly isDiscarded: boolean;
  /** Ballot counts per node in basic Paxos. Empty for protocols with a leader. */
  readonly ballots: readonly BallotOutcomeCounts[];
  readonly faults: readonly ObservedFault[];
  /** Fault ids, keyed by the name that a step gave the fault. */
  readonly named: Readonly<Record<string, readonly FaultId[]>>;
  readonly audit: RunAudit;
  readonly losses: WriteLosses;
  readonly verdict: Omit<RunVerdict, 'findings'> & { readonly findings: readonly GroupFinding[] };
  /** Set for a run with many Raft groups. */
  readonly groups?: GroupsResult;
  readonly gaps: number;
  readonly operations: { readonly invoked: number; readonly acknowledged: number };
  /** Peak memory of each process. Empty in the simulation and on systems that do not report it. */
  readonly memory: readonly ProcessMemory[];
  readonly durationNs: Nanoseconds;
}

type NamedFaults = Pick<FinishedRunObservations, 'faults' | 'named' | 'durationNs'>;

/** Returns the times for which each `writeLatency.during` needs its own measures, by the name of the faults. */
export function listLatencyRanges(
  expect: readonly Expectation[],
  run: NamedFaults,
  lastStepNs: Nanoseconds,
): [string, TimeInterval[]][] {
  return expect
    .flatMap(({ writeLatency }) => writeLatency?.during ?? [])
    .map((name) => [
      name,
      faultTimeRanges(name, run)
        .map(({ fromNs, toNs }) => ({ fromNs, toNs: Math.min(toNs, lastStepNs) }))
        .reduce<TimeInterval[]>(addInterval, []),
    ]);
}

/** True if evaluating the expectation requires the times of all writes or installed snapshots. */
export function needsAckTimes(expectation: Expectation): boolean {
  if ((expectation.writeLatency ?? expectation.snapshotsInstalled) !== undefined) return true;
  return parseWriteAvailabilityExpectation(expectation)?.during !== undefined;
}

export function evaluateExpectation(
  expectation: Expectation,
  outcome: FinishedRunObservations,
): ExpectationResult {
  const findFault = (name: string): string | undefined => describeNamedFault(name, outcome);
  return { text: describeExpectation(expectation, { findFault }), ...measure(expectation, outcome) };
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth'];

/**
 * Returns a phrase such as `the second partition`. It leaves out the nodes, because an experiment counts the trials
 * that miss an expectation by its text, and the nodes differ between trials.
 */
function describeNamedFault(name: string, outcome: FinishedRunObservations): string | undefined {
  const findKind = (named: string): string | undefined => {
    const [{ type, parameters = {} } = {}] = listNamedFaults(named, outcome);
    return type && formatFaultKind({ type, parameters });
  };
  const kind = findKind(name);
  if (kind === undefined) return undefined;
  const alike = Object.keys(outcome.named).filter((other) => findKind(other) === kind);
  if (alike.length === 1) return `the ${kind}`;
  const ordinal = ORDINALS[alike.indexOf(name)];
  return ordinal && `the ${ordinal} ${kind}`;
}

function measure(expectation: Expectation, outcome: FinishedRunObservations): Measurement {
  const { newLeaderWithin, logCompacted, finding, noFinding, gaps, memoryUnder } = expectation;
  const { leaderChanges, termsWithoutLeader, ballotsOutbid } = expectation;
  const { noLeaderChange, acknowledged, writeLatency, snapshotsInstalled } = expectation;
  const { unavailableShare, rangesRecoverWithin } = expectation;
  const { audit, verdict, groups } = outcome;
  if (unavailableShare !== undefined) return checkUnavailableShare(unavailableShare, groups);
  if (rangesRecoverWithin !== undefined) return checkRecovery(rangesRecoverWithin, groups);
  if (newLeaderWithin !== undefined) return checkNewLeader(newLeaderWithin, outcome);
  if (logCompacted !== undefined) return checkCompacted(audit);
  if (finding !== undefined) {
    const { findings } = verdict;
    const found = findings.find(({ rule }) => finding.some((wanted) => wanted === rule));
    const others = formatRuleNames(findings.map(({ rule }) => rule)) || 'none';
    const measured =
      found === undefined
        ? others
        : finding.length === 1
          ? describeFinding(found)
          : `${found.rule}: ${describeFinding(found)}`;
    return { met: found !== undefined, measured };
  }
  if (noFinding !== undefined) {
    // An unknown verdict fails, unless this kind of run cannot decide the rule.
    const [doubt] = verdict.doubts.map(
      ({ id, reason }) =>
        `${id} is unknown: ${reason ?? 'the trace does not record everything that the rule needs'}`,
    );
    const [first] = verdict.findings;
    const unchecked = describeUncheckedOperations(verdict);
    return {
      met: verdict.ok,
      measured: first ? describeFinding(first) : (doubt ?? (unchecked ? `none, but ${unchecked}` : 'none')),
    };
  }
  if (acknowledged !== undefined) return checkAcknowledged(acknowledged, outcome);
  if (gaps !== undefined) return { met: outcome.gaps === 0, measured: `${outcome.gaps}` };
  if (memoryUnder !== undefined) return checkMemory(memoryUnder, outcome.memory);
  if (leaderChanges !== undefined) return checkLeaderChanges(leaderChanges, outcome);
  if (termsWithoutLeader !== undefined) return checkLeaderlessTerms(termsWithoutLeader, outcome);
  if (ballotsOutbid !== undefined) {
    const count = outcome.ballots.reduce((sum, { outbid }) => sum + outbid, 0);
    return checkBounds(count, ballotsOutbid);
  }
  if (writeLatency !== undefined) {
    const { during } = writeLatency;
    const clients = during === undefined ? outcome.clients : outcome.clientsDuring.get(during);
    return checkWriteLatency(writeLatency, outcome.isDiscarded ? undefined : clients?.writes);
  }
  if (snapshotsInstalled !== undefined) return checkSnapshotsInstalled(snapshotsInstalled, outcome);
  const writes = parseWriteAvailabilityExpectation(expectation);
  if (writes?.during !== undefined) return checkWrites(writes, writes.during, outcome);
  if (noLeaderChange?.during !== undefined)
    return checkLeaderChanges({ atMost: 0, during: noLeaderChange.during }, outcome);
  return checkWritesKept(outcome.losses);
}

function describeFinding({ group, text }: GroupFinding): string {
  return group === undefined ? text : `range ${group}: ${text}`;
}

const NO_RANGES = { met: false, measured: 'the run has only one Raft group' };

function checkUnavailableShare(
  { atLeast, atMost }: NonNullable<Expectation['unavailableShare']>,
  groups: GroupsResult | undefined,
): Measurement {
  if (groups === undefined) return NO_RANGES;
  const { unavailableShareMax: share, count } = groups;
  // A percentage such as 11.1% is not exactly the fraction 111 / 1000 in floating point.
  const met = share >= (atLeast ?? 0) - 1e-9 && share <= (atMost ?? 1) + 1e-9;
  return { met, measured: `${formatPercent(share)} (${Math.round(share * count)} of ${count})` };
}

function checkRecovery(withinMs: number, groups: GroupsResult | undefined): Measurement {
  if (groups === undefined) return NO_RANGES;
  const { lastRecoveryMs: ms, unrecovered, affected } = groups;
  if (ms === null) return { met: false, measured: `${pluralizePlain(unrecovered, 'range')} did not recover` };
  const measured = affected === 0 ? 'no range had an outage' : `${formatMeasurement(ms)} ms`;
  return { met: ms <= withinMs, measured };
}

/** A write on fewer disks than a quorum is not lost yet, but the next leader need not have it. */
function checkWritesKept({ lost, underReplicated }: WriteLosses): Measurement {
  const atRisk = underReplicated ? `, and ${underReplicated} on fewer disks than a quorum` : '';
  const measured = lost === null ? 'unknown' : `${lost} lost${atRisk}`;
  return { met: lost === 0 && !underReplicated, measured };
}

function checkNewLeader(withinMs: number, outcome: FinishedRunObservations): Measurement {
  const { window } = outcome.clients;
  const replacements = listLeaderChanges(outcome.elections, { ...window, toNs: window.endNs }).flatMap(
    ({ lostNs, electedNs }) =>
      lostNs === null || !isLostInTime(lostNs, window) ? [] : (electedNs - lostNs) / 1e6,
  );
  const open = outcome.hasOpenElection ? findOpenPeriod(outcome.leaderless) : undefined;
  if (open !== undefined && isLostInTime(open.fromNs, window)) {
    const openMs = formatMeasurement((window.endNs - open.fromNs) / 1e6);
    return { met: false, measured: `at least ${openMs} ms: a lost leader had no successor at the last step` };
  }
  if (replacements.length === 0) return { met: false, measured: 'no leader was replaced' };
  const slowest = Math.max(...replacements);
  return { met: slowest <= withinMs, measured: `${formatMeasurement(slowest)} ms` };
}

/** @param least A number of operations in the whole run, or a percentage of those that were due in the measured time. */
function checkAcknowledged(least: number | string, outcome: FinishedRunObservations): Measurement {
  const { writes, reads } = outcome.clients;
  const unsent = writes.unsent + reads.unsent;
  const isOfWindow = typeof least === 'string' && writes.count + reads.count > 0 && !outcome.isDiscarded;
  const [acknowledged, due] = isOfWindow
    ? [writes.acknowledged + reads.acknowledged, writes.count + reads.count]
    : [outcome.operations.acknowledged, outcome.operations.invoked + unsent];
  return {
    met:
      typeof least === 'number'
        ? acknowledged >= least
        : 100 * acknowledged >= Number.parseFloat(least) * due,
    measured: `${acknowledged} of ${due}${unsent > 0 ? `, ${unsent} never sent` : ''}`,
  };
}

function checkCompacted({ configuration, disks = [] }: RunAudit): Measurement {
  const members = disks.filter(({ node }) => configuration !== undefined && isMember(configuration, node));
  const whole = members.filter(({ snapshot, compacted }) => snapshot === null || compacted === 0);
  if (whole.length > 0) {
    return { met: false, measured: `${whole.map(({ node }) => node).join(', ')} did not` };
  }
  const first = members.map(({ node, compacted, last }) => `${node} ${compacted + 1}–${last}`).join(', ');
  return { met: members.length > 0, measured: `logs contain entries ${first}` };
}

function checkMemory(bytesMax: number, memory: readonly ProcessMemory[]): Measurement {
  const [most] = memory.toSorted((a, b) => b.maxBytes - a.maxBytes);
  if (most === undefined) return { met: true, measured: MEMORY_NOT_MEASURED };
  const measured = `${most.process} used ${formatShortSize(most.maxBytes)}`;
  return { met: most.maxBytes < bytesMax, measured };
}

function checkLeaderChanges(bounds: CountBounds, outcome: FinishedRunObservations): Measurement {
  const { elections, clients } = outcome;
  const isCounted = createDuringTest(bounds.during, outcome);
  const changes =
    bounds.during === undefined
      ? listLeaderChanges(elections, clients.window)
      : elections.filter((one) => !isFirstElection(one) && isCounted(one.electedNs));
  return checkBounds(changes.length, bounds);
}

function checkSnapshotsInstalled(bounds: CountBounds, outcome: FinishedRunObservations): Measurement {
  const installs = outcome.audit.snapshotsInstalledNs?.filter(createDuringTest(bounds.during, outcome));
  const result = checkBounds(installs?.length ?? 0, bounds);
  return installs ? result : { ...result, met: false, measured: 'unknown: part of the trace was discarded' };
}

function checkLeaderlessTerms(
  bounds: CountBounds,
  { audit, elections }: FinishedRunObservations,
): Measurement {
  const won = new Set(elections.map(({ term }) => term));
  return checkBounds(audit.contestedTerms.filter((term) => !won.has(term)).length, bounds);
}

function checkWrites(
  writes: WriteAvailabilityExpectation,
  during: string,
  outcome: FinishedRunObservations,
): Measurement {
  const counted = faultTimeRanges(during, outcome).map(({ fromNs, toNs }) => ({
    fromNs: fromNs + writes.graceMs * 1e6,
    toNs,
  }));
  if (writes.mustStop && !counted.some(({ fromNs, toNs }) => toNs > fromNs))
    return { met: false, measured: 'the fault was too short to measure' };
  return writes.meet(outcome.audit.acknowledgedNs.filter((atNs) => isIn(counted, atNs)).length);
}

function checkBounds(count: number, { atLeast = 0, atMost = Infinity }: CountBounds): Measurement {
  return { met: count >= atLeast && count <= atMost, measured: `${count}` };
}

function listNamedFaults(name: string, { faults, named }: NamedFaults): ObservedFault[] {
  return faults.filter(({ id }) => named[name]?.includes(id));
}

/** Returns the time ranges in which the faults with this name were active. */
function faultTimeRanges(name: string, outcome: NamedFaults): TimeInterval[] {
  return listNamedFaults(name, outcome).map(({ fromNs, toNs, appliedNs, liftedNs }) => ({
    fromNs: appliedNs ?? fromNs,
    toNs: liftedNs ?? toNs ?? outcome.durationNs,
  }));
}

/** Returns a test of whether a fault with this name was active at a time. Without a name, every time passes. */
function createDuringTest(
  name: string | undefined,
  outcome: FinishedRunObservations,
): (atNs: Nanoseconds) => boolean {
  const ranges = name === undefined ? undefined : faultTimeRanges(name, outcome);
  return (atNs) => ranges === undefined || isIn(ranges, atNs);
}

function isIn(ranges: readonly TimeInterval[], atNs: Nanoseconds): boolean {
  return ranges.some(({ fromNs, toNs }) => atNs >= fromNs && atNs <= toNs);
}
