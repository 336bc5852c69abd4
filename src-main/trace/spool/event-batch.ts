/**
 * Encodes the body of a frame that holds events: the first sequence number, a newline, and the events in one of
 * two forms. A running process writes one JSON array:
 *
 *     [[time,step,cause,time,step,cause],"",payload,"",payload]
 *
 * One call of `JSON.stringify` per frame is much faster than one per event. Each time is relative to the previous
 * one, because V8 prints small integers faster. The empty strings let a reader cut out the text of each payload,
 * which is what the trace stores, without parsing it.
 *
 * An import already has the payloads as text, and writes one tab-separated line per event. Spools of version 1
 * contain only this form.
 */
import type { EventId, EventPayload, Nanoseconds } from '../model/events.ts';

const SEPARATOR = ',"",';
const FIELDS_PER_EVENT = 3;

/** An event of a frame. `json` is its unparsed payload. */
export interface BatchedEvent {
  atNs: Nanoseconds;
  step: number;
  cause: EventId | null;
  json: string;
}

/** Collects the events of one frame. A payload must not change between `add` and `serialize`. */
export class EventBatch {
  readonly #firstSeq: number;
  readonly #fields: (number | EventId | null)[] = [];
  readonly #items: unknown[] = [this.#fields];
  #previousNs: Nanoseconds = 0;

  constructor(firstSeq: number) {
    this.#firstSeq = firstSeq;
  }

  get isEmpty(): boolean {
    return this.#fields.length === 0;
  }

  add(payload: EventPayload, step: number, cause: EventId | undefined, atNs: Nanoseconds): void {
    this.#fields.push(atNs - this.#previousNs, step, cause ?? null);
    this.#items.push('', payload);
    this.#previousNs = atNs;
  }

  serialize(): string {
    return `${this.#firstSeq}\n${JSON.stringify(this.#items)}`;
  }
}

export function formatEventLine({ atNs, step, cause, json }: BatchedEvent): string {
  return `${atNs}\t${step}\t${cause ?? ''}\t${json}\n`;
}

/** Parses the body of a frame, whose checksum must have been verified. */
export function parseEventBatch(body: string): { firstSeq: number; events: BatchedEvent[] } {
  const text = body.slice(body.indexOf('\n') + 1);
  const events = text.startsWith('[') ? parseArray(text) : parseLines(text);
  return { firstSeq: Number.parseInt(body, 10), events };
}

function parseArray(text: string): BatchedEvent[] {
  const pieces = text.slice(1, -1).split(SEPARATOR);
  const fields = JSON.parse(pieces.shift() ?? '') as unknown[];
  // There are too many pieces if a payload itself contains the separator.
  const payloads = pieces.length * FIELDS_PER_EVENT === fields.length ? pieces : splitByParsing(text);
  let atNs = 0;
  return payloads.map((json, index) => {
    const at = index * FIELDS_PER_EVENT;
    atNs += fields[at] as number;
    return { atNs, step: fields[at + 1] as number, cause: fields[at + 2] as EventId | null, json };
  });
}

function splitByParsing(text: string): string[] {
  const [, ...items] = JSON.parse(text) as unknown[];
  return items.filter((item) => item !== '').map((payload) => JSON.stringify(payload));
}

function parseLines(text: string): BatchedEvent[] {
  const events: BatchedEvent[] = [];
  for (let from = 0; from < text.length;) {
    const afterTime = text.indexOf('\t', from);
    const afterStep = text.indexOf('\t', afterTime + 1);
    const afterCause = text.indexOf('\t', afterStep + 1);
    const end = text.indexOf('\n', afterCause + 1);
    events.push({
      atNs: Number(text.slice(from, afterTime)),
      step: Number(text.slice(afterTime + 1, afterStep)),
      cause: afterCause === afterStep + 1 ? null : text.slice(afterStep + 1, afterCause),
      json: text.slice(afterCause + 1, end),
    });
    from = end + 1;
  }
  return events;
}
