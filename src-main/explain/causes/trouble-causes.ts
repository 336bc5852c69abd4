/** Finds in server logs the causes of an incident in which no known leader was lost. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { countToleratedFailures, MAJORITY_QUORUMS } from '../../trace/model/quorums.ts';
import { describeWarnings } from './describe-warnings.ts';
import {
  blameConfiguration,
  blameNetwork,
  blameRoutes,
  findBrokenLinks,
  MISMATCH_KINDS,
  selectLinkWarnings,
  UNREACHABLE_KINDS,
} from './link-causes.ts';
import { getSnapshotReceiver, type LogEvidence, type Warning } from './log-evidence.ts';
import {
  explainExit,
  explainFailure,
  explainLaterStart,
  explainRefusals,
  explainOutage,
  explainRecentRefusals,
} from './process-causes.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import { blameRejections, isRejection, REJECTION_KINDS } from './rejection-causes.ts';
import type { Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { askForMore, createUnknown, narrowToUnreachable } from './unknown-cause.ts';

interface Trouble {
  /** The member that the incident is about, if there is one. */
  readonly node: NodeId | null;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** True if a member lost a leader or started an election, so it knew its peers. */
  readonly hadPeers: boolean;
}

/** The limit on the exits of a crash loop that are examined. */
const EXITS_MAX = 10;

/** Returns the causes, most likely first. */
export function explainTrouble(logs: LogEvidence, incident: ClaimedIncident): Suspect[] {
  const claim = incident.claims.find(({ type }) => type === incident.kind);
  const trouble: Trouble = {
    node: claim && 'node' in claim ? claim.node : null,
    // Members start elections some time after the trouble that makes them do so.
    fromNs: incident.atNs - (incident.kind === 'no-leader' ? WINDOW_NS.electionTimeout : WINDOW_NS.reaction),
    toNs: incident.toNs ?? logs.run.info.durationNs,
    hadPeers: selectClaims(incident.claims, 'lost-contact', 'failed-elections').length > 0,
  };
  if (isRejection(incident))
    return REJECTION_KINDS.flatMap((about) => blameRejections(logs, incident, about, 'logged'));
  const found = explainByKind(logs, incident, trouble);
  // A server that cannot join reports that it has no peers, which the key explains.
  if (found.every(({ kind }) => kind === 'misconfiguration'))
    found.unshift(...blameRejections(logs, incident, 'gossip-key', 'likely'));
  if (found.length > 0) return found;
  const { node, fromNs, toNs } = trouble;
  const clues = logs.warnings([...UNREACHABLE_KINDS, 'peer-refused', 'snapshot-failed'], fromNs, toNs);
  const check = askForMore(logs, node === null ? logs.run.info.nodes : [node], fromNs);
  const shown = node === null ? clues : selectLinkWarnings(clues, node);
  if (incident.kind === 'cannot-catch-up') {
    const own = shown.filter((one) => one.about !== 'snapshot-failed' || getSnapshotReceiver(one) === node);
    return [createUnknown(`${check} ${SPECIFIC_CHECKS.snapshotLoop}`, describeWarnings(own))];
  }
  const timeouts = shown.filter(({ about }) => about === 'peer-timeout');
  return [narrowToUnreachable(logs, createUnknown(check, describeWarnings(shown)), timeouts)];
}

function explainByKind(logs: LogEvidence, incident: ClaimedIncident, trouble: Trouble): Suspect[] {
  const { node, fromNs, toNs } = trouble;
  switch (incident.kind) {
    case 'space-alarm':
      return explainSpaceAlarm(logs, trouble);
    case 'slow-syncs':
      return blameDisks(logs.warnings(['slow-disk'], fromNs, toNs), 'logged');
    case 'crash-loop':
      return node === null ? [] : explainCrashLoop(logs, node, trouble);
    case 'cannot-catch-up':
      return node === null ? explainFailedRestore(logs, trouble) : explainLag(logs, node, trouble);
    default: {
      const exits = incident.faults.flatMap(({ targets, fromNs: downNs, toNs: upNs }) =>
        logs.exits(targets[0] ?? '', downNs - WINDOW_NS.clockError, upNs ?? Infinity).slice(0, 1),
      );
      if (incident.kind !== 'fault') return explainUnavailability(logs, trouble, logs.tolerated);
      const found = exits.flatMap((exit) => explainExit(logs, exit));
      return found.length > 0
        ? found
        : explainUnavailability(logs, trouble, 0).map((suspect) => doubtOutage(logs, suspect));
    }
  }
}

/** etcd also probes the old address of a member that has moved. Only a lost link shows that the member is gone. */
function doubtOutage(logs: LogEvidence, suspect: Suspect): Suspect {
  const { node, observations } = suspect;
  const isOnlyProbed =
    observations.every(({ events }) =>
      events.every((one) => one.kind === 'complaint' && one.about === 'peer-refused'),
    ) && !logs.events('link', -Infinity, Infinity).some(({ peer }) => peer === node);
  if (logs.family !== 'etcd' || node === null || !isOnlyProbed) return suspect;
  const check = `Whether ${node} is running, and listens on the peer URL in the member list. See its log.`;
  return { ...createUnknown(check, observations), node, title: ['Unknown: outage or changed address', 'of'] };
}

function explainSpaceAlarm(logs: LogEvidence, { node, fromNs, toNs }: Trouble): Suspect[] {
  const alarms = logs.warnings(['quota'], fromNs, toNs);
  if (alarms.length === 0) return [];
  return [
    {
      kind: 'out-of-space',
      node,
      certainty: 'logged',
      title: ['Database quota reached', 'on'],
      check: SPECIFIC_CHECKS.quota,
      remedy: 'etcd-full-database',
      observations: describeWarnings(alarms),
    },
  ];
}

/** Blames the disk of each member that logged slow syncs, the slowest first. */
function blameDisks(syncs: readonly Warning[], certainty: 'logged' | 'likely'): Suspect[] {
  const slowestFirst = syncs.toSorted((a, b) => (b.worstNs ?? 0) - (a.worstNs ?? 0));
  return [...Map.groupBy(slowestFirst, ({ source }) => source)].map(([node, own]) => ({
    kind: 'slow-disk',
    node,
    certainty,
    observations: describeWarnings(own),
  }));
}

/** A reason that any of the exits states outranks the exits that state none. */
function explainCrashLoop(logs: LogEvidence, node: NodeId, { fromNs, toNs }: Trouble): Suspect[] {
  const exits = logs
    .exits(node, fromNs - WINDOW_NS.clockError, toNs + WINDOW_NS.clockError)
    .slice(0, EXITS_MAX);
  const rank = ({ kind, certainty }: Suspect): number =>
    Number(kind !== 'restart') * 2 + Number(certainty === 'logged');
  return exits.flatMap((exit) => explainExit(logs, exit)).sort((a, b) => rank(b) - rank(a));
}

function explainLag(logs: LogEvidence, node: NodeId, trouble: Trouble): Suspect[] {
  const { fromNs, toNs } = trouble;
  const failure = explainFailure(logs, node, fromNs, toNs, false);
  return [
    // A failure such as a full disk says why the restore failed.
    ...(failure ? [failure] : explainFailedRestore(logs, trouble)),
    ...explainOutage(logs, node, fromNs),
    ...blameConfiguration(selectLinkWarnings(logs.warnings(MISMATCH_KINDS, fromNs, toNs), node), 'likely'),
    ...blameDisks(logs.warnings(['slow-disk'], fromNs, toNs, node), 'likely'),
    ...blameNetwork(findBrokenLinks(logs, node, fromNs, toNs)),
  ];
}

function explainFailedRestore(logs: LogEvidence, { node, fromNs, toNs }: Trouble): Suspect[] {
  const failures = logs
    .warnings(['snapshot-failed'], fromNs, toNs)
    .filter((one) => getSnapshotReceiver(one) === node);
  if (failures.every(({ restore }) => restore === undefined)) return [];
  const hasUnknownType = failures.some(({ restore }) => restore === 'unknown-type');
  return [
    {
      kind: 'failed-restore',
      node,
      certainty: 'logged',
      ...(hasUnknownType && { check: SPECIFIC_CHECKS.snapshotVersion }),
      observations: describeWarnings(failures),
    },
  ];
}

/**
 * Explains a run of warnings, or a time in which elections or requests failed.
 *
 * @param tolerated The number of members whose trouble does not explain the incident.
 */
function explainUnavailability(logs: LogEvidence, trouble: Trouble, tolerated: number): Suspect[] {
  const { fromNs, toNs } = trouble;
  const { nodes } = logs.run.info;
  const mismatches = logs
    .warnings(MISMATCH_KINDS, fromNs, toNs)
    .filter(({ about, peer }) => about === 'cluster-mismatch' || peer !== undefined || tolerated === 0);
  // An error about a stranger, or about too few peers to cost the quorum, only coincides with the failed elections.
  const rejected = new Set(mismatches.flatMap(({ peer }) => peer ?? []));
  const misconfigured = blameConfiguration(
    mismatches,
    tolerated === 0 || rejected.size > countToleratedFailures(logs.voters.length, MAJORITY_QUORUMS)
      ? 'logged'
      : 'likely',
  );
  if (misconfigured.length > 0) return misconfigured;
  const failures = nodes.flatMap((node) => explainFailure(logs, node, fromNs, toNs, false) ?? []);
  const outages = nodes.flatMap((node) => explainAbsence(logs, node, trouble));
  const disks = blameDisks(logs.warnings(['slow-disk'], fromNs - WINDOW_NS.clockError, toNs), 'likely');
  const own = [...failures, ...outages, ...disks];
  if (own.length === 0) own.push(...explainRecentRefusals(logs, null, fromNs));
  // Each range has its own quorum, so one node of CockroachDB is enough.
  const isEnough = logs.family === 'cockroachdb' || new Set(own.map(({ node }) => node)).size > tolerated;
  const untilNs = Math.min(toNs, fromNs + WINDOW_NS.loaded) + WINDOW_NS.connectionTimeout;
  const broken = [...new Set(nodes.flatMap((node) => findBrokenLinks(logs, node, fromNs, untilNs)))];
  const found = [...(isEnough ? own : []), ...blameNetwork(broken)];
  if (found.length > 0) return found;
  return [
    ...blameRoutes(logs.warnings(['peer-timeout'], fromNs, toNs)),
    ...blameConfiguration(logs.warnings(['certificate'], fromNs, toNs), 'likely'),
    ...explainMembership(logs, trouble),
    ...explainDelays(logs, fromNs, toNs),
  ];
}

/** Explains why a member was down when the trouble began. Its peers may first report that some seconds later. */
function explainAbsence(logs: LogEvidence, node: NodeId, { fromNs, toNs }: Trouble): Suspect[] {
  const outage = explainOutage(logs, node, fromNs);
  if (outage.length > 0) return outage;
  const untilNs = Math.min(toNs, fromNs + WINDOW_NS.connectionTimeout);
  const first = logs
    .warnings([...UNREACHABLE_KINDS, 'peer-refused'], fromNs, untilNs)
    .find(({ peer }) => peer === node);
  if (first === undefined || logs.hasLogged(node, fromNs, first.fromNs)) return [];
  const absence =
    first.about === 'peer-refused'
      ? explainRefusals(logs, node, fromNs, untilNs)
      : explainLaterStart(logs, node, fromNs);
  return absence ? [absence] : [];
}

/** Every new cluster logs that it has no peers yet, so such a line counts only if no leader follows for long. */
function explainMembership(logs: LogEvidence, { fromNs, toNs, hadPeers }: Trouble): Suspect[] {
  const hasStarted = hadPeers || logs.run.elections.some(({ electedNs }) => electedNs < fromNs);
  const warnings = logs.warnings(['membership'], hasStarted ? fromNs : -Infinity, toNs);
  if (!warnings.some((one) => toNs - one.fromNs >= WINDOW_NS.startup)) return [];
  return [
    { kind: 'misconfiguration', node: null, certainty: 'likely', observations: describeWarnings(warnings) },
  ];
}

/** Blames a member whose own work was late, unless the others were as slow: then they waited for something. */
function explainDelays(logs: LogEvidence, fromNs: Nanoseconds, toNs: Nanoseconds): Suspect[] {
  // The heartbeats of CockroachDB are writes to a range, so they are also slow if another node fails.
  const isLed = logs.family !== 'cockroachdb';
  const delays = logs
    .warnings(
      ['slow-processing', ...(isLed ? (['slow-heartbeat'] as const) : [])],
      fromNs - WINDOW_NS.clockError,
      toNs,
    )
    .filter(({ worstNs = Infinity }) => worstNs >= WINDOW_NS.harmfulDelay);
  const [node, ...others] = new Set(delays.map(({ source }) => source));
  if (node === undefined || others.length > 0) return [];
  return [{ kind: 'overloaded', node, certainty: 'likely', observations: describeWarnings(delays) }];
}
