/** Translates a timeline filter into SQL conditions on the `event` and `message` tables. */
import { EVENT_KINDS } from '../../../model/events.ts';
import type { EventKind } from '../../../model/events.ts';
import type { TimelineFilter } from '../../../model/queries/queries.ts';
import { formatPlaceholders } from '../../rows.ts';

/** SQL conditions joined by AND, with their parameter values in order. */
export interface SqlCondition {
  readonly sql: string;
  readonly values: readonly (string | number)[];
}

export const NO_CONDITION: SqlCondition = { sql: '', values: [] };
const KINDS: ReadonlySet<string> = new Set(EVENT_KINDS);
/** The kinds of events that refer to a message. All except `drop` record the message type. */
const MESSAGE_KINDS: readonly EventKind[] = ['send', 'arrive', 'deliver', 'drop'];
const PROCESS_KINDS = [
  'process-spawned',
  'process-ready',
  'process-exited',
  'process-paused',
  'process-resumed',
] as const satisfies readonly EventKind[];

/** True if the filter has any condition. */
export function isFilterActive(filter: TimelineFilter | undefined): filter is TimelineFilter {
  if (filter === undefined) return false;
  const { nodes, types, terms, fates, text } = filter;
  return (nodes ?? types ?? terms ?? fates) !== undefined || (text ?? '') !== '';
}

/** True if the filter selects only by event kind, so that an index can find the nearest match directly. */
export function filtersOnlyByKind({ nodes, types, terms, fates, text }: TimelineFilter): boolean {
  return (nodes ?? terms ?? fates) === undefined && !text && types?.every((type) => KINDS.has(type)) === true;
}

/** Translates a filter into conditions on the `message` table. */
export function buildMessageConditions({ nodes, types, terms, fates, text }: TimelineFilter): SqlCondition {
  const parts: SqlCondition[] = [];
  if (nodes) {
    const some = formatPlaceholders(nodes);
    parts.push({ sql: `(sender IN (${some}) OR receiver IN (${some}))`, values: [...nodes, ...nodes] });
  }
  if (types) parts.push(oneOf('type', types));
  if (terms) parts.push(oneOf('term', terms));
  if (fates) parts.push(oneOf('fate', fates));
  if (text) {
    const wanted = text.toLowerCase();
    parts.push({
      sql: `(instr(${MESSAGE_WORDS}, ?) > 0 OR instr(${MESSAGE_BODY}, ?) > 0)`,
      values: [wanted, wanted],
    });
  }
  return joined(parts);
}

const MESSAGE_WORDS = `lower(type || ' ' || sender || ' → ' || receiver || ' ' || fate || ' ' || coalesce(reason, ''))`;
/**
 * An SQL expression that splits a message id into the key of its `send` event: source, incarnation and seq.
 */
const ID_PARTS = `sender, CAST(substr(id, length(sender) + 2) AS INTEGER),
  CAST(substr(id, length(sender) + 2 + instr(substr(id, length(sender) + 2), '/')) AS INTEGER)`;
const MESSAGE_BODY = `lower(coalesce((SELECT body FROM event WHERE (source, incarnation, seq) = (${ID_PARTS})), ''))`;

/**
 * An event kind that can match a filter, and the other SQL conditions that events of this kind must satisfy.
 */
export interface EventKindCondition {
  readonly kind: EventKind;
  readonly where: SqlCondition;
  /** The index to use for this kind. */
  readonly index: 'event_by_kind' | 'event_by_id' | 'event_by_cause';
}

/**
 * Translates a filter into conditions on the `event` table, for the given kinds (default: all). Returns a
 * single condition if all kinds share it. The text filter is ignored, because descriptions are not stored.
 *
 * Set `wide` for a large time range, so that message events are looked up through the `message` table instead
 * of scanned by kind.
 */
export function buildEventConditions(
  { nodes, types, terms, fates }: TimelineFilter,
  kinds: readonly EventKind[] | undefined,
  wide: boolean,
): EventKindCondition[] | SqlCondition {
  const everywhere: SqlCondition[] = [];
  if (nodes) {
    const some = formatPlaceholders(nodes);
    const ofProcess = PROCESS_KINDS.map((kind) => `'${kind}'`).join(', ');
    everywhere.push({
      sql: `(source IN (${some}) OR (kind IN (${ofProcess}) AND body ->> '$.node' IN (${some})))`,
      values: [...nodes, ...nodes],
    });
  }
  if (terms) everywhere.push(oneOf('term', terms));
  if (types === undefined && fates === undefined) return joined(everywhere);
  const ofKind = (types ?? []).filter((type): type is EventKind => KINDS.has(type));
  const ofMessage = (types ?? []).filter((type) => !KINDS.has(type));
  const passing: EventKindCondition[] = [];
  for (const kind of kinds ?? EVENT_KINDS) {
    const named = types === undefined || ofKind.includes(kind);
    const isMessage = MESSAGE_KINDS.includes(kind);
    if (!isMessage && (fates !== undefined || !named)) continue;
    if (!named && ofMessage.length === 0) continue;
    const wanted: TimelineFilter = { ...(named ? {} : { types: ofMessage }), ...(fates && { fates }) };
    const asked = isMessage && Object.keys(wanted).length > 0;
    passing.push({
      kind,
      where: joined(asked ? [...everywhere, ofMessages(kind, wanted, wide)] : everywhere),
      index: !asked || !wide ? 'event_by_kind' : kind === 'send' ? 'event_by_id' : 'event_by_cause',
    });
  }
  return passing;
}

/**
 * Returns an SQL condition that matches the events of the selected messages. A `send` event has the message
 * id as its own id, and the receiver's events have it as their cause.
 */
function ofMessages(kind: EventKind, wanted: TimelineFilter, wide: boolean): SqlCondition {
  const { sql, values } = buildMessageConditions(wanted);
  if (wide) {
    return kind === 'send'
      ? { sql: `(source, incarnation, seq) IN (SELECT ${ID_PARTS} FROM message WHERE ${sql})`, values }
      : { sql: `cause IN (SELECT id FROM message WHERE ${sql})`, values };
  }
  const id = kind === 'send' ? `source || '/' || incarnation || '/' || event.seq` : 'event.cause';
  return { sql: `(SELECT ${sql} FROM message WHERE message.id = ${id})`, values };
}

function oneOf(column: string, values: readonly (string | number)[]): SqlCondition {
  return { sql: `${column} IN (${formatPlaceholders(values)})`, values };
}

function joined(parts: readonly SqlCondition[]): SqlCondition {
  if (parts.length === 0) return NO_CONDITION;
  return { sql: parts.map(({ sql }) => sql).join(' AND '), values: parts.flatMap(({ values }) => values) };
}
