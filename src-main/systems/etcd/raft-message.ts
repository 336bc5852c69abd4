/** Decodes the Raft messages (`raftpb.Message`) and log entries of etcd. */
import type { LogIndex, Message, NodeId, Term } from '../../consensus/replica.ts';
import { fromEtcdMessage } from '../../formats/etcd-raft/etcd-mapping.ts';
import { createInternalEntry, type EntryContents, type ObservedEntry } from '../observer/observed-message.ts';
import { createOutsideEntry, isPlausibleOperation } from '../observer/outside-entry.ts';
import { readOutsideRequest } from './outside-requests.ts';
import { encodeProtobuf, ProtobufMessage, type ProtobufField } from './protobuf.ts';
import { decodeWrite } from './transactions.ts';

/** The message types, by their number. */
const TYPES = [
  'MsgHup',
  'MsgBeat',
  'MsgProp',
  'MsgApp',
  'MsgAppResp',
  'MsgVote',
  'MsgVoteResp',
  'MsgSnap',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgUnreachable',
  'MsgSnapStatus',
  'MsgCheckQuorum',
  'MsgTransferLeader',
  'MsgTimeoutNow',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgStorageAppend',
  'MsgStorageAppendResp',
  'MsgStorageApply',
  'MsgStorageApplyResp',
  'MsgForgetLeader',
];
const MESSAGE = {
  type: 1,
  to: 2,
  from: 3,
  term: 4,
  logTerm: 5,
  index: 6,
  entries: 7,
  commit: 8,
  snapshot: 9,
  reject: 10,
  rejectHint: 11,
} as const;
const SNAPSHOT_METADATA = 2;
const METADATA_INDEX = 2;
const FOUNDING_TERM = 1;
const ENTRY = { type: 1, term: 2, index: 3, data: 4 } as const;
/** The fields of `InternalRaftRequest` that etcd uses by itself. */
const REQUEST_NAMES: Readonly<Record<number, string>> = {
  7: 'compaction',
  10: 'alarm',
  11: 'lease checkpoint',
  1300: 'cluster version',
  1301: 'member attributes',
};

/** The fields of a `MsgApp` that the `msgapp` stream leaves out or shortens. */
interface Append {
  readonly term: Term;
  readonly index: LogIndex;
  readonly entries: readonly Buffer[];
  readonly commit: LogIndex;
}

/** True for the message that only keeps a stream open. Raft never sees it. */
export function isKeepAlive(raw: ProtobufMessage): boolean {
  return raw.number(MESSAGE.from) === 0 && raw.number(MESSAGE.to) === 0;
}

export function readAppend(raw: ProtobufMessage): Append {
  const [term, index, commit] = [
    raw.number(MESSAGE.term),
    raw.number(MESSAGE.index),
    raw.number(MESSAGE.commit),
  ];
  return { term, index, commit, entries: raw.repeated(MESSAGE.entries) };
}

/** Encodes a `MsgApp` whose previous entry is of the same term. */
export function encodeAppend({ term, index, entries, commit }: Append, from: bigint, to: bigint): Buffer {
  return encodeProtobuf(
    [MESSAGE.type, TYPES.indexOf('MsgApp')],
    [MESSAGE.to, to],
    [MESSAGE.from, from],
    [MESSAGE.term, term],
    [MESSAGE.logTerm, term],
    [MESSAGE.index, index],
    ...entries.map((entry): ProtobufField => [MESSAGE.entries, entry]),
    [MESSAGE.commit, commit],
  );
}

/** Converts a message to the lab's vocabulary. A type that has no equivalent keeps its etcd name. */
export function toMessage(raw: ProtobufMessage, from: NodeId, to: NodeId): Message {
  const etcdType = TYPES[raw.number(MESSAGE.type)] ?? `Msg${raw.number(MESSAGE.type)}`;
  const { term, index, commit, entries } = readAppend(raw);
  const count =
    etcdType === 'MsgSnap'
      ? raw.message(MESSAGE.snapshot).message(SNAPSHOT_METADATA).number(METADATA_INDEX)
      : entries.length;
  const { type, body } = fromEtcdMessage(
    {
      type: etcdType,
      term,
      from,
      to,
      entries: count,
      index,
      commit,
      vote: '',
      logTerm: raw.number(MESSAGE.logTerm),
      reject: raw.number(MESSAGE.reject) !== 0,
      rejectHint: raw.number(MESSAGE.rejectHint),
    },
    [],
  );
  return {
    from,
    to,
    type,
    term,
    body: type === 'AppendEntries' ? { ...body, entries: entries.map(toEntry) } : body,
  };
}

function toEntry(bytes: Buffer): ObservedEntry {
  const entry = new ProtobufMessage(bytes);
  return {
    index: entry.number(ENTRY.index),
    term: entry.number(ENTRY.term),
    read: () => readContents(entry),
  };
}

function readContents(entry: ProtobufMessage): EntryContents {
  const index = entry.number(ENTRY.index);
  // After a membership change, a quorum may commit entries with no message that passes through the lab.
  if (entry.number(ENTRY.type) !== 0)
    return entry.number(ENTRY.term) === FOUNDING_TERM
      ? createInternalEntry(index, 'founding member')
      : createOutsideEntry(index, { name: 'membership change', anyKey: true });
  if (entry.bytes(ENTRY.data).length === 0) return { data: '' };
  const request = entry.message(ENTRY.data);
  const write = decodeWrite(request);
  const own = write && { id: write.id, data: JSON.stringify(write.command) };
  if (own !== undefined && isPlausibleOperation(own.id, own.data)) return own;
  const outside = readOutsideRequest(request);
  return outside ? createOutsideEntry(index, outside) : createInternalEntry(index, nameRequest(request));
}

function nameRequest(request: ProtobufMessage): string {
  // A request of the v2 API, with which 3.4 and 3.5 store their own settings, has its path in field 3.
  const path = request.text(2) === 'PUT' ? request.text(3) : '';
  if (path.endsWith('/attributes')) return 'member attributes';
  if (path.endsWith('/version')) return 'cluster version';
  return Object.entries(REQUEST_NAMES).find(([field]) => request.has(Number(field)))?.[1] ?? 'other request';
}
