/** Writes the ordinary experiments behind a plan. Each runs in the simulation and on the real system. */
import { Document, isMap, isSeq, visit } from 'yaml';
import { readSystem } from '../../scenarios/system-setup.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import type { PlanExperiment } from '../model/plan.ts';
import {
  PLAN_SYSTEM_NAMES,
  type PlanRequest,
  type PlanTimers,
  type ZoneRoundTrip,
} from '../model/plan-request.ts';
import { getQuantileMs, getUpperEdgeMs } from './histogram.ts';
import { countMembers, getZoneMembers, type Layout } from './layouts.ts';
import { FAST_FSYNC_MS } from './model-range.ts';
import type { FsyncHistogram } from './scrape.ts';
import { getHeartbeatMs, getRealSystem, getTimeoutMs } from './timers.ts';

/** The cluster that the experiments run. */
interface PlanCluster {
  readonly request: PlanRequest;
  readonly layout: Layout;
  readonly roundTrips: readonly ZoneRoundTrip[];
  /** A fixed fsync time in milliseconds, or a histogram. */
  readonly disk: number | FsyncHistogram;
}

/** The writes from which the median write latency is taken. */
export const WRITES_MEASURED = 100;
/** The write rate just before a crash or a stall. */
export const WRITES_PER_SECOND = 20;
/** Longer than any step of a healthy cluster takes. */
const STEP_TIMEOUT = '10min';
const AWAIT_LEADER = { wait: 'a leader', within: STEP_TIMEOUT };
/** Longer than a write takes on the slowest disk with which a leader can be elected. */
const PATIENCE = '2min';
const SAVED_TRIALS = 30;

type Fields = Readonly<Record<string, unknown>>;

function toDuration(ms: number): string {
  return `${Number(ms.toFixed(4))}ms`;
}

/** The grid has `timers` and then `leader`, so the grid point of a setting and a zone is found by position. */
export function createFailoverExperiment(
  cluster: PlanCluster,
  settings: readonly PlanTimers[],
): PlanExperiment {
  return createFile('failover', cluster, {
    description:
      'The time from the crash of the leader until a new one is elected, and until it acknowledges a write.',
    scenario: {
      cluster: describeCluster(cluster, '<timers.options>', '<leader.clients>'),
      patience: PATIENCE,
      steps: [
        AWAIT_LEADER,
        ...placeLeader(cluster),
        // The timers of the followers drift apart before the load starts.
        {
          after: '<timers.settle>',
          workload: { clients: 2, perSecond: WRITES_PER_SECOND, sendTo: 'leader' },
        },
        { wait: { operations: 1 }, within: STEP_TIMEOUT },
        { after: `0ms to ${1000 / WRITES_PER_SECOND}ms`, kill: 'leader' },
        { workload: { clients: 0 } },
        AWAIT_LEADER,
        { put: { key: 'after', value: 'failover', node: 'leader' }, within: STEP_TIMEOUT },
        { end: 'run' },
      ],
    },
    grid: { timers: describeTimers(settings), leader: describeLeaders(cluster) },
    trials: SAVED_TRIALS,
    quantiles: [50, 90],
    // The plan reports `leaderless`, which lies between these two but is not a measure of a real system.
    measures: ['election', 'outage'],
  });
}

/** The grid has one point for each zone of the layout. */
export function createWriteExperiment(cluster: PlanCluster, timers: PlanTimers): PlanExperiment {
  return createFile('writes', cluster, {
    description: 'The latency of one client that writes to the leader, by the zone of the leader.',
    scenario: {
      cluster: describeCluster(cluster, toOptions(timers), '<leader.clients>'),
      patience: PATIENCE,
      steps: [
        AWAIT_LEADER,
        ...placeLeader(cluster),
        { workload: { clients: 1, sendTo: 'leader' } },
        { wait: { operations: WRITES_MEASURED }, within: '1h' },
        { end: 'run' },
      ],
    },
    grid: { leader: describeLeaders(cluster) },
    trials: 3,
    quantiles: [50],
    measures: ['commitLatency'],
  });
}

/** The plan computes the effect of a stall. This experiment lets the operator check that result. */
export function createStallExperiment(
  cluster: PlanCluster,
  settings: readonly PlanTimers[],
  stallMs: number,
): PlanExperiment {
  const clients = cluster.request.clientsIn ?? cluster.layout[0]?.name;
  return createFile('stall', cluster, {
    description: `Whether one stall of the leader's disk for ${toDuration(stallMs)} causes an election.`,
    scenario: {
      cluster: describeCluster(cluster, '<timers.options>', clients),
      // The fault can first stall etcd's database. A few clients would all wait for that, and write no more.
      workload: { clients: 20, perSecond: WRITES_PER_SECOND, sendTo: 'leader' },
      steps: [
        AWAIT_LEADER,
        { after: '<timers.settle>', slowDisk: { node: 'leader', write: toDuration(stallMs) }, as: 'stall' },
        // A simulated write keeps its delay after the fault has ended, but a real one does not.
        { system: 'lab', after: '100ms', heal: 'stall' },
        { after: toDuration(stallMs), say: 'The stall ends' },
        { system: getRealSystem(cluster.request.system), after: '300ms', heal: 'stall' },
        { after: '2s', end: 'run' },
      ],
    },
    grid: { timers: describeTimers(settings) },
    trials: SAVED_TRIALS,
    quantiles: [50],
    measures: ['leaderChanges'],
  });
}

function createFile(kind: string, { request, layout }: PlanCluster, fields: Fields): PlanExperiment {
  const members = countMembers(layout);
  const document = new Document(
    {
      format: 'quorum-lab/experiment',
      version: 1,
      title: `Plan for ${members}-node ${PLAN_SYSTEM_NAMES[request.system]}: ${kind}`,
      ...fields,
    },
    { aliasDuplicateObjects: false },
  );
  visit(document, {
    Collection(_key, node) {
      const nested = isMap(node) ? node.items.map(({ value }) => value) : node.items;
      node.flow = !nested.some((item) => isMap(item) || isSeq(item));
    },
  });
  document.commentBefore = ` To run this on the real system, add --system ${getRealSystem(request.system)}.`;
  const isMoved =
    members === countMembers(request.zones) &&
    layout.some((zone) => zone.members !== getZoneMembers(request.zones, zone.name));
  return {
    file: `${kind}-${members}-members${isMoved ? '-moved' : ''}.yaml`,
    text: document.toString({ lineWidth: 110 }),
  };
}

function describeCluster(
  { request, layout, roundTrips }: PlanCluster,
  options: unknown,
  clients: string | undefined,
): Fields {
  const nodes = new Map(layout.map(({ name, members }) => [name, members]));
  if (request.clientsIn !== undefined && !nodes.has(request.clientsIn)) nodes.set(request.clientsIn, 0);
  const times = new Map<string, Map<string, string>>();
  for (const { between, ms } of roundTrips) {
    const [one, other] = between;
    if (!nodes.has(one) || !nodes.has(other)) continue;
    times.set(one, (times.get(one) ?? new Map<string, string>()).set(other, toDuration(ms)));
  }
  return {
    nodes: countMembers(layout),
    profile: request.system,
    // The first step waits instead, because a long timeout exceeds the limit of this wait.
    awaitLeader: false,
    options,
    zones: { nodes, roundTrips: times, clients },
  };
}

function toOptions(timers: PlanTimers): Fields {
  const min = getTimeoutMs(timers);
  // With sessions, the lab's client would send a slow write again, and the copy would delay the next write.
  return {
    heartbeatMs: getHeartbeatMs(timers),
    electionTimeoutMs: { min, max: 2 * min },
    clientSessions: false,
  };
}

function describeTimers(settings: readonly PlanTimers[]): Fields {
  return Object.fromEntries(
    settings.map((timers) => {
      // A follower of hashicorp/raft checks for its leader once per timeout, so it needs longer than etcd's.
      const [name, settleMs] =
        'multiplier' in timers
          ? [`multiplier-${timers.multiplier}`, 3 * getTimeoutMs(timers)]
          : [`${timers.heartbeatMs}ms-${timers.electionMs}ms`, timers.heartbeatMs];
      return [name, { options: toOptions(timers), settle: `${settleMs}ms to ${2 * settleMs}ms` }];
    }),
  );
}

function describeLeaders({ request, layout }: PlanCluster): Fields {
  const nodes = layout
    .flatMap(({ name, members }) => Array.from({ length: members }, () => name))
    .map((zone, at) => ({ zone, id: `n${at + 1}` }));
  return Object.fromEntries(
    layout.map(({ name }) => {
      const others = nodes.filter(({ zone }) => zone !== name).map(({ id }) => `${id} is leader`);
      const own = nodes.filter(({ zone }) => zone === name).map(({ id }) => id);
      const placement = {
        node: own[0],
        isHere: own.map((id) => `${id} is leader`).join(' or '),
        isElsewhere: others.join(' or '),
      };
      return [name, { clients: request.clientsIn ?? name, ...(layout.length > 1 ? placement : {}) }];
    }),
  );
}

/** Returns the steps that put the leader in the chosen zone, and give the members their disks. */
function placeLeader({ request, layout, disk }: PlanCluster): Fields[] {
  const system = getRealSystem(request.system);
  const slowDisks = listDiskSteps(disk, system);
  if (layout.length === 1) return slowDisks;
  const missing = getAbilities({ systemAbilities: readSystem(system).abilities });
  if (missing['transfer-leadership'] === undefined)
    return [{ transfer: '<leader.node>', within: STEP_TIMEOUT }, ...slowDisks];
  // The lab cannot transfer the leadership of this system, so it restarts leaders until the right one wins.
  const restartLeader = [
    { stop: 'leader' },
    { after: '3 to 4 heartbeats', restart: 'killed' },
    AWAIT_LEADER,
    { wait: 'everybody is caught up' },
  ];
  return [
    { system: 'lab', transfer: '<leader.node>', within: STEP_TIMEOUT },
    {
      system,
      repeat: {
        times: 40,
        steps: [{ if: '<leader.isElsewhere>', repeat: { times: 1, steps: restartLeader } }],
      },
    },
    { wait: '<leader.isHere>', otherwise: 'no node of the chosen zone became the leader' },
    ...slowDisks,
  ];
}

/** A real disk can only get a fixed delay, and only on Linux, so a fast disk is left as it is. */
function listDiskSteps(disk: PlanCluster['disk'], system: string): Fields[] {
  const medianMs = typeof disk === 'number' ? disk : getQuantileMs(disk.buckets, 0.5);
  const simulated = { system: 'lab', slowDisk: { node: 'all', write: describeDisk(disk) } };
  const real = { system, slowDisk: { node: 'all', write: toDuration(medianMs) } };
  return medianMs > FAST_FSYNC_MS ? [simulated, real] : [simulated];
}

/** A simulated histogram needs an upper edge, so the last bucket is counted in the one before it. */
function describeDisk(disk: number | FsyncHistogram): unknown {
  if (typeof disk === 'number') return toDuration(disk);
  const counts = new Map<string, number>();
  for (const bucket of disk.buckets) {
    const edge = toDuration(getUpperEdgeMs(bucket));
    counts.set(edge, (counts.get(edge) ?? 0) + bucket.count);
  }
  return { histogram: counts };
}
