/** Turns one diagnosed cause into faults, with the times that its evidence gives. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type Cause } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { ReproducedSettings } from '../../formats/model/reproduction.ts';
import { formatDuration } from '../../text/time-format.ts';
import { formatEventId, type Nanoseconds, type ServerWarningKind } from '../../trace/model/events.ts';
import { getLoggedOutage } from '../../trace/model/faults/inferred.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { LogEvidence, Warning } from '../causes/log-evidence.ts';
import { SECOND } from '../causes/time-windows.ts';

/** A fault on a server. Its times are those of the logs. */
export interface PlannedFault {
  /** For `transfer`, `server` is the new leader. */
  readonly type: 'kill' | 'stop' | 'pause' | 'isolate' | 'slow-disk' | 'transfer';
  readonly server: NodeId;
  readonly fromNs: Nanoseconds;
  /** Set if `fromNs` is only when the fault was noticed: the time before which it cannot have begun. */
  readonly earliestNs?: Nanoseconds;
  /** Null if the logs do not show the end. */
  readonly toNs: Nanoseconds | null;
  /** Set if only other members noticed the fault. It then began before `fromNs`, and ended before `toNs`. */
  readonly isSeenByPeers?: true;
  /** For `slow-disk`, the duration of each write. */
  readonly writeNs?: Nanoseconds;
}

type CauseFaults =
  | { readonly faults: readonly PlannedFault[]; readonly assumptions: readonly string[] }
  | { readonly reason: string };

export interface IncidentContext {
  readonly logs: LogEvidence;
  readonly incident: Incident;
  readonly settings: ReproducedSettings;
}

type Blamed = Cause & { readonly node: NodeId };

/** The limit on the restarts of a crash loop that are repeated. */
const OUTAGES_MAX = 10;
/** The fault that repeats each type of member outage. */
const OUTAGE_TYPES = new Map<string, PlannedFault['type']>([
  ['crash', 'kill'],
  ['kill', 'kill'],
  ['stop', 'stop'],
  ['pause', 'pause'],
]);

export function toFaults(cause: Cause, context: IncidentContext): CauseFaults {
  const { kind, node, withoutQuorum } = cause;
  if (withoutQuorum !== undefined)
    return {
      reason: `${withoutQuorum} had no quorum, and the logs do not show whether the other nodes were down or it was cut off. Check whether they are running, and add their logs.`,
    };
  if (kind === 'failed-restore')
    return { reason: 'The lab has no fault for a snapshot that cannot be restored.' };
  if (kind === 'unknown') return { reason: 'The cause is unknown, so the lab has no fault to inject.' };
  if (kind === 'failed-rounds')
    return { reason: 'Election rounds fail by chance, so the lab has no fault to inject.' };
  if (kind === 'misconfiguration')
    return {
      reason: 'The lab has no fault for a misconfiguration, such as a TLS error or a wrong cluster ID.',
    };
  if (kind === 'diverged-data') return { reason: 'The lab has no model of nodes whose data differs.' };
  if (node === null) return { reason: 'The logs do not show which node was at fault.' };
  const blamed = { ...cause, node };
  switch (kind) {
    case 'transfer':
      return planTransfer(blamed, context);
    case 'network':
      return planPartition(blamed, context);
    case 'disruptive-member':
      return planDisruption(blamed, context);
    case 'overloaded':
      return planPause(blamed, context);
    case 'slow-disk':
      // CockroachDB ends its process when its disk stalls.
      return (
        (context.logs.family === 'cockroachdb' ? planOutages(blamed, context) : undefined) ??
        planSlowDisk(blamed, context)
      );
    case 'restart':
    case 'out-of-memory':
      return planOutages(blamed, context) ?? planInferredOutage(blamed, context);
    case 'out-of-space':
      return (
        planOutages(blamed, context) ?? {
          reason:
            'The logs do not show that the node’s process ended. The lab has no quota, and its nodes cannot keep running on a full disk.',
        }
      );
    case 'damaged-data':
    case 'address-changed':
    case 'removed-member':
    case 'failed-start':
    case 'sealed':
      return (
        planOutages(blamed, context) ?? {
          reason: 'The lab can repeat this cause only as an outage, and the logs show none.',
        }
      );
    case 'clock':
      return (
        planOutages(blamed, context) ?? { reason: 'Raft’s timers do not depend on the offset of a clock.' }
      );
  }
}

/** Repeats the times in which the server's process was down. Returns undefined if the logs show none. */
function planOutages({ kind, node }: Blamed, { logs, incident }: IncidentContext): CauseFaults | undefined {
  const own = new Set(incident.faults.map(({ id }) => id));
  const current = logs.outageAt(node, incident.atNs);
  const rows = joinFailedStarts(
    logs,
    (one) =>
      ['crash', 'kill', 'stop'].includes(one.type) &&
      one.targets.includes(node) &&
      (own.has(one.id) || one === current),
  );
  if (rows.length === 0) return undefined;
  return {
    faults: rows
      .slice(0, OUTAGES_MAX)
      .flatMap(repeatOutage)
      .filter(({ server }) => server === node),
    assumptions: [
      ...(kind === 'restart' ? [] : [`Only the end of ${node}’s process matters, not what led to it.`]),
      ...(rows.length > OUTAGES_MAX
        ? [`The first ${OUTAGES_MAX} of its ${rows.length} outages are enough.`]
        : []),
    ],
  };
}

/** Returns the matching faults. A process that fails to start never rejoins, so it only prolongs the previous outage. */
function joinFailedStarts({ run }: LogEvidence, matches: (fault: FaultRow) => boolean): FaultRow[] {
  const joined: { row: FaultRow; isMatch: boolean }[] = [];
  for (const row of run.faults) {
    const previous = joined.findLast((one) => one.row.targets[0] === row.targets[0]);
    const [how, before] = [getLoggedOutage(row), previous && getLoggedOutage(previous.row)];
    if (previous && (how === 'failed-start' || (how === 'removal' && before === how))) {
      previous.row = { ...previous.row, toNs: row.toNs };
      previous.isMatch ||= matches(row);
    } else joined.push({ row, isMatch: matches(row) });
  }
  return joined.filter(({ isMatch }) => isMatch).map(({ row }) => row);
}

function repeatOutage({ type: recorded, targets, fromNs, toNs, parameters }: FaultRow): PlannedFault[] {
  const type = OUTAGE_TYPES.get(recorded);
  const { untold, silentNs } = parameters as { untold?: unknown; silentNs?: unknown };
  const isUndated = Array.isArray(untold) && untold.includes('time');
  const bound = isUndated && { earliestNs: typeof silentNs === 'number' ? fromNs - silentNs : 0 };
  return type === undefined ? [] : targets.map((server) => ({ type, server, fromNs, toNs, ...bound }));
}

/** Repeats the member outages that overlap the incident and are not planned yet. They can matter with other settings. */
export function planOtherOutages(
  planned: readonly PlannedFault[],
  { logs, incident }: IncidentContext,
): PlannedFault[] {
  type Span = Pick<PlannedFault, 'fromNs' | 'toNs'>;
  const overlap = (a: Span, b: Span): boolean =>
    a.fromNs <= (b.toNs ?? Infinity) && b.fromNs <= (a.toNs ?? Infinity);
  const isPlanned = (fault: PlannedFault): boolean =>
    planned.some(
      (other) => other.server === fault.server && OUTAGE_TYPES.has(other.type) && overlap(other, fault),
    );
  const outages = joinFailedStarts(logs, (fault) =>
    overlap(fault, { fromNs: incident.atNs, toNs: incident.toNs }),
  ).flatMap(repeatOutage);
  return [...Map.groupBy(outages, ({ server }) => server).values()]
    .flatMap((own) => own.slice(0, OUTAGES_MAX))
    .filter((fault) => !isPlanned(fault));
}

/** Plans the outage of a server whose own log does not show it. */
function planInferredOutage(cause: Blamed, context: IncidentContext): CauseFaults {
  const fromNs = getFirstSignNs(cause, context);
  return {
    faults: [
      {
        type: 'kill',
        server: cause.node,
        fromNs,
        earliestNs: -Infinity,
        isSeenByPeers: true,
        toNs: findReturnNs(cause.node, fromNs, context),
      },
    ],
    assumptions: [
      `${cause.node} crashed at or shortly before the first sign of trouble. The logs do not show its exit.`,
    ],
  };
}

function planTransfer({ node }: Blamed, { incident }: IncidentContext): CauseFaults {
  const [loss] = selectClaims(incident.claims, 'leader-lost');
  const server = loss?.successor ?? selectClaims(incident.claims, 'leader-elected')[0]?.node;
  if (server === undefined || server === node) return { reason: 'The logs do not show the new leader.' };
  return {
    faults: [{ type: 'transfer', server, fromNs: incident.atNs, toNs: incident.atNs }],
    assumptions: [
      'The transfer takes only a few round trips. Clients of a real cluster can wait ten times as long.',
    ],
  };
}

function planPartition(cause: Blamed, context: IncidentContext): CauseFaults {
  if (cause.certainty === 'logged')
    return { reason: 'The network fault comes from a history, which the lab cannot turn into steps.' };
  const signNs = getFirstSignNs(cause, context);
  return isolate(cause.node, signNs, findReturnNs(cause.node, signNs, context), context);
}

/** The member returned when it deposed the leader. */
function planDisruption(cause: Blamed, context: IncidentContext): CauseFaults {
  if (context.settings.preVote)
    return {
      reason: 'With PreVote, which this cluster seems to use, no fault of the lab makes a node disruptive.',
    };
  const [loss] = selectClaims(context.incident.claims, 'leader-lost');
  const returnNs = loss?.reportedNs ?? loss?.atNs ?? context.incident.atNs;
  return isolate(cause.node, Math.min(getFirstSignNs(cause, context), returnNs), returnNs, context);
}

/** No line marks the start of a partition. It shows only when a timer expires. */
function isolate(
  server: NodeId,
  signNs: Nanoseconds,
  toNs: Nanoseconds | null,
  { settings }: IncidentContext,
): CauseFaults {
  const unnoticedNs = settings.electionTimeoutMs.max * 1e6;
  return {
    faults: [{ type: 'isolate', server, fromNs: signNs - unnoticedNs, toNs }],
    assumptions: [
      `${server} was cut off from all nodes in both directions, from ${formatDuration(unnoticedNs)} (the longest election timeout) before the first sign in the logs.`,
    ],
  };
}

function planSlowDisk(cause: Blamed, { logs, incident }: IncidentContext): CauseFaults {
  if (incident.lostLeader !== null && logs.family !== 'etcd')
    return { reason: 'The lab models the loss of a leader through a slow disk only for etcd.' };
  const syncs = listCitedWarnings(cause, logs, ['slow-disk']);
  // The evidence ends with the loss of the leader, but the disk may have stayed slow.
  for (const next of logs.warnings(['slow-disk'], incident.atNs, Infinity, cause.node))
    if (!syncs.includes(next) && syncs.some(({ toNs }) => next.fromNs <= toNs + SECOND)) syncs.push(next);
  const writeNs = getWorstNs(syncs);
  if (writeNs === 0) return { reason: 'The logs do not show how long the slow writes took.' };
  const fromNs = Math.min(...syncs.map((one) => one.fromNs));
  const toNs = Math.max(...syncs.map((one) => one.toNs));
  return {
    faults: [{ type: 'slow-disk', server: cause.node, fromNs, toNs, writeNs }],
    assumptions: [
      `Every write of ${cause.node} in that time is as slow as the slowest sync that it logged, and its disk is fast otherwise.`,
    ],
  };
}

function planPause(cause: Blamed, context: IncidentContext): CauseFaults {
  const { logs, incident, settings } = context;
  const { node: server } = cause;
  const whole = `The whole process of ${server} froze once`;
  const delays = listCitedWarnings(cause, logs, ['slow-heartbeat', 'slow-processing']);
  const worst = delays.find(({ worstNs }) => worstNs === getWorstNs(delays));
  const stall = incident.faults.find(({ type, targets }) => type === 'pause' && targets.includes(server));
  if (stall) {
    // The silence of a quiet log begins long before the stall.
    const earliestNs = getFirstCandidacyNs(context) - settings.electionTimeoutMs.max * 1e6;
    return {
      faults: [
        {
          type: 'pause',
          server,
          fromNs: Math.max(Math.min(stall.fromNs, incident.atNs), earliestNs),
          toNs: stall.toNs,
        },
      ],
      assumptions: [`${whole}, from at most one election timeout before the election until it logged again.`],
    };
  }
  if (worst?.worstNs !== undefined) {
    // etcd logs only the time by which a heartbeat exceeded two intervals.
    const unloggedNs =
      logs.family === 'etcd' && worst.about === 'slow-heartbeat' ? 2e6 * settings.heartbeatMs : 0;
    const forNs = worst.worstNs + unloggedNs;
    if (incident.lostLeader !== null && forNs < settings.electionTimeoutMs.min * 1e6)
      return {
        reason: `The longest logged delay, ${formatDuration(forNs)}, is shorter than the election timeout, so it would cause no election.`,
      };
    return {
      faults: [{ type: 'pause', server, fromNs: worst.toNs - forNs, toNs: worst.toNs }],
      assumptions: [`${whole}, for the longest delay that it logged.`],
    };
  }
  const [loss] = selectClaims(incident.claims, 'leader-lost');
  const signNs = getFirstCandidacyNs(context);
  if (loss?.node !== server || loss.reportedNs === undefined || loss.reportedNs < signNs + SECOND)
    return { reason: 'The logs do not show how long the node was delayed.' };
  return {
    faults: [
      { type: 'pause', server, fromNs: signNs - settings.electionTimeoutMs.max * 1e6, toNs: loss.reportedNs },
    ],
    assumptions: [`${whole}, from one election timeout before the election until it stepped down.`],
  };
}

/** Returns the warnings that the cause's member logged and that its evidence cites. */
function listCitedWarnings(
  { node, evidence }: Blamed,
  logs: LogEvidence,
  kinds: ServerWarningKind[],
): Warning[] {
  const cited = new Set(evidence.flatMap(({ events }) => events));
  return logs.warnings(kinds, -Infinity, Infinity, node).filter((one) => cited.has(formatEventId(one)));
}

function getWorstNs(warnings: readonly Warning[]): Nanoseconds {
  return Math.max(0, ...warnings.map(({ worstNs = 0 }) => worstNs));
}

function getFirstSignNs({ evidence }: Cause, { incident }: IncidentContext): Nanoseconds {
  return Math.min(incident.atNs, ...evidence.map(({ atNs }) => atNs));
}

/** Returns when a follower first gave up on the leader, or else the start of the incident. */
function getFirstCandidacyNs({ logs, incident }: IncidentContext): Nanoseconds {
  const election = logs.run.elections.find(({ electedNs }) => electedNs >= incident.atNs);
  return election?.firstCandidacyNs ?? incident.atNs;
}

/** Returns the first time after a member was lost at which it heard from a leader, or a link to it came up. */
function findReturnNs(node: NodeId, sinceNs: Nanoseconds, { logs }: IncidentContext): Nanoseconds | null {
  const links = logs
    .events('link', sinceNs + 1, Infinity)
    .filter(({ source, peer, state }) => state === 'up' && (source === node || peer === node));
  const leaders = logs
    .events('leader', sinceNs + 1, Infinity, node)
    .filter(({ leader, via }) => leader !== null && via === 'log');
  const times = [...links, ...leaders].map(({ atNs }) => atNs);
  return times.length === 0 ? null : Math.min(...times);
}
