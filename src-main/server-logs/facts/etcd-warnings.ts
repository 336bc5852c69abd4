/** The warnings of etcd, in its structured format and in the text format of version 3.4 and earlier. */
import { classifyConnectionError, classifyTlsError, classifyWriteError } from './error-texts.ts';
import { getStringField, normalizeEtcdId } from './go-values.ts';
import { K3S_FORMS } from './k3s-warnings.ts';
import { createWarningReader, type WarningForm } from './warning-table.ts';
import type { LogFields } from '../lines/log-line.ts';

const isSpaceAlarm = (fields: LogFields): boolean => getStringField(fields, 'alarm').includes('NOSPACE');
const isCorruptionAlarm = (fields: LogFields): boolean => getStringField(fields, 'alarm').includes('CORRUPT');
const hasAgreeingQuorum = (fields: LogFields): boolean => String(fields['quorum-exist']) === 'true';

/** The warnings of etcd's Raft library, which other programs embed too. */
const LIBRARY: readonly WarningForm[] = [
  // Only a leader receives these replies.
  {
    message:
      /^[0-9a-f]+ \[term: \d+\] received a Msg(?:App|Append|Heartbeat)Resp(?:onse)? message with higher term from (?<peer>[0-9a-f]+)/,
    about: 'higher-term',
  },
  { message: /^[0-9a-f]+ no leader at term \d+; dropping/, about: 'no-leader' },
];

const STRUCTURED: readonly WarningForm[] = [
  { message: /^slow fdatasync$/, about: 'slow-disk', took: 'took' },
  { message: /^apply request took too long(?=$|: )/, about: 'slow-apply', took: 'took' },
  {
    message: /^leader failed to send out heartbeat on time/,
    about: 'slow-heartbeat',
    took: 'exceeded-duration',
    peer: 'to',
  },
  { message: /^(?:finished defragmenting directory|defragmented)$/, about: 'defragmentation', took: 'took' },
  {
    message: /^dropped (?:internal )?Raft message since sending buffer is full/,
    about: 'full-buffer',
    peer: 'remote-peer-id',
  },
  {
    message: /^peer became inactive \(message send to peer failed\)/,
    about: classifyConnectionError,
    peer: 'peer-id',
  },
  {
    message: /^(?:lost TCP streaming connection with remote peer|prober detected unhealthy status)/,
    about: classifyConnectionError,
    peer: 'remote-peer-id',
  },
  { message: /^failed to reach the peer URL/, about: classifyConnectionError, peer: 'remote-member-id' },
  { message: /^prober found high clock drift/, about: 'clock', took: 'clock-drift', peer: 'remote-peer-id' },
  { message: /^message exceeded backend quota; raising alarm/, about: 'quota' },
  { message: /^alarm raised$/, when: isSpaceAlarm, about: 'quota', peer: 'from', mayBeOutsider: true },
  // From version 3.6, only a health check logs an alarm.
  {
    message: /^serving \/health false due to an alarm/,
    when: isSpaceAlarm,
    about: 'quota',
    peer: 'alarm',
    mayBeOutsider: true,
  },
  {
    message: /^alarm disarmed$/,
    when: isSpaceAlarm,
    about: 'quota-cleared',
    peer: 'from',
    mayBeOutsider: true,
  },
  {
    message:
      /^failed to (?:preallocate (?:space when creating a new WAL|an initial WAL file)|save incoming database snapshot)/,
    about: classifyWriteError,
  },
  {
    message: /^(?<error>request cluster ID mismatch)$/,
    about: 'cluster-mismatch',
    peer: 'remote-peer-server-name',
    mayBeOutsider: true,
  },
  {
    message: /^request sent was ignored (?:by remote peer )?due to (?<error>cluster ID mismatch)/,
    about: 'cluster-mismatch',
    peer: 'remote-peer-id',
  },
  { message: /^rejected connection on peer endpoint/, about: classifyTlsError },
  {
    message: /^(?<error>rejected Raft message from removed member)$/,
    about: 'membership',
    peer: 'removed-member-id',
    mayBeOutsider: true,
  },
  {
    message:
      /^(?<error>(?:rejected Raft|failed to process Raft message: cannot process) message to mismatch member)$/,
    about: 'membership',
  },
  { message: /^failed to send database snapshot/, about: 'snapshot-failed', peer: 'remote-peer-id' },
  { message: /^failed to save incoming database snapshot/, about: 'snapshot-failed', isReceiver: true },
];

const TEXT: readonly WarningForm[] = [
  { message: /^sync duration of (?<took>\S+), expected less than/, about: 'slow-disk' },
  { message: /took too long \((?<took>\S+)\) to execute$/, about: 'slow-apply' },
  { message: /^apply entries took too long \[(?<took>\S+) for/, about: 'slow-apply' },
  {
    message:
      /^failed to send out heartbeat on time \((?:exceeded the \S+ timeout|deadline exceeded) for (?<took>[^,)]+)(?:, to (?<peer>[0-9a-f]+))?/,
    about: 'slow-heartbeat',
  },
  { message: /^starting to defragment the storage backend/, about: 'defragmentation' },
  {
    message: /^dropped internal raft message to (?<peer>[0-9a-f]+) since .*sending buffer is full/,
    about: 'full-buffer',
  },
  {
    message: /^failed to (?:dial|read|write|heartbeat|post) (?<peer>[0-9a-f]+) on [\w ]+ \((?<error>.*)\)$/,
    about: classifyConnectionError,
  },
  {
    message: /^health check for peer (?<peer>[0-9a-f]+) could not connect: (?<error>.*?)(?: \(prober .*)?$/,
    about: classifyConnectionError,
  },
  {
    message: /^failed to reach the peerURL\(\S+\) of member (?<peer>[0-9a-f]+) \((?<error>.*)\)$/,
    about: classifyConnectionError,
  },
  { message: /^the clock difference against peer (?<peer>\S+) is too high \[(?<took>\S+) >/, about: 'clock' },
  { message: /^applying raft message exceeded backend quota/, about: 'quota' },
  { message: /^alarm NOSPACE raised by peer (?<peer>[0-9a-f]+)/, about: 'quota', mayBeOutsider: true },
  { message: /^alarm disarmed .*\bNOSPACE/, about: 'quota-cleared' },
  {
    message: /^failed to allocate space when creating new wal file \((?<error>.*)\)$/,
    about: classifyWriteError,
  },
  { message: /^(?<error>request cluster ID mismatch) \(got/, about: 'cluster-mismatch' },
  { message: /^(?:streaming )?request ignored \((?<error>cluster ID mismatch)/, about: 'cluster-mismatch' },
  {
    message:
      /^request sent was ignored \((?<error>cluster ID mismatch): (?:peer|remote)\[(?<peer>[0-9a-f]+)\]/,
    about: 'cluster-mismatch',
  },
  {
    message: /^(?<error>reject message from removed member) (?<peer>[0-9a-f]+)/,
    about: 'membership',
    mayBeOutsider: true,
  },
  {
    message:
      /^database snapshot \[index: \d+, to: (?<peer>[0-9a-f]+)\] failed to be sent out \((?<error>.*)\)$/,
    about: 'snapshot-failed',
  },
];

const IN_BOTH: readonly WarningForm[] = [
  // These messages are always fatal. Version 2.0 and lines that were sent to the journal have no level.
  {
    message:
      /^(?<error>(?:(?:failed to )?(?:raft )?save (?:(?:Raft hard )?state and entries|snapshot error)|create wal error|cannot commit tx|failed to purge (?:wal|snap)|tocommit\(\d+\) is out of range).*)/,
    about: 'fatal',
  },
  { message: /^(?<error>80% of (?:the )?file descriptor.*)/, about: 'file-limit' },
  // A write is refused while the alarm is raised, which may have happened before the log begins.
  { message: /^failed to apply request\b.*(?<error>etcdserver: no space)$/, about: 'quota' },
  {
    message: /^(?:waiting for ReadIndex response took too long|timed out waiting for read index response)/,
    about: 'slow-read',
  },
  {
    message: /^dropped (?:internal )?Raft message (?:from \S+ )?since receiving buffer is full/,
    about: 'slow-processing',
  },
];

const DAMAGE: readonly WarningForm[] = [
  {
    message: /^alarm raised$/,
    when: isCorruptionAlarm,
    about: 'corruption-alarm',
    peer: 'from',
    mayBeOutsider: true,
  },
  {
    message: /^serving \/health false due to an alarm/,
    when: isCorruptionAlarm,
    about: 'corruption-alarm',
    peer: 'alarm',
    mayBeOutsider: true,
  },
  {
    message: /^alarm CORRUPT raised by peer (?<peer>[0-9a-f]+)/,
    about: 'corruption-alarm',
    mayBeOutsider: true,
  },
  {
    message: /^failed to apply request\b.*(?<error>etcdserver: corrupt cluster)$/,
    about: 'corruption-alarm',
  },
  {
    message: /^(?<error>same compact revision then hashes must match|failed compaction hash check)/,
    about: 'data-mismatch',
    peer: 'follower-peer-id',
  },
  {
    message:
      /^(?:compact )?revision (?:from follower must be less|\d+ from member (?<peer>[0-9a-f]+), expected at most)/,
    about: 'follower-ahead',
    peer: 'follower-peer-id',
  },
  {
    message: /^(?<error>found different hash values from remote peer)/,
    about: 'data-mismatch',
    peer: 'remote-peer-id',
  },
  // If a quorum has the same hash, the leader raises the alarm for the other members, which may include itself.
  {
    message: /^(?<error>Detected compaction hash mismatch)/,
    when: hasAgreeingQuorum,
    about: 'corruption-alarm',
    peer: 'peer-ids',
  },
  {
    message: /^(?<error>Detected compaction hash mismatch)/,
    when: (fields) => !hasAgreeingQuorum(fields),
    about: 'data-mismatch',
  },
  {
    message: /^Health check error$/,
    when: (fields) => getStringField(fields, 'reason').includes('alarm activated: CORRUPT'),
    about: 'corruption-alarm',
  },
  {
    message:
      /^(?<error>found hash mismatch|snap file is corrupt|corrupted snapshot file .*|failed to find \[SNAPSHOT-INDEX\]\.snap\.db)/,
    about: 'damaged-data',
  },
];

const JOINING: readonly WarningForm[] = [
  // etcd exits after this warning.
  {
    message:
      /^(?:server error: |(?:peer became inactive .*)?failed to dial \w+ on [\w ]+ \()?(?<error>the member has been permanently removed from the cluster)/,
    about: 'fatal',
  },
  {
    message: /^removed member(?:$| (?<peer>[0-9a-f]+) from cluster)/,
    about: 'peer-removed',
    peer: 'removed-remote-peer-id',
    mayBeOutsider: true,
  },
  {
    message: /^(?<error>rejected stream from remote peer because it was removed)/,
    about: 'membership',
    peer: 'remote-peer-id-from',
    mayBeOutsider: true,
  },
  {
    message: /^(?:failed to publish local member to cluster through raft|publish error(?=: etcdserver))/,
    about: 'not-joined',
  },
  { message: /^(?:serving \/health false|\/health error); no leader/, about: 'no-leader' },
  {
    message:
      /^(?<error>(?:cluster version of remote member is not compatible|failed version compatibility check|request (?:sent was ignored .*)?version incompatib).*)/,
    about: 'version-mismatch',
  },
  // Other programs log this message too.
  {
    message: /^(?<error>failed to check version compatibility.*)/,
    when: (fields) => 'local-member-id' in fields,
    about: 'version-mismatch',
  },
  // A member that joins asks its peers for the member list.
  { message: /^(?:failed to|could not) get cluster response(?: from \S+(?=: ))?/, about: classifyTlsError },
  // Before 3.5, the message does not say whether a client or a peer was rejected. Only a peer's names are checked.
  {
    message:
      /^rejected connection(?: from \S+ \(error "|: )(?<error>tls: \S+ does not match any of DNSNames[^\]]*\]?)/,
    about: 'certificate',
  },
];

function toEtcdMemberRef(value: unknown): string {
  // An alarm has the id in decimal.
  const [, decimal] = (typeof value === 'string' && /^memberID:(\d{1,20}) /.exec(value)) || [];
  if (decimal !== undefined) return BigInt(decimal).toString(16);
  return typeof value === 'string' && /^0*[1-9a-f][0-9a-f]*$/.test(value) ? normalizeEtcdId(value) : '';
}

export const readEtcdWarnings = createWarningReader(
  [...LIBRARY, ...STRUCTURED, ...TEXT, ...IN_BOTH, ...DAMAGE, ...JOINING, ...K3S_FORMS],
  {
    toMemberRef: toEtcdMemberRef,
  },
);

export const readRaftLibraryWarnings = createWarningReader(LIBRARY, { toMemberRef: toEtcdMemberRef });
