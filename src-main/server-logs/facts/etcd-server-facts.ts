/** Extracts facts from the log lines of the etcd server itself: its identity, its peers and its stops. */
import type { LogFact } from './facts.ts';
import type { LogFields, LogLine } from '../lines/log-line.ts';
import {
  getIntegerField,
  parseCount,
  parseGoDuration,
  normalizeEtcdId,
  toMemberNameRef,
  toSignalName,
  getStringField,
} from './go-values.ts';
import { findExpectedName } from './k3s-warnings.ts';
import { createPatternFilter } from './pattern-filter.ts';

type FromFields = (fields: LogFields) => readonly LogFact[];
type FromText = (parts: readonly string[], message: string) => readonly LogFact[];

/** A leader may still send its pending messages just after it has stepped down. */
const SENDS_AS_LEADER: LogFact = { kind: 'status', ledWithinMs: 1_000 };
const LATE_HEARTBEAT = /^(?:leader )?failed to send out heartbeat on time/;
const BOOTSTRAPPED = /^member ([0-9a-f]+) has already been bootstrapped/;

const IN_FIELDS: ReadonlyMap<string, FromFields> = new Map<string, FromFields>([
  // Each of these lines can mark the start of a process, depending on the etcd version.
  ['Running: ', () => [{ kind: 'begin' }]],
  ['server has been already initialized', () => [{ kind: 'begin' }]],
  ['server has already been initialized', () => [{ kind: 'begin' }]],
  ['configuring peer listeners', () => [{ kind: 'begin' }]],
  [
    'starting an etcd server',
    (fields) => [
      { kind: 'begin' },
      { kind: 'version', system: 'etcd', version: getStringField(fields, 'etcd-version') },
      ...named(getStringField(fields, 'name')),
      ...clusterIn(getStringField(fields, 'initial-cluster')),
      ...settingsIn(fields),
      { kind: 'identity', peerUrls: urlsIn(fields, 'initial-advertise-peer-urls') },
    ],
  ],
  ['starting local member', identityIn],
  ['restarting local member', identityIn],
  ['updated member', (fields) => memberIn(fields, 'updated-remote-peer-id', 'updated-remote-peer-urls')],
  ['forcing restart member', forcedIn],
  [
    'discovery failed',
    (fields) => selfIn({ 'local-member-id': BOOTSTRAPPED.exec(getStringField(fields, 'error'))?.[1] }),
  ],
  [
    'added member',
    (fields) => [...selfIn(fields), ...memberIn(fields, 'added-peer-id', 'added-peer-peer-urls')],
  ],
  [
    'recovered/added member from store',
    (fields) => [
      ...selfIn(fields),
      ...memberIn(fields, 'recovered-remote-peer-id', 'recovered-remote-peer-urls'),
    ],
  ],
  [
    'published local member to cluster through raft',
    (fields) => [
      ...selfIn(fields),
      ...named(/\{Name:(\S+) /.exec(getStringField(fields, 'local-member-attributes'))?.[1]),
    ],
  ],
  [
    'peer became active',
    (fields) => [linkOf(getStringField(fields, 'peer-id'), true, 'the peer is responding')],
  ],
  [
    'peer became inactive (message send to peer failed)',
    (fields) => [linkOf(getStringField(fields, 'peer-id'), false, getStringField(fields, 'error'))],
  ],
  ['saved snapshot', (fields) => savedAt(getIntegerField(fields, 'snapshot-index'))],
  ['saved snapshot to disk', (fields) => savedAt(getIntegerField(fields, 'snapshot-index'))],
  ['sending database snapshot', (fields) => [sentTo('sending', fields)]],
  ['sent database snapshot', (fields) => [sentTo('sent', fields)]],
  [
    'leadership transfer finished',
    (fields) => [
      transferredTo(
        getStringField(fields, 'new-leader-member-id') || getStringField(fields, 'transferee-member-id'),
      ),
    ],
  ],
  ['received signal; shutting down', (fields) => [stoppedBy(getStringField(fields, 'signal'))]],
]);

/** The same messages as in `IN_FIELDS`, in etcd's older plain-text format. */
const IN_TEXT: readonly (readonly [RegExp, FromText])[] = [
  [
    /^etcd Version: (\S+)/,
    ([version = '']) => [{ kind: 'begin' }, { kind: 'version', system: 'etcd', version }],
  ],
  [/^(?:the server is )?already initialized as member before/, () => [{ kind: 'begin' }]],
  [/^name = (\S+)$/, ([name]) => named(name)],
  [/^heartbeat = (\d{1,9})ms$/, ([ms]) => [{ kind: 'settings', settings: { heartbeatMs: Number(ms) } }]],
  [
    /^election = (\d{1,9})ms$/,
    ([ms]) => [{ kind: 'begin' }, { kind: 'settings', settings: { electionTimeoutMs: Number(ms) } }],
  ],
  [
    /^snapshot count = (\d{1,9})$/,
    ([count]) => [{ kind: 'settings', settings: { snapshotEveryEntries: Number(count) } }],
  ],
  [/^initial cluster = (\S+)$/, ([cluster = '']) => clusterIn(cluster)],
  [
    /^(?:re)?start(?:ing)? (?:of )?member ([0-9a-f]+) in cluster ?([0-9a-f]*)/,
    ([member, cluster]) => identityIn({ 'local-member-id': member, 'cluster-id': cluster }),
  ],
  [/^forcing restart of member ([0-9a-f]+) /, ([member]) => forcedIn({ 'local-member-id': member })],
  [
    /^initial advertise peer URLs = (\S+)$/,
    ([urls = '']) => [{ kind: 'identity', peerUrls: urls.split(',') }],
  ],
  [
    /^(?:added|updated) member ([0-9a-f]+) \[(.*?)\] (?:to|in) cluster/,
    ([member, urls = '']) => [
      { kind: 'alias', refs: [normalizeEtcdId(member), ...urls.split(' ').filter(Boolean)] },
    ],
  ],
  [/^published \{Name:(\S+) ClientURLs:/, ([name]) => named(name)],
  [/^peer ([0-9a-f]+) became active$/, ([peer = '']) => [linkOf(peer, true, 'the peer is responding')]],
  // A new connection replaces the old one. At level WARN, no other line shows that a peer is back.
  [
    /^closed an existing TCP streaming connection with peer ([0-9a-f]+) /,
    ([peer = '']) => [{ ...linkOf(peer, true, 'the peer is responding'), isWarning: true }],
  ],
  [
    /^peer ([0-9a-f]+) became inactive/,
    ([peer = '']) => [linkOf(peer, false, 'a message could not be sent')],
  ],
  [
    /^failed to (?:dial|read|write|heartbeat|post) ([0-9a-f]+) on [\w ]+ \(/,
    ([peer = ''], message) => [linkOf(peer, false, message)],
  ],
  [BOOTSTRAPPED, ([member]) => selfIn({ 'local-member-id': member })],
  [/^saved snapshot at index (\d+)$/, ([index]) => savedAt(parseCount(index))],
  [/^[0-9a-f]+ finished leadership transfer from \S+ to ([0-9a-f]+)/, ([to = '']) => [transferredTo(to)]],
  [/^received (\w+) signal, shutting down/, ([signal = '']) => [stoppedBy(signal)]],
];
const findTextForms = createPatternFilter(IN_TEXT, ([form]) => form);

export function parseEtcdServerFacts({ message, fields }: LogLine): readonly LogFact[] {
  const entry = IN_FIELDS.get(message);
  if (entry !== undefined) return entry(fields);
  if (LATE_HEARTBEAT.test(message) || isDroppedHeartbeat(message, fields))
    return [...selfIn(fields), SENDS_AS_LEADER];
  // At level WARN, only this field names the member that wrote the log.
  if ('msg' in fields) return fields['level'] === 'warn' ? selfIn(fields) : named(findExpectedName(message));
  for (const [form, parse] of findTextForms(message)) {
    const found = form.exec(message);
    if (found !== null) return parse(found.slice(1), message);
  }
  return [];
}

function isDroppedHeartbeat(message: string, fields: LogFields): boolean {
  return fields['message-type'] === 'MsgHeartbeat' && message.includes('sending buffer is full');
}

function selfIn(fields: LogFields): LogFact[] {
  const member = getStringField(fields, 'local-member-id');
  // The id is 0 until the member has read its data.
  return member === '' || member === '0' ? [] : [{ kind: 'self', member: normalizeEtcdId(member) }];
}

function identityIn(fields: LogFields): LogFact[] {
  const cluster = getStringField(fields, 'cluster-id');
  return cluster === '' ? selfIn(fields) : [...selfIn(fields), { kind: 'identity', cluster }];
}

function forcedIn(fields: LogFields): LogFact[] {
  return [...selfIn(fields), { kind: 'complaint', about: 'forced-cluster' }];
}

function urlsIn(fields: LogFields, name: string): string[] {
  const urls = fields[name];
  return Array.isArray(urls) ? urls.filter((url): url is string => typeof url === 'string') : [];
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value);
}

function settingsIn(fields: LogFields): LogFact[] {
  const heartbeatMs = parseGoDuration(getStringField(fields, 'heartbeat-interval'));
  const electionTimeoutMs = parseGoDuration(getStringField(fields, 'election-timeout'));
  if (heartbeatMs === undefined || electionTimeoutMs === undefined) return [];
  const {
    'pre-vote': preVote,
    'initial-election-tick-advance': advanceOnRestart,
    'snapshot-count': snapshotEveryEntries,
    'snapshot-catchup-entries': snapshotKeepEntries,
  } = fields;
  const settings = {
    heartbeatMs,
    electionTimeoutMs,
    ...(typeof preVote === 'boolean' && { preVote }),
    ...(typeof advanceOnRestart === 'boolean' && { advanceOnRestart }),
    ...(isCount(snapshotEveryEntries) && { snapshotEveryEntries }),
    ...(isCount(snapshotKeepEntries) && { snapshotKeepEntries }),
  };
  return [{ kind: 'settings', settings }];
}

/** Records a name as another alias of the member that wrote the log. */
function named(name: string | undefined): LogFact[] {
  if (name === undefined || name === '') return [];
  return [
    { kind: 'self', member: toMemberNameRef(name) },
    { kind: 'alias', refs: [toMemberNameRef(name)], called: name },
  ];
}

/** Parses `infra1=http://10.0.0.1:2380,infra2=…`, which supplies the names of members without a log. */
function clusterIn(text: string): LogFact[] {
  return text.split(',').flatMap((member): LogFact[] => {
    const [, name, url] = /^([^=]+)=(\S+)$/.exec(member) ?? [];
    return name === undefined || url === undefined
      ? []
      : [{ kind: 'alias', refs: [toMemberNameRef(name), url], called: name }];
  });
}

function memberIn(fields: LogFields, id: string, urls: string): LogFact[] {
  const member = getStringField(fields, id);
  return member === '' ? [] : [{ kind: 'alias', refs: [normalizeEtcdId(member), ...urlsIn(fields, urls)] }];
}

function linkOf(peer: string, isUp: boolean, reason: string): Extract<LogFact, { kind: 'link' }> {
  return { kind: 'link', peer: normalizeEtcdId(peer), isUp, reason };
}

function savedAt(index: number | undefined): LogFact[] {
  return index === undefined ? [] : [{ kind: 'snapshot', stage: 'saved', index, term: undefined }];
}

function sentTo(stage: 'sending' | 'sent', fields: LogFields): LogFact {
  const peer = normalizeEtcdId(getStringField(fields, 'remote-peer-id'));
  return {
    kind: 'snapshot',
    stage,
    index: getIntegerField(fields, 'snapshot-index') ?? 0,
    term: undefined,
    peer,
  };
}

function transferredTo(to: string): LogFact {
  return { kind: 'transfer', stage: 'ended', to: normalizeEtcdId(to), reason: 'the transfer succeeded' };
}

function stoppedBy(signal: string): LogFact {
  return { kind: 'stop', signal: toSignalName(signal) };
}

const ETCD_PACKAGE = /^(?:etcdmain|etcdserver|rafthttp|mvcc|wal|backend|membership)(?:\/|$)/;

/** True if the line names one of etcd's own packages as its writer. */
export function isFromEtcdPackage({ part, fields }: LogLine): boolean {
  return ETCD_PACKAGE.test(part) || ETCD_PACKAGE.test(getStringField(fields, 'caller'));
}
