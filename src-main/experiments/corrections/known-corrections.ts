/**
 * Explains each schedule version and each revision of a measure, and says which stored trials it can affect. A number
 * without an entry affects all trials, with a general reason.
 */
import { estimateOperationMs } from '../../scenarios/implied-clients.ts';
import {
  changesMembership,
  flattenSteps,
  getClientCallName,
  listFaultsInStep,
  type ScenarioStep,
} from '../../scenarios/language/step.ts';
import { countClientsForRate } from '../../scenarios/language/workload.ts';
import { readProfile } from '../../scenarios/profile.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import {
  getFaultEffect,
  slowsWrites,
  takesNodeDown,
  type AnyFault,
} from '../../trace/model/faults/effects.ts';
import type { MeasureId } from '../measures/definitions.ts';
import type { MeasureRevisions } from '../measures/revisions.ts';
import { canCountEventsBeforeAction, canWaitInIdleCluster } from './step-timing.ts';

/** What is known about the stored trials of one grid point. */
export interface StoredGridPoint {
  readonly scenario: Scenario;
  readonly isSimulated: boolean;
  /** False if a trial has an `unansweredShare` above 0, or none. */
  readonly answeredEveryWrite: boolean;
  /** The same for `unansweredReadShare`. */
  readonly answeredEveryRead: boolean;
}

export interface KnownCorrection {
  /** Identifies the correction in JSON. Do not change it. */
  readonly code: string;
  /** The schedule version that made the correction, if it changes how trials run. */
  readonly schedule?: number;
  /** The revisions that made the correction, if it changes how trials are measured. */
  readonly measures?: MeasureRevisions;
  /** What could go wrong in earlier trials, as a clause. */
  readonly text: string;
  /** Returns false only if the trials would get the same values today. By default, all trials are affected. */
  readonly affects?: (point: StoredGridPoint) => boolean;
}

/** With a shorter election timeout, a rival can depose a healthy leader before its first commit. */
const SHORT_TIMEOUT_MS = 100;

export const RANGE_MEASURES: readonly MeasureId[] = [
  'unavailableShare',
  'affectedRanges',
  'medianRecovery',
  'lastRecovery',
];
/** The measures that depend on the time at which the leader was lost. */
export const FAILOVER_MEASURES: readonly MeasureId[] = [
  'leaderless',
  'election',
  'detection',
  'campaign',
  'outage',
  'messagesPerElection',
  'bytesPerElection',
  'messagesPerLeaderChange',
  'bytesPerLeaderChange',
];

export const KNOWN_CORRECTIONS: readonly KnownCorrection[] = [
  {
    code: 'first-releases',
    schedule: 2,
    text: 'the first releases ran or measured clients, and faults other than a kill, differently',
    affects: ({ scenario }) =>
      listWorkloads(scenario).length > 0 ||
      hasStep(scenario, getClientCallName) ||
      hasFault(scenario, ({ type }) => type !== 'kill'),
  },
  {
    code: 'simulated-faults',
    schedule: 3,
    text: 'slow or wiped disks, random faults, step mode and invalid options were simulated differently',
    affects: ({ scenario, isSimulated }) =>
      isSimulated &&
      (hasFault(scenario, ({ type }) => type === 'slow-disk' || type === 'wiped-disk') ||
        hasStep(
          scenario,
          ({ nemesis, stepping, options, refused }) => nemesis ?? stepping ?? (options && refused),
        )),
  },
  {
    code: 'snapshot-transfers',
    schedule: 3,
    text: 'a snapshot transfer restarted whenever the leader took a newer snapshot',
    affects: ({ scenario }) =>
      (listWorkloads(scenario).length > 0 || hasStep(scenario, ({ snapshot }) => snapshot)) &&
      (hasFault(scenario, (fault) => !takesNodeDown(fault)) ||
        hasStep(scenario, (step) => step.restart ?? step.heal ?? step.for ?? step.add ?? step.replace)),
  },
  {
    code: 'idle-waits',
    schedule: 4,
    text: 'a step that waited in an idle cluster could continue too late',
    affects: ({ scenario, isSimulated }) => isSimulated && canWaitInIdleCluster(scenario),
  },
  {
    code: 'membership-steps',
    schedule: 4,
    text: 'a membership step could finish before its change was committed',
    affects: ({ scenario }) =>
      flattenSteps(scenario.steps).filter(changesMembership).length > 1 ||
      hasStep(scenario, ({ replace }) => replace) ||
      hasFault(scenario, ({ type }) => type === 'membership' || type === 'lost-disk'),
  },
  {
    code: 'implied-clients',
    schedule: 5,
    text: 'the rate implied too few clients for the delays of the scenario',
    affects: ({ scenario }) =>
      listWorkloads(scenario).some(
        ({ impliesClients, perSecond = 0 }) =>
          impliesClients &&
          countClientsForRate(perSecond) !== countClientsForRate(perSecond, estimateOperationMs(scenario)),
      ),
  },
  {
    code: 'early-events',
    schedule: 5,
    text: 'a wait could count events from before the previous step acted',
    affects: ({ scenario }) => canCountEventsBeforeAction(scenario),
  },
  {
    code: 'release-count',
    schedule: 5,
    text: 'a release step could deliver fewer messages than it named',
    affects: ({ scenario }) =>
      hasStep(
        scenario,
        ({ release }) => release?.count ?? release?.from ?? release?.messages ?? release?.skip,
      ),
  },
  {
    code: 'unsupported-reads',
    schedule: 5,
    text: 'a read in a mode that the cluster does not allow was retried until it timed out',
    affects: ({ scenario }) =>
      scenario.cluster.protocol === 'basic-paxos'
        ? hasStep(scenario, ({ get }) => get?.read === 'lease' || get?.read === 'read-index')
        : hasStep(scenario, ({ get }) => get?.read === 'lease') &&
          (scenario.cluster.options.reads !== 'lease' || hasStep(scenario, ({ options }) => options?.reads)),
  },
  {
    code: 'reads-from-follower',
    schedule: 5,
    text: 'clients that only read stayed with the first node that answered, which could be a follower',
    affects: ({ scenario }) =>
      listWorkloads(scenario).some(({ readRatio = scenario.workload.readRatio }) => readRatio === 1),
  },
  {
    code: 'protocol-fixes',
    schedule: 6,
    text: 'the protocols had bugs that have since been fixed, and a simulated wait could end too late',
  },
  {
    code: 'late-candidates',
    measures: { splitVotes: 2, termsWithoutLeader: 2 },
    text: 'a node that became a candidate after the election was counted',
    affects: ({ scenario }) => hasFault(scenario, (fault) => !takesNodeDown(fault)),
  },
  {
    code: 'omitted-outages',
    measures: toRevisions(2, ['throughput', ...RANGE_MEASURES]),
    text: 'the stored values can leave out an outage',
  },
  {
    code: 'deposed-leader',
    measures: toRevisions(2, FAILOVER_MEASURES),
    text: 'a leader that was deposed after it lost contact with its quorum counted as lost too late',
    affects: ({ scenario }) => hasFault(scenario, slowsWrites),
  },
  {
    code: 'outage-detection',
    measures: { unavailable: 2, ...toRevisions(3, RANGE_MEASURES) },
    text: 'outages were detected without regard to message filters, overlapping delays and the current voters',
    affects: ({ scenario }) => hasMessageFilter(scenario) || hasFault(scenario, hasFixedDelay),
  },
  {
    code: 'leader-loss-time',
    measures: toRevisions(3, FAILOVER_MEASURES),
    text: 'a slow disk or a fault on unrelated messages could shift the time at which the leader counted as lost',
    affects: ({ scenario }) =>
      hasMessageFilter(scenario) || hasFault(scenario, ({ type }) => type === 'slow-disk'),
  },
  {
    code: 'unanswered-writes',
    measures: toRevisions(2, ['commitLatency', 'commitLatencyP99']),
    text: 'writes without an answer were left out, instead of counting as the slowest',
    affects: ({ answeredEveryWrite }) => !answeredEveryWrite,
  },
  {
    code: 'hidden-overload',
    measures: {
      throughput: 3,
      ...toRevisions(2, ['commitLatency', 'commitLatencyP99', 'writeLatency', 'writeLatencyP99']),
    },
    text: 'the trials did not record whether the clients sustained their rate, which can hide an overload',
    affects: ({ scenario }) =>
      listWorkloads(scenario).some(({ perSecond = scenario.workload.perSecond }) => perSecond !== undefined),
  },
  {
    code: 'slow-commits',
    measures: { unavailable: 3, ...toRevisions(4, RANGE_MEASURES) },
    text: 'a pause that injected delays explain could count as a stall',
    affects: ({ scenario }) =>
      hasFault(scenario, (fault) => hasFixedDelay(fault) && slowsWrites(fault)) ||
      hasStep(scenario, ({ nemesis }) => nemesis),
  },
  {
    code: 'uncommitted-leaders',
    measures: {
      unavailable: 3,
      ...toRevisions(4, [...FAILOVER_MEASURES, ...RANGE_MEASURES]),
      ...toRevisions(3, ['splitVotes', 'termsWithoutLeader']),
      ...toRevisions(2, [
        'firstCommit',
        'downtime',
        'electedBehind',
        'electionRoundTrips',
        'recoveryRoundTrips',
      ]),
    },
    text: 'a failover could end with a leader that never committed',
    affects: ({ scenario }) => canLoseNewLeader(scenario),
  },
  {
    code: 'miscounted-losses',
    measures: { lostWrites: 2 },
    text: 'lost writes were counted in the log of the last leader only',
    // A new Paxos leader may lack chosen values until it has recovered them.
    affects: ({ scenario }) => canLoseCommittedEntries(scenario) || isPaxos(scenario),
  },
  {
    code: 'overcounted-losses',
    measures: { lostWrites: 3 },
    text: 'a write could count as lost because nodes disagreed about an earlier entry',
    // In a correct Raft, logs that differ at one index also differ at all later ones.
    affects: ({ scenario }) =>
      scenario.bug !== undefined || (isPaxos(scenario) && canLoseCommittedEntries(scenario)),
  },
  {
    code: 'waiting-writes',
    measures: { unavailable: 4, leaderless: 5, firstCommit: 3, downtime: 3 },
    text: 'a write that waited at a node without a quorum could count as an outage',
    affects: ({ scenario }) => canStrandWrite(scenario),
  },
  {
    code: 'idle-leaders',
    measures: {
      ...toRevisions(5, FAILOVER_MEASURES),
      ...toRevisions(4, ['splitVotes', 'termsWithoutLeader']),
      electedBehind: 3,
    },
    text: 'a failover could continue past a leader that had nothing to propose',
    affects: ({ scenario }) => canStrandWrite(scenario) && canLoseNewLeader(scenario),
  },
  {
    code: 'deposing-votes',
    measures: toRevisions(6, [
      'messagesPerElection',
      'bytesPerElection',
      'messagesPerLeaderChange',
      'bytesPerLeaderChange',
    ]),
    text: 'the vote requests of a candidate that deposed a working leader were not counted',
    affects: ({ scenario }) =>
      canLoseNewLeader(scenario) ||
      !hasFault(scenario, ({ type }) => type === 'kill') ||
      hasStep(scenario, (step) => step.transfer ?? step.restart ?? step.for),
  },
  {
    code: 'emptied-nodes',
    measures: { catchUp: 2 },
    text: 'a node that had lost entries counted as caught up if it had applied them before',
    affects: ({ scenario }) => canLoseCommittedEntries(scenario),
  },
  {
    code: 'compare-and-set-waits',
    measures: { downtime: 3 },
    text: 'a compare-and-set that found another value did not count as an answer',
    affects: ({ scenario }) => hasStep(scenario, ({ cas }) => cas),
  },
  {
    code: 'compare-and-set-latency',
    measures: toRevisions(3, ['commitLatency', 'commitLatencyP99', 'writeLatency', 'writeLatencyP99']),
    text: 'on another system, a compare-and-set that found another value counted as the slowest write',
    affects: ({ scenario, isSimulated, answeredEveryWrite }) =>
      !isSimulated && !answeredEveryWrite && hasStep(scenario, ({ cas }) => cas),
  },
  {
    code: 'writes-in-flight',
    measures: toRevisions(4, ['commitLatency', 'commitLatencyP99', 'writeLatency', 'writeLatencyP99']),
    text: 'a write that was only in flight at the end could count as unanswered',
    affects: ({ answeredEveryWrite }) => !answeredEveryWrite,
  },
  {
    code: 'reads-in-flight',
    measures: toRevisions(2, ['readLatency', 'readLatencyP99']),
    text: 'a read that was only in flight at the end could count as unanswered',
    affects: ({ answeredEveryRead }) => !answeredEveryRead,
  },
];

/** In Raft, a new leader has its no-op to commit, and a client soon finds a leader unless it may ask only one node. */
function canStrandWrite(scenario: Scenario): boolean {
  const hasClients = listWorkloads(scenario).length > 0 || hasStep(scenario, getClientCallName);
  return isPaxos(scenario) || scenario.cluster.options.termStartNoOp === false
    ? hasClients
    : hasStep(scenario, (step) => (step.put ?? step.delete ?? step.cas)?.only);
}

function isPaxos({ cluster }: Scenario): boolean {
  return readProfile(cluster.profile, cluster.protocol).protocol !== 'raft';
}

function canLoseCommittedEntries(scenario: Scenario): boolean {
  return (
    scenario.bug !== undefined ||
    hasFault(scenario, ({ type }) => ['lying-disk', 'stale-disk', 'wiped-disk', 'bit-rot'].includes(type)) ||
    hasStep(scenario, ({ nemesis, forceNewCluster }) => nemesis ?? forceNewCluster)
  );
}

export function toRevisions(revision: number, measures: readonly MeasureId[]): MeasureRevisions {
  return Object.fromEntries(measures.map((id) => [id, revision]));
}

/** Returns the workloads that start clients. */
function listWorkloads({ workload, steps }: Scenario): NonNullable<ScenarioStep['workload']>[] {
  const all = [workload, ...flattenSteps(steps).flatMap((step) => step.workload ?? [])];
  return all.filter(({ clients }) => clients > 0);
}

/** True if `read` returns something other than undefined or false for a step. */
function hasStep({ steps }: Scenario, read: (step: ScenarioStep) => unknown): boolean {
  return flattenSteps(steps).some((step) => (read(step) ?? false) !== false);
}

function listFaults({ steps }: Scenario): AnyFault[] {
  return flattenSteps(steps).flatMap(listFaultsInStep);
}

function hasFault(scenario: Scenario, matches: (fault: AnyFault) => boolean): boolean {
  return listFaults(scenario).some(matches);
}

/** False if at most one fault takes nodes down, in a cluster whose next leader commits long before any timer runs out. */
function canLoseNewLeader(scenario: Scenario): boolean {
  const { zones, options } = scenario.cluster;
  const faults = listFaults(scenario).filter((fault) => {
    const { part, messages } = getFaultEffect(fault);
    return part !== 'apply' && !messages?.every((type) => type.startsWith('InstallSnapshot'));
  });
  return (
    faults.length > 1 ||
    !faults.every(takesNodeDown) ||
    zones !== undefined ||
    (options.electionTimeoutMs?.min ?? Infinity) < SHORT_TIMEOUT_MS ||
    hasStep(scenario, (step) => step.options ?? step.nemesis ?? step.repeat ?? step.parallel)
  );
}

function hasMessageFilter(scenario: Scenario): boolean {
  return hasFault(scenario, (fault) => getFaultEffect(fault).messages !== undefined);
}

function hasFixedDelay({ type }: AnyFault): boolean {
  return ['delay', 'reorder', 'slow-disk'].includes(type);
}
