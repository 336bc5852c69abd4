import { LIST_LENGTH_MAX } from '../../formats/events/field-schema.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { containsKey, type KeyRange } from '../../trace/model/outside-request.ts';
import type { TraceConnection } from '../../trace/reader/connection.ts';

/**
 * Replaces the key ranges of outside requests with the keys of the lab's clients that they contain, because hashed
 * keys have no order. A key is listed only for its first range, which is the one that the checks use.
 */
export class KeyRangeExpander {
  readonly #trace: TraceConnection;
  #unlisted: Map<string, (range: KeyRange) => boolean> | undefined;

  constructor(trace: TraceConnection) {
    this.#trace = trace;
  }

  /** Call it with the events in order. */
  expand(event: TraceEvent): TraceEvent {
    if (event.kind !== 'outside-request' || !event.ranges?.length) return event;
    const { ranges, keys: named = [], ...rest } = event;
    this.#unlisted ??= new Map(this.#readKeys().map((key) => [key, containsKey(key)]));
    const keys = [...named];
    for (const [key, isInRange] of this.#unlisted) {
      if (!ranges.some(isInRange)) continue;
      keys.push(key);
      this.#unlisted.delete(key);
    }
    return keys.length > LIST_LENGTH_MAX ? { ...rest, anyKey: true } : { ...rest, keys };
  }

  /** The order of first use reveals nothing about the keys' names. */
  #readKeys(): string[] {
    return this.#trace
      .statement('SELECT op_key FROM operation WHERE op_key IS NOT NULL GROUP BY 1 ORDER BY min(invoked_ns)')
      .pluck()
      .all() as string[];
  }
}
