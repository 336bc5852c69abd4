/** Finds causes in the errors of the connections between members: the network and misconfiguration. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds, ServerWarningKind } from '../../trace/model/events.ts';
import { describeWarnings } from './describe-warnings.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import { singleOut, type Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';

export const UNREACHABLE_KINDS: readonly ServerWarningKind[] = ['peer-timeout', 'peer-unresolved'];
export const MISMATCH_KINDS: readonly ServerWarningKind[] = [
  'cluster-mismatch',
  'certificate',
  'loopback-peer',
];

/** Stands for a peer whose address the logs do not connect with a member. */
const UNNAMED_PEER = '';
/** Fewer TLS errors may come from a member that is replacing its certificate. */
const CERTIFICATE_ERRORS_MIN = 3;

/** Returns the warnings that `node` logged about a peer, or that a peer logged about `node`. */
export function selectLinkWarnings(warnings: readonly Warning[], node: NodeId): Warning[] {
  return warnings.filter(({ source, peer }) => source === node || peer === node);
}

export function getOtherEnd({ source, peer }: Warning, node: NodeId): NodeId {
  return source === node ? (peer ?? UNNAMED_PEER) : source;
}

/**
 * Finds the broken links of a member. A timeout alone fits a pause or a dead machine as well as a partition, so
 * the member must have been running before it, and so must the peer. If the peers' logs are missing, it is
 * enough that the member lost most of them together.
 *
 * @param sinceNs The time from which the lines of a member show that it ran during the fault.
 * @returns The warnings about those links.
 */
export function findBrokenLinks(
  logs: LogEvidence,
  node: NodeId,
  sinceNs: Nanoseconds,
  untilNs: Nanoseconds,
): Warning[] {
  const timeouts = selectLinkWarnings(
    logs.warnings(UNREACHABLE_KINDS, sinceNs - WINDOW_NS.clockError, untilNs),
    node,
  );
  const links = [...Map.groupBy(timeouts, (one) => getOtherEnd(one, node))].flatMap(([peer, warnings]) => {
    const [ownNs, peerNs] = [getFirstNs(warnings, node), getFirstNs(warnings, peer)];
    const firstNs = Math.min(ownNs, peerNs);
    if (!wasRunning(logs, node, warnings, sinceNs, firstNs)) return [];
    const isMutual = Math.abs(ownNs - peerNs) <= WINDOW_NS.mutualTimeout;
    const isRunning = isMutual || wasRunning(logs, peer, warnings, sinceNs, firstNs);
    return { warnings, isRunning, isLogMissing: !logs.showsRoles(peer, firstNs) };
  });
  const hasLostMost = links.length > (logs.run.info.coverage.clusterSize === undefined ? logs.tolerated : 1);
  const isIsolated = hasLostMost && links.every(({ isRunning, isLogMissing }) => isRunning || isLogMissing);
  return links.flatMap(({ warnings, isRunning }) => (isRunning || isIsolated ? warnings : []));
}

function getFirstNs(warnings: readonly Warning[], by: NodeId): Nanoseconds {
  return warnings.reduce((ns, one) => (one.source === by ? Math.min(ns, one.fromNs) : ns), Infinity);
}

/** True if a member's own log shows that it ran while a link was broken, which first timed out at `firstNs`. */
function wasRunning(
  logs: LogEvidence,
  node: NodeId,
  timeouts: readonly Warning[],
  sinceNs: Nanoseconds,
  firstNs: Nanoseconds,
): boolean {
  const beforeNs = firstNs - WINDOW_NS.wakes;
  const role = logs.events('role', firstNs - WINDOW_NS.connectionTimeout, beforeNs, node).at(-1);
  const ownNs = getFirstNs(timeouts, node);
  return (
    logs.hasLogged(node, sinceNs, beforeNs) ||
    (role?.via === 'log' && (role.to === 'candidate' || role.to === 'pre-candidate')) ||
    timeouts.some(({ source, toNs }) => source === node && toNs - ownNs > WINDOW_NS.probe)
  );
}

/**
 * Blames the network for broken links. The member that all of them share is the one that was cut off.
 *
 * @param all Further timeouts of that time. If other members lost each other too, no member is singled out.
 */
export function blameNetwork(broken: readonly Warning[], all: readonly Warning[] = broken): Suspect[] {
  if (broken.length === 0) return [];
  const node = singleOut([...broken, ...all].flatMap(({ source, peer }) => (peer ? [[source, peer]] : [])));
  return [{ kind: 'network', node, certainty: 'likely', observations: describeWarnings(broken) }];
}

/** Blames the network for a missing route, which a paused process cannot cause. A dead machine can. */
export function blameRoutes(warnings: readonly Warning[]): Suspect[] {
  const missing = warnings.filter(({ noRoute }) => noRoute);
  if (missing.length === 0) return [];
  const node = singleOut(missing.map(({ peer }) => (peer === undefined ? [] : [peer])));
  return [
    {
      kind: 'network',
      node,
      certainty: 'likely',
      title: ['No route', 'to'],
      check: SPECIFIC_CHECKS.route,
      observations: describeWarnings(missing),
    },
  ];
}

/** Blames the configuration for cluster ID mismatches, TLS errors and loopback addresses between members. */
export function blameConfiguration(warnings: readonly Warning[], certainty: 'logged' | 'likely'): Suspect[] {
  return [...Map.groupBy(warnings, ({ about }) => about)].flatMap(([about, group]): Suspect | Suspect[] => {
    if (about === 'loopback-peer') return blameLoopbackAddresses(group);
    const times = group.reduce((sum, one) => sum + one.times, 0);
    const pairs = group.flatMap(({ source, peer }) => (peer === undefined ? [] : [[source, peer]]));
    const suspect = singleOut(pairs);
    // One log cannot show that the other members agree with each other.
    const isConfirmed = group.some(({ source }) => source !== suspect);
    return {
      kind: 'misconfiguration',
      node: isConfirmed ? suspect : null,
      certainty: about === 'certificate' && times < CERTIFICATE_ERRORS_MIN ? 'likely' : certainty,
      title: about === 'certificate' ? ['Certificate error', 'on'] : ['Cluster ID mismatch', 'of'],
      ...(about === 'certificate'
        ? { check: SPECIFIC_CHECKS.certificate }
        : { remedy: 'etcd-wrong-cluster' }),
      observations: describeWarnings(group),
    };
  });
}

function blameLoopbackAddresses(warnings: readonly Warning[]): Suspect[] {
  return [...Map.groupBy(warnings, ({ peer }) => peer ?? null)].map(([node, own]) => ({
    kind: 'misconfiguration',
    warning: 'loopback-peer',
    node,
    certainty: 'likely',
    title: ['Wrong advertised address', 'for'],
    check: SPECIFIC_CHECKS.loopback,
    observations: describeWarnings(own),
  }));
}
