/** Puts the warnings that support a cause into plain words. The member that logged them is the subject. */
import { formatDuration } from '../../text/time-format.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { formatCount, formatList, pluralize } from '../wording/format.ts';
import type { FailedConnections } from '../../formats/model/diagnosis.ts';
import { describeConnections } from './describe-connections.ts';
import type { Warning } from './log-evidence.ts';
import { MEMBER_FAILURES } from './member-failures.ts';
import type { Observation } from './suspect.ts';

interface Details {
  readonly times: number;
  /** Such as `2.9 s`, or `up to 2.9 s` for several warnings. Undefined if they give no duration. */
  readonly took: string | undefined;
  readonly peers: string;
  readonly isReceiver: boolean;
  /** The quoted error after a colon, or an empty string. */
  readonly error: string;
  /** For a TLS error, a clause with the expiry of the certificate, or else the quoted error. */
  readonly tlsReason: string;
  readonly remote: string;
  readonly keyless: Warning['keyless'];
}

const UNNAMED_PEER = 'a peer';

const SENTENCES: Partial<Record<ServerWarningKind, (details: Details) => string>> = {
  'slow-disk': ({ times, took, error }) => {
    if (took === undefined) return `Its disk was slow${error}`;
    return `${times === 1 ? 'One write' : `${formatCount(times)} writes`} to its disk took ${took}`;
  },
  'slow-heartbeat': ({ took }) => `Its heartbeats were late${took ? ` by ${took}` : ''}`,
  'slow-processing': ({ took }) => `Its own work was delayed${took ? ` by ${took}` : ''}`,
  defragmentation: ({ took }) => `It defragmented its database${took ? ` for ${took}` : ''}`,
  clock: ({ took, error }) => `Its clock differed from the others${took ? ` by ${took}` : error}`,
  quota: () => 'The database reached its quota, and the space alarm was raised',
  'no-space': () => 'A write failed because the disk was full',
  'disk-error': ({ error }) => `A write to its disk failed${error}`,
  'out-of-memory': () => 'It ran out of memory',
  fatal: ({ error }) => `It ended with a fatal error${error}`,
  'liveness-failed': () => 'Its liveness heartbeats failed',
  'peer-timeout': ({ peers }) => `It had no route to ${peers}`,
  'peer-silent': ({ peers, took }) => `It had no reply from ${peers}${took ? ` for ${took}` : ''}`,
  'peer-unresolved': ({ peers }) => `The name of ${peers} could not be resolved`,
  'higher-term': ({ peers }) => `It received a higher term from ${peers}, and stepped down`,
  'cluster-mismatch': ({ peers }) => `Requests to or from ${peers} failed with a cluster ID mismatch`,
  certificate: ({ peers, tlsReason }) => `TLS with ${peers} failed${tlsReason}`,
  'rejected-certificate': ({ times, tlsReason }) =>
    `${pluralize(times, 'TLS connection')} failed${tlsReason}`,
  'gossip-key': ({ remote, keyless }) => {
    if (keyless === 'self') return `It has no gossip key, but ${remote} has one`;
    return keyless
      ? `It has a gossip key, but ${remote} has none`
      : `Its gossip key does not decrypt the messages of ${remote}`;
  },
  'loopback-peer': ({ peers }) =>
    `Connections to ${peers} were refused. They went to a loopback address, although the cluster uses a network`,
  membership: ({ error }) => `It reported a problem with the membership${error}`,
  'data-mismatch': ({ peers }) => `Its data differed from that of ${peers}`,
  'follower-ahead': ({ peers }) => `It was the leader, but had a lower revision than ${peers}`,
  'diverged-data': () => 'It reported that the nodes have different data',
  'corruption-alarm': ({ peers }) =>
    `The corruption alarm was raised${peers === UNNAMED_PEER ? '' : ` for ${peers}`}, which blocks all writes`,
  'peer-removed': ({ peers }) => `It applied the removal of ${peers} from the cluster`,
  'own-cluster': () => 'It started a new cluster, and elected itself as the only node',
  'unlisted-server': () => 'It started no election, because its configuration does not list it as a voter',
  'not-unsealed': () => 'It started, and logged no unseal for at least a minute',
  'snapshot-failed': ({ times, peers, isReceiver, error }) => {
    const snapshots = times === 1 ? 'a snapshot' : `${formatCount(times)} snapshots`;
    return `It failed to ${isReceiver ? `install ${snapshots}` : `transfer ${snapshots} to ${peers}`}${error}`;
  },
};

const ERROR_LENGTH_MAX = 160;
const REDACTED = /^#[0-9a-f]+$/;

/** Returns one observation for each member and kind of warning. Members that say the same share one. */
export function describeWarnings(warnings: readonly Warning[]): Observation[] {
  const byWriter = Map.groupBy(warnings, ({ source, about, isReceiver, expiredAtMs, remote, keyless }) =>
    [source, about, isReceiver, expiredAtMs, remote, keyless].join(),
  );
  const byText = Map.groupBy(byWriter.values(), describe);
  return [...byText].map(([text, groups]) => {
    const events = groups.flat();
    const connections = findFailedConnections(events);
    return {
      nodes: [...new Set(events.map(({ source }) => source))].sort(),
      atNs: events.reduce((first, { fromNs }) => Math.min(first, fromNs), Infinity),
      text,
      ...(connections && { connections }),
      events,
    };
  });
}

function listPeers(group: readonly Warning[]): string[] {
  return [...new Set(group.flatMap(({ peer }) => peer ?? []))].sort();
}

function findFailedConnections(group: readonly Warning[]): FailedConnections | undefined {
  const about = group[0]?.about;
  if (about === 'peer-refused') return { how: 'refused', peers: listPeers(group) };
  const hasTimedOut = about === 'peer-timeout' && !group.every(({ noRoute }) => noRoute);
  return hasTimedOut ? { how: 'timed-out', peers: listPeers(group) } : undefined;
}

function describe(group: readonly Warning[]): string {
  const connections = findFailedConnections(group);
  if (connections) return describeConnections(connections);
  const times = group.reduce((sum, one) => sum + one.times, 0);
  const worstNs = group.reduce((worst, one) => Math.max(worst, one.worstNs ?? 0), 0);
  const sentence = group[0] && (SENTENCES[group[0].about] ?? findFailureSentence(group[0].about));
  const error = quoteError(group.find((one) => one.error !== undefined)?.error);
  const { expiredAtMs, remote = 'another agent', keyless } = group[0] ?? {};
  return `${
    sentence?.({
      times,
      took: worstNs === 0 ? undefined : `${times > 1 ? 'up to ' : ''}${formatDuration(worstNs)}`,
      isReceiver: group.every(({ isReceiver }) => isReceiver),
      peers: formatList(listPeers(group)) || UNNAMED_PEER,
      error,
      tlsReason:
        expiredAtMs === undefined
          ? error
          : `, because a certificate expired at ${formatUtcTime(expiredAtMs * 1e3)}`,
      remote,
      keyless,
    }) ?? 'It logged a warning'
  }.`;
}

function findFailureSentence(about: ServerWarningKind): ((details: Details) => string) | undefined {
  const failure = MEMBER_FAILURES.get(about);
  return failure && (({ error }) => `It ${failure.predicate}${error}`);
}

/** Returns the error in quotes after a colon, or an empty string if there is none or it was redacted. */
function quoteError(error: string | undefined): string {
  if (error === undefined || error === '' || REDACTED.test(error)) return '';
  return `: “${error.length > ERROR_LENGTH_MAX ? `${error.slice(0, ERROR_LENGTH_MAX - 1)}…` : error}”`;
}
