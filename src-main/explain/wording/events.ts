/** Lists an event's fields as names and values for the inspector. */
import { formatDuration, formatEventTimestamp, formatMilliseconds } from '../../text/time-format.ts';
import { stripWorkloadValuePadding } from '../../text/words.ts';
import type { TraceEvent, EventSourceKind } from '../../trace/model/events.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { EventDetail } from '../../trace/model/queries/rows.ts';
import { describeMembers } from '../../trace/model/state/members.ts';
import { formatFieldValue } from '../../trace/wording/format-field-value.ts';
import type { LabelledValue } from './message-fields.ts';

const HEAD = new Set([
  'source',
  'incarnation',
  'seq',
  'atNs',
  'step',
  'cause',
  'kind',
  'sourceLines',
  'warnings',
]);
/** Describes how an event of another system was obtained. */
export const VIA_LABELS: Readonly<Record<EventSourceKind, string>> = {
  wire: 'seen on the wire',
  log: 'the node’s log',
  derived: 'inferred from other events',
};
/** Fields that are too long for an event's field list. The message inspector shows them instead. */
const LONG = new Set(['body', 'entries', 'log']);

/** The events about a user's program. The inspector shows their texts separately. */
const QUOTING_KINDS = new Set(['said', 'mistake', 'notice']);

/** Hashes, internal ids and raw commands, which are shown only in the details view. */
const TECHNICAL = new Set(['hash', 'message', 'command', 'ids', 'storageId', 'reasonCode', 'snapshot']);

/** Returns the fields of an event that are meaningful to a student. */
export function listEventFields(
  event: TraceEvent,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): LabelledValue[] {
  return listFields(event, words, false);
}

/** Returns the fields that {@link listEventFields} omits because they hold internal values. */
export function listInternalEventFields(
  event: TraceEvent,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): LabelledValue[] {
  return listFields(event, words, true);
}

function listFields(event: TraceEvent, words: ProtocolVocabulary, isTechnical: boolean): LabelledValue[] {
  return Object.entries(event).flatMap(([name, value]: [string, unknown]) => {
    if (HEAD.has(name) || LONG.has(name) || value === undefined) return [];
    if (QUOTING_KINDS.has(event.kind) && (name === 'text' || name === 'line')) return [];
    // These are not escaped or shortened, and `detail` shows the same.
    if (event.kind === 'outside-request' && (name === 'keys' || name === 'ranges')) return [];
    if (TECHNICAL.has(name) !== isTechnical) return [];
    if (typeof value === 'number' && isTerm(event, name))
      return [{ name: termName(event, name, words), value: words.number(value) }];
    return [
      {
        name: words.fields[name] ?? fieldLabel(name),
        value: formatSpecialField(event, name, words) ?? formatValue(name, value, words),
      },
    ];
  });
}

function isTerm({ kind }: TraceEvent, name: string): boolean {
  if (kind === 'ballot' && name === 'by') return true;
  return name === 'term' || name === 'ballot' || (kind === 'term' && (name === 'from' || name === 'to'));
}

/**
 * Returns the label for an event's `term` field. Some Paxos events need a more specific label, because a
 * value may be accepted in a later ballot than the one in which it was first proposed.
 */
function termName({ kind }: TraceEvent, name: string, words: ProtocolVocabulary): string {
  if (name !== 'term') return name;
  return kind === 'accept' || kind === 'choose' ? 'first proposed in' : words.term;
}

/** Formats the fields that need special treatment. Returns undefined for all others. */
function formatSpecialField(
  event: TraceEvent,
  name: string,
  { roles }: ProtocolVocabulary,
): string | undefined {
  if (name === 'via' && event.kind === 'said') return 'standard error';
  if (name === 'via') return event.via && VIA_LABELS[event.via];
  if (event.kind === 'role') return name === 'from' || name === 'to' ? roles[event[name]] : undefined;
  if ((event.kind === 'node-started' || event.kind === 'configuration') && name === 'configuration')
    return event.configuration && describeMembers(event.configuration);
  return undefined;
}

/** Turns a field name into a label: `tookNs` → `took`, `lastIndex` → `last index`. */
function fieldLabel(name: string): string {
  if (name === 'via') return 'source';
  return name
    .replace(/(Ns|Ms)$/, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase();
}

function formatValue(name: string, value: unknown, words: ProtocolVocabulary): string {
  if (value === null) return 'none';
  if (typeof value === 'string' && name === 'reason')
    return value.replace('applied index', words.appliedIndex);
  if (typeof value === 'number' && (name === 'deadlineNs' || name === 'stopsAtNs'))
    return formatEventTimestamp(value);
  if (typeof value === 'number' && name.endsWith('Ns')) return formatDuration(value);
  if (typeof value === 'number' && name.endsWith('Ms')) return formatMilliseconds(value);
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return stripWorkloadValuePadding(String(value));
  if (Array.isArray(value)) return formatFieldValue(value);
  return Object.entries(value as object)
    .map(([field, part]) => {
      if (field === 'term' && typeof part === 'number') return words.named(part);
      return `${words.fields[field] ?? fieldLabel(field)} ${formatFieldValue(part)}`;
    })
    .join(', ');
}

/**
 * Returns the id of the message that an event belongs to, or null. The inspector shows that message instead
 * of the event.
 */
export function getMessageIdOfEvent({ id, event }: EventDetail): string | null {
  if (event.kind === 'send') return id;
  return event.kind === 'arrive' || event.kind === 'deliver' || event.kind === 'drop' ? event.message : null;
}
