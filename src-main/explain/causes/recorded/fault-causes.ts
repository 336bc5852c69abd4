/** Finds the causes of an outage among the faults and commands that a run recorded. */
import { selectClaims, type ClaimedIncident } from '../../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import type { EventKind } from '../../../trace/model/events.ts';
import { getFaultEffect, isIdleFault } from '../../../trace/model/faults/effects.ts';
import { isInferredFault } from '../../../trace/model/faults/inferred.ts';
import { REAL_STALL_NS_MIN } from '../../../trace/model/outages/normal-latency.ts';
import { isLeaderlessProtocol } from '../../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';
import { formatList } from '../../wording/format.ts';
import type { RunTimers } from '../../../trace/model/faults/delay-estimates.ts';
import {
  blameUnstartedVoters,
  explainByCommand,
  explainPendingTransfer,
  explainPlainExit,
  explainStalledDisk,
  explainMembershipChange,
} from './command-causes.ts';
import { describeCandidacies } from '../disruption-causes.ts';
import { blameFault, loadRecordedFault, type RecordedFault } from '../blame-fault.ts';
import { blameForgottenEntries } from './forgotten-entries.ts';
import type { Impairment } from './impairments.ts';
import type { LossClaim } from '../leader-loss.ts';
import { loadEventsAround, type DiagnosedRun } from '../log-evidence.ts';
import { findLostMajority } from './lost-majority.ts';
import {
  AFTERMATH_TIMEOUTS,
  findOnset,
  findProlongations,
  isTooLong,
  type Onset,
  type PhaseContext,
  type Prolongation,
} from './obstacles.ts';
import { getLeaderVoters, listImpairments, listPhases, narrowToEffect } from './outage-phases.ts';
import { QuorumModel } from '../../../trace/model/faults/quorum-model.ts';
import { explainLongElection, explainPreemptions } from './round-causes.ts';
import { getSystemFamily } from '../system-family.ts';
import { readRunTimers, loadOptionsAt } from '../run-timers.ts';
import { findSmallestSet, type Obstacle } from './smallest-set.ts';
import type { Explanation, Observation, Suspect } from '../suspect.ts';
import { WINDOW_NS } from '../time-windows.ts';

const KINDS: EventKind[] = ['role', 'transfer', 'process-exited', 'operator', 'configuration'];
/** The events that change the configuration or the incarnation of a node. */
const MEMBER_KINDS: EventKind[] = ['run-started', 'process-spawned', 'node-started', 'configuration'];
const NO_EXPLANATION: Explanation = { suspects: [], lostMajority: null };

/** What began an outage. */
interface Start {
  /** The causes that are not faults. */
  readonly suspects: readonly Suspect[];
  readonly onset?: Onset | undefined;
}

/** Returns what began the outage, latest first, and then what prolonged it. Both can be missing. */
export async function explainRecordedOutage(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<Explanation> {
  const { phases, faults, unstarted } = await loadPhases(ask, incident, run);
  const [first] = phases;
  if (first === undefined || (faults.size === 0 && hasServerClocks(run.info.coverage))) return NO_EXPLANATION;
  const byPhase = phases.map(findProlongations);
  const prolongations = byPhase.flat();
  const start = findStart(first, selectClaims(incident.claims, 'leader-lost')[0], prolongations);
  const { onset } = start;
  const isUnexplainedStall = first.isStall && start.suspects.length === 0 && onset === undefined;
  const suspects = isUnexplainedStall ? await explainStall(ask, first, run) : start.suspects;
  const obstacles = [onset ?? [], findLaterOnsets(phases), prolongations].flat();
  const blamed = findSmallestSet(obstacles).sort((a, b) => a.fromNs - b.fromNs);
  const began = onset ? findSmallestSet([onset], blamed) : [];
  const unblamed = onset?.active.filter((impairment) => !blamed.includes(impairment)) ?? [];
  const blame = (impairment: Impairment): Suspect[] => {
    const fault = faults.get(impairment);
    if (fault === undefined) return [];
    if (began.includes(impairment)) {
      const suspect = blameFault(fault, onset?.isCertain && onset.isBlockedBy(began) ? 'logged' : 'likely');
      const equal = observeEqualDelays(impairment, unblamed, faults);
      return [{ ...suspect, observations: [...suspect.observations, ...equal] }];
    }
    const others = blamed.filter((other) => other !== impairment);
    return [
      blameProlonging(
        fault,
        obstacles.filter((obstacle) => obstacle.isCausedBy(blamed) && !obstacle.isCausedBy(others)),
        blamed,
        run,
      ),
    ];
  };
  const unexplained = phases.find((phase, index) => !phase.isStall && isTooLong(phase, byPhase[index] ?? []));
  // A voter that never started matters only if no quorum was left.
  const needed = first.model.election()(blamed, 'usualNs') === Infinity ? unstarted : [];
  return {
    suspects: [
      ...(needed.length > 0 ? needed : suspects),
      ...began.toReversed().flatMap(blame),
      ...blamed.filter((impairment) => !began.includes(impairment)).flatMap(blame),
      ...(unexplained && run.info.coverage.faults === 'full'
        ? await explainLongPhase(ask, unexplained, run)
        : []),
    ],
    lostMajority:
      needed.length + suspects.length === 0 ? findLostMajority(blamed, first.impairments, first.model) : null,
  };
}

/** Explains a stall that no active fault explains. */
function explainStall(ask: TraceQueryFunction, phase: PhaseContext, run: DiagnosedRun): Promise<Suspect[]> {
  return isLeaderlessProtocol(run.info.protocol)
    ? explainPreemptions(ask, phase)
    : blameForgottenEntries(ask, phase, run);
}

/** Explains why the time without a working leader outlasted its faults. */
async function explainLongPhase(
  ask: TraceQueryFunction,
  phase: PhaseContext,
  run: DiagnosedRun,
): Promise<Suspect[]> {
  const forgotten = await blameForgottenEntries(ask, phase, run);
  if (forgotten.length === 0) return [await explainLongElection(ask, phase, run)];
  return forgotten.map((suspect) => ({ ...suspect, role: 'prolonged' }));
}

/** The smallest set leaves out members that were as slow as the blamed one, which must not seem to be the only one. */
function observeEqualDelays(
  { part, usualNs, fault: { type, targets } }: Impairment,
  unblamed: readonly Impairment[],
  faults: ReadonlyMap<Impairment, RecordedFault>,
): Observation[] {
  if (part === 'link' || usualNs === Infinity) return [];
  const equal = unblamed
    .filter((other) => other.fault.type === type && other.usualNs === usualNs)
    .flatMap((other) => faults.get(other) ?? [])
    .filter((other) => other.targets[0] !== targets[0]);
  if (equal.length === 0) return [];
  const nodes = [...new Set(equal.flatMap((other) => other.targets))];
  return [
    {
      nodes,
      atNs: Math.max(...equal.map(({ fromNs }) => fromNs)),
      text: `The same fault was also active on ${formatList(nodes)}.`,
      events: equal.map(({ started }) => started),
    },
  ];
}

function findStart(
  phase: PhaseContext,
  loss: LossClaim | undefined,
  prolongations: readonly Obstacle[],
): Start {
  const onset = findOnset(phase);
  if (phase.isStall) {
    const start = onset ?? findCrashByWrite(phase, prolongations);
    return start ? { suspects: [], onset: start } : explainPendingTransfer(phase);
  }
  // No leader was ever elected, so the outage began with whatever prevented the first elections.
  if (loss === undefined) {
    const first = prolongations.find(
      ({ fromNs }) => fromNs <= phase.fromNs + AFTERMATH_TIMEOUTS * phase.timers.maxNs,
    );
    return { suspects: [], onset: first ? { ...first, weight: 1 } : onset };
  }
  if (loss.how === 'went-down' && onset?.isCertain) return { suspects: [], onset };
  const command = explainPlainExit(phase, loss) ?? explainByCommand(phase, loss);
  if (command) return { suspects: [command] };
  return {
    suspects: toList(
      explainStalledDisk(phase, loss) ?? explainMembershipChange(phase, loss) ?? blameDisruption(onset, loss),
    ),
    onset,
  };
}

/** A write can make a node fail. Its wait is dated from before that crash, but had not yet been a stall. */
function findCrashByWrite({ fromNs }: PhaseContext, prolongations: readonly Obstacle[]): Onset | undefined {
  const first = prolongations.find(
    ({ fromNs: startNs, active }) =>
      startNs <= fromNs + REAL_STALL_NS_MIN &&
      active.some(({ fault }) => fault.type === 'crash' && fault.fromNs === startNs),
  );
  return first && { ...first, weight: 1 };
}

/** A fault that removes a stalled leader ends its stall, and so does not prolong the outage. */
function findLaterOnsets(phases: readonly PhaseContext[]): Onset[] {
  return phases.flatMap((phase, index) => {
    const previous = phases[index - 1];
    if (previous === undefined || (previous.isStall && !phase.isStall && previous.toNs === phase.fromNs))
      return [];
    return findOnset(phase) ?? [];
  });
}

function toList(suspect: Suspect | undefined): Suspect[] {
  return suspect ? [suspect] : [];
}

function blameDisruption(onset: Onset | undefined, { node: leader }: LossClaim): Suspect | undefined {
  const events = onset?.candidacies ?? [];
  if (events[0] === undefined) return undefined;
  const observations = describeCandidacies(events, leader);
  return { kind: 'disruptive-member', node: events[0].source, certainty: 'likely', observations };
}

/** @param obstacles Those that there would not have been without this fault. */
function blameProlonging(
  fault: RecordedFault,
  obstacles: readonly (Obstacle | Prolongation)[],
  blamed: readonly Impairment[],
  { elections }: DiagnosedRun,
): Suspect {
  const preventing = obstacles.filter(
    (obstacle) => 'preventsElection' in obstacle && obstacle.preventsElection,
  );
  // A fault that is not named, such as a brief pause, may be what blocked the election for that long, or for a part of it.
  const isOwnLength = preventing.every(
    (one) =>
      (one.isBlockedBy(blamed) || !one.isBlockedBy(one.active)) &&
      !one.isBlockedBy(one.active.filter((other) => other.fault.id !== fault.id)),
  );
  // A fault that only slowed the nodes may have let leaders be elected, and kept them from committing.
  const hasElection = preventing.some(({ fromNs, toNs }) =>
    elections.some(
      ({ electedNs, firstCommitNs }) => firstCommitNs === null && fromNs < electedNs && electedNs <= toNs,
    ),
  );
  return {
    ...blameFault(
      fault,
      obstacles.some((obstacle) => obstacle.isCertain && obstacle.isBlockedBy(blamed)) ? 'logged' : 'likely',
    ),
    role: 'prolonged',
    preventedElection: isOwnLength && !hasElection ? preventing : undefined,
  };
}

async function loadPhases(
  ask: TraceQueryFunction,
  incident: ClaimedIncident,
  run: DiagnosedRun,
): Promise<{ phases: PhaseContext[]; faults: Map<Impairment, RecordedFault>; unstarted: Suspect[] }> {
  const options = await loadOptionsAt(ask, run, incident.atNs);
  const timers = readRunTimers({ ...run.info, options });
  const loaded = [];
  for (const phase of listPhases(incident, run)) {
    const around = await loadEventsAround(ask, run, KINDS, phase.fromNs, WINDOW_NS.loaded);
    // A change of the members that the leader began together with the fault counts too.
    const change = around.findLast(
      ({ kind, source, atNs }) =>
        kind === 'configuration' &&
        source === phase.leader &&
        atNs > phase.fromNs &&
        atNs <= phase.fromNs + WINDOW_NS.sameStep,
    );
    const state = await ask('stateAt', {
      atNs: Math.round(change?.atNs ?? phase.fromNs),
      kinds: MEMBER_KINDS,
    });
    const voters = getLeaderVoters(state, phase.leader, run);
    const unstarted = blameUnstartedVoters(around, voters, state);
    const model = new QuorumModel(
      voters,
      options,
      unstarted.flatMap(({ node }) => node ?? []),
    );
    const events = around.filter(({ atNs }) => atNs >= phase.leaderSinceNs);
    loaded.push({ ...phase, timers, model, events, unstarted });
  }
  // A follower may have started its elections long before it deposed the leader.
  const candidacy = loaded[0]?.events.find((event) => event.kind === 'role' && event.to === 'candidate');
  const fromNs = Math.min(incident.atNs, candidacy?.atNs ?? Infinity) - AFTERMATH_TIMEOUTS * timers.maxNs;
  const range = { fromNs, toNs: loaded.at(-1)?.toNs ?? fromNs };
  const possible = run.faults.filter((fault) => !isTooBrief(fault, incident, run));
  const faults = await loadImpairments(ask, { ...run, faults: possible }, range, timers);
  const phases = loaded.map((phase) => ({ ...phase, impairments: [...faults.keys()] }));
  return { phases, faults, unstarted: loaded[0]?.unstarted ?? [] };
}

/**
 * True for a fault of a nemesis that ended before it could make a node time out. Its effect outlasts it by at most its
 * own length, which is how far TCP can have backed off. A kill ends a leadership however soon the node is back.
 */
function isTooBrief(fault: FaultRow, { claims }: ClaimedIncident, { info }: DiagnosedRun): boolean {
  const [loss] = selectClaims(claims, 'leader-lost');
  const hasElection = selectClaims(claims, 'leader-elected').length > 0;
  if (!hasServerClocks(info.coverage) || !loss || !hasElection || fault.toNs === null) return false;
  const neededNs = Math.max(WINDOW_NS.harmfulDelay, loss.atNs - fault.toNs);
  return getFaultEffect(fault).cause !== 'restart' && fault.toNs - fault.fromNs < neededNs;
}

async function loadImpairments(
  ask: TraceQueryFunction,
  { info, faults, unsentMessages }: DiagnosedRun,
  range: TimeInterval,
  timers: RunTimers,
): Promise<Map<Impairment, RecordedFault>> {
  // A nemesis changes the wall clock, which Raft's timers do not read.
  const ignoresClocks = hasServerClocks(info.coverage) && getSystemFamily(info) !== 'cockroachdb';
  const rows = faults.filter(
    (row) =>
      !isInferredFault(row) &&
      !isIdleFault(row, unsentMessages) &&
      !(ignoresClocks && getFaultEffect(row).cause === 'clock'),
  );
  const found = new Map<Impairment, RecordedFault>();
  for (const impairment of listImpairments(rows, range, timers)) {
    const fault = await loadRecordedFault(ask, impairment.fault);
    if (fault) found.set(await narrowToEffect(ask, impairment), fault);
  }
  return found;
}
