/**
 * Extracts the indexed columns of the `event` table by searching the JSON text of an event's payload. Parsing
 * every payload would cost as much as reading the event files, so a payload is parsed only if its text is
 * ambiguous or is not in the format that `SpoolWriter` writes.
 */
import type { EventId, EventPayload, TraceEvent } from '../model/events.ts';

export interface PayloadColumns {
  readonly kind: string;
  readonly term: number | null;
  /**
   * The event's cause. For an event at the receiver of a message, this is the message id, even if the
   * receiver did not record a cause.
   */
  readonly cause: EventId | null;
}

const KIND = '{"kind":"';

export function extractColumnsFromJson(json: string): PayloadColumns {
  const kindEnd = json.indexOf('"', KIND.length);
  if (!json.startsWith(KIND) || kindEnd === -1) return parsedFacts(json);
  const kind = json.slice(KIND.length, kindEnd);
  const term = numberOf(json, kind === 'term' ? ',"to":' : ',"term":', kindEnd);
  const cause = isReceipt(kind) ? textOf(json, ',"message":"', kindEnd) : null;
  return term === undefined || cause === undefined ? parsedFacts(json) : { kind, term, cause };
}

export function extractColumnsFromEvent(event: TraceEvent | EventPayload): PayloadColumns {
  const { kind } = event;
  const cause = kind === 'arrive' || kind === 'deliver' || kind === 'drop' ? event.message : null;
  const term = kind === 'term' ? event.to : 'term' in event ? (event.term ?? null) : null;
  return { kind, term, cause };
}

function parsedFacts(json: string): PayloadColumns {
  return extractColumnsFromEvent(JSON.parse(json) as EventPayload);
}

function isReceipt(kind: string): boolean {
  return kind === 'arrive' || kind === 'deliver' || kind === 'drop';
}

/**
 * Reads a top-level integer field from JSON text without parsing it. Returns null if there is no such field,
 * and undefined if the match may belong to a nested object. Text inside a string value cannot match, because
 * its quotes are escaped.
 */
function numberOf(json: string, field: string, from: number): number | null | undefined {
  const at = json.indexOf(field, from);
  if (at === -1) return null;
  const inside = json.indexOf('{', from);
  if (inside !== -1 && inside < at) return undefined;
  let value = 0;
  let digit = at + field.length;
  for (let code = json.charCodeAt(digit); code >= 48 && code <= 57; code = json.charCodeAt(++digit))
    value = value * 10 + code - 48;
  const end = json.charCodeAt(digit);
  const isWhole = digit > at + field.length && (end === 44 || end === 125);
  return isWhole ? value : undefined;
}

/**
 * Reads a top-level string field that needs no unescaping, such as an id. Returns undefined if there is none.
 */
function textOf(json: string, field: string, from: number): string | undefined {
  const at = json.indexOf(field, from);
  const inside = json.indexOf('{', from);
  if (at === -1 || (inside !== -1 && inside < at)) return undefined;
  const end = json.indexOf('"', at + field.length);
  const text = json.slice(at + field.length, end);
  return end === -1 || text.includes('\\') ? undefined : text;
}
