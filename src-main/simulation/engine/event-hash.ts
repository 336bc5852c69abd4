/**
 * Adds the content of one event to a hash. Frequent event kinds have specialized hashing code for speed, and
 * all other kinds are hashed field by field. Human-readable text is excluded, so rewording it does not change
 * the hash of a run.
 */
import type { AppendEntriesReplyBody } from '../../consensus/raft/messages.ts';
import type { LogEntriesSummary } from '../../node/host/recorded-body.ts';
import type { EventHeader, EventPayload, Nanoseconds } from '../../trace/model/events.ts';
import type { ContentHash } from './content-hash.ts';

interface RecordedAppendEntries {
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: LogEntriesSummary;
  readonly leaderCommit: number;
  readonly round: number;
}

/**
 * Fields of events, message bodies and commands that hold human-readable text. Only their presence is hashed.
 */
const PROSE_FIELDS: ReadonlySet<string> = new Set([
  'reason',
  'what',
  'error',
  'refused',
  'until',
  'text',
  'step',
  'shape',
]);

/** Fields that hold nested objects, which may in turn contain human-readable text (see `PROSE_FIELDS`). */
const NESTED_FIELDS: ReadonlySet<string> = new Set(['command', 'fault', 'parameters']);

export function hashEvent(
  hash: ContentHash,
  { source, incarnation, seq, step, cause }: EventHeader,
  payload: EventPayload,
  virtualNs: Nanoseconds,
): void {
  hash.text(source);
  hash.word(incarnation);
  hash.word(seq);
  hash.number(virtualNs);
  hash.word(step);
  if (cause !== undefined) hash.text(cause);
  hash.text(payload.kind);
  hashPayload(hash, payload);
}

function hashPayload(hash: ContentHash, event: EventPayload): void {
  switch (event.kind) {
    case 'send':
      hash.text(event.to);
      hash.text(event.type);
      hash.number(event.term);
      hash.word(event.bytes);
      hashBody(hash, event.type, event.body);
      return;
    case 'arrive':
      hash.text(event.message);
      return;
    case 'deliver':
      // Nothing more to hash: the event's `cause` field already identifies the message.
      return;
    case 'persist-begun':
      for (const id of event.ids) hash.word(id);
      hash.word(event.rows);
      return;
    case 'persist-completed':
      for (const id of event.ids) hash.word(id);
      hash.number(event.tookNs);
      hash.number(event.lastIndex);
      hash.number(event.term);
      hash.text(event.votedFor ?? '');
      return;
    case 'commit':
      hash.number(event.from);
      hash.number(event.to);
      hash.number(event.hash);
      return;
    case 'apply':
      hash.number(event.from);
      hash.number(event.to);
      hash.number(event.hash);
      for (const index of event.skipped ?? []) hash.number(index);
      return;
    case 'progress':
      hash.text(event.peer);
      hash.number(event.match);
      hash.number(event.next);
      hash.text(event.state);
      hash.word(event.inFlight);
      return;
    case 'timer-armed':
      hash.text(event.timer);
      hash.number(event.deadlineNs);
      hash.number(event.timeoutMs);
      return;
    case 'timer-fired':
      hash.text(event.timer);
      hash.number(event.lateNs);
      return;
    case 'process-exited':
      // Unlike other `reason` fields, this one is a code rather than human-readable text, so it is hashed.
      hash.text(event.reason);
      hashFields(hash, event);
      return;
    default:
      hashFields(hash, event);
  }
}

function hashBody(hash: ContentHash, type: string, body: object): void {
  switch (type) {
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit, round } = body as RecordedAppendEntries;
      hash.number(prevLogIndex);
      hash.number(prevLogTerm);
      hash.number(leaderCommit);
      hash.number(round);
      for (const { first, last, term } of entries.terms) {
        hash.number(first);
        hash.number(last);
        hash.number(term);
      }
      return;
    }
    case 'AppendEntriesReply': {
      const reply = body as AppendEntriesReplyBody;
      hash.word(reply.success ? 1 : 0);
      hash.number(reply.prevLogIndex);
      hash.number(reply.matchIndex);
      hash.number(reply.round);
      hash.number(reply.conflictIndex ?? -1);
      hash.number(reply.conflictTerm ?? -1);
      hash.text(reply.disk ?? '');
      return;
    }
    default:
      hashFields(hash, body);
  }
}

function hashFields(hash: ContentHash, record: object): void {
  const fields = record as Readonly<Record<string, unknown>>;
  for (const field in fields) {
    const value = fields[field];
    if (value === undefined) continue;
    hash.text(field);
    if (PROSE_FIELDS.has(field)) continue;
    if (NESTED_FIELDS.has(field) && typeof value === 'object' && value !== null) hashFields(hash, value);
    else hash.value(value);
  }
}
