/** Describes the warnings found in the logs of external servers. This module does no I/O. */
import type { ServerWarningKind } from '../model/events.ts';
import type { ServerWarning } from '../model/server-warnings.ts';
import { formatDuration } from '../../text/time-format.ts';

/** The singular and plural description of each warning. */
export const WARNING_WORDS: Readonly<Record<ServerWarningKind, readonly [one: string, several: string]>> = {
  'slow-disk': ['a slow disk write', 'slow disk writes'],
  'slow-apply': ['a request that was slow to apply', 'requests that were slow to apply'],
  'slow-heartbeat': ['a late heartbeat', 'late heartbeats'],
  'slow-read': ['a read that waited too long for the leader', 'reads that waited too long for the leader'],
  defragmentation: ['a defragmentation, which blocks all requests', 'defragmentations'],
  'full-buffer': ['a full send buffer', 'messages dropped from a full send buffer'],
  clock: ['a clock difference', 'clock differences'],
  quota: ['a full database', 'database-full errors'],
  'quota-cleared': ['the end of the space alarm', 'ends of the space alarm'],
  'no-space': ['a write that failed on a full disk', 'writes that failed on a full disk'],
  'disk-error': ['a disk error', 'disk errors'],
  'out-of-memory': ['a lack of memory', 'out-of-memory errors'],
  fatal: ['a fatal error', 'fatal errors'],
  'slow-processing': ['a delay in its own work', 'delays in its own work'],
  'liveness-failed': ['a failed liveness heartbeat', 'failed liveness heartbeats'],
  'peer-timeout': ['a connection timeout', 'connection timeouts'],
  'peer-refused': ['a refused connection', 'refused connections'],
  'peer-silent': ['a missing reply', 'missing replies'],
  'peer-unresolved': ['a failed name lookup', 'failed name lookups'],
  'higher-term': ['a message with a higher term', 'messages with a higher term'],
  'cluster-mismatch': ['a cluster ID mismatch', 'cluster ID mismatches'],
  certificate: ['a TLS error', 'TLS errors'],
  'rejected-certificate': ['a rejected certificate', 'rejected certificates'],
  'gossip-key': ['a gossip key error', 'gossip key errors'],
  'loopback-peer': [
    'a refused connection to the loopback address',
    'refused connections to the loopback address',
  ],
  membership: ['a membership error', 'membership errors'],
  'snapshot-failed': ['a failed snapshot transfer', 'failed snapshot transfers'],
  'no-leader': ['a request that found no leader', 'requests that found no leader'],
  'low-space': ['an almost full disk', 'warnings of an almost full disk'],
  'file-limit': ['too many open files', 'errors of too many open files'],
  'damaged-data': ['damaged data', 'errors about damaged data'],
  'data-mismatch': ['a data mismatch', 'data mismatches'],
  'follower-ahead': ['a higher revision', 'checks that found a higher revision'],
  'diverged-data': ['different data', 'errors about different data'],
  'empty-restart': ['a start with an empty data folder', 'starts with an empty data folder'],
  'corruption-alarm': ['the corruption alarm', 'errors about the corruption alarm'],
  'failed-start': ['a failed start', 'failed starts'],
  'port-in-use': ['a port that is in use', 'errors about a port that is in use'],
  'address-changed': ['an outdated address', 'errors about an outdated address'],
  'unlisted-address': ['an address that is not in the member list', 'starts at an unlisted address'],
  'removed-member': ['its removal from the cluster', 'errors about its removal from the cluster'],
  'peer-removed': ['the removal', 'removals'],
  'changed-cluster': ['a start with another cluster ID', 'starts with another cluster ID'],
  'forced-cluster': ['a start with --force-new-cluster', 'starts with --force-new-cluster'],
  'unlisted-server': [
    'that it is not in its own configuration',
    'starts with a configuration that does not list it',
  ],
  'missing-data': ['a start without its data', 'starts without its data'],
  'own-cluster': ['the start of a cluster of its own', 'starts of a cluster of its own'],
  'version-mismatch': ['an incompatible version', 'errors about an incompatible version'],
  'not-joined': ['a failed attempt to join the cluster', 'failed attempts to join the cluster'],
  sealed: ['that it is sealed', 'times that it is sealed'],
  'not-unsealed': ['a start without an unseal', 'starts without an unseal'],
};

const NO_ROUTE_WORDS = ['a routing error', 'routing errors'] as const;

/** The word that introduces the peer of a warning. The default is `from`. */
const PEER_WORDS: Partial<Record<ServerWarningKind, string>> = {
  'slow-heartbeat': 'to',
  'full-buffer': 'for',
  clock: 'with',
  quota: 'on',
  'quota-cleared': 'on',
  'peer-timeout': 'with',
  'peer-refused': 'to',
  'peer-unresolved': 'for',
  'cluster-mismatch': 'with',
  certificate: 'with',
  'loopback-peer': 'of',
  membership: 'about',
  'snapshot-failed': 'to',
  'data-mismatch': 'with',
  'follower-ahead': 'on',
  'diverged-data': 'on',
  'corruption-alarm': 'for',
  'peer-removed': 'of',
};

export function isServerWarningKind(text: string): text is ServerWarningKind {
  return Object.hasOwn(WARNING_WORDS, text);
}

/** Returns the object of "reports", such as `a clock difference with n2`. */
export function nameServerWarning(about: ServerWarningKind, peer?: string, noRoute = false): string {
  const [one] = noRoute ? NO_ROUTE_WORDS : WARNING_WORDS[about];
  return one + formatPeer(about, peer);
}

function formatPeer(about: ServerWarningKind, peer: string | undefined): string {
  return peer === undefined ? '' : ` ${PEER_WORDS[about] ?? 'from'} ${peer}`;
}

type DescribedWarning = Pick<
  ServerWarning,
  'source' | 'about' | 'times' | 'forNs' | 'worstNs' | 'peer' | 'noRoute' | 'error'
>;

export function describeServerWarning(
  { source, about, times, forNs, worstNs, peer, noRoute, error }: DescribedWarning,
  verb: 'reports' | 'reported' = 'reports',
): string {
  const [one, several] = noRoute ? NO_ROUTE_WORDS : WARNING_WORDS[about];
  const what = times === 1 ? one : `${times} ${several}`;
  const whom = formatPeer(about, peer);
  const during = times === 1 || forNs < 1e9 ? '' : ` within ${formatDuration(forNs)}`;
  const worst = worstNs === undefined ? '' : `, ${times === 1 ? '' : 'at worst '}${formatDuration(worstNs)}`;
  return `${source} ${verb} ${what}${whom}${during}${worst}${error === undefined ? '' : ` (${error})`}`;
}
