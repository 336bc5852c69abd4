/**
 * Tracks the keys that a client other than the lab's may have changed in a real system.
 *
 * Such a key is checked up to the time at which the change first appeared in a message, which is before any member
 * can have applied it. It then stays unknown, because a lease or session may delete it at any later time.
 */
import type { decodeCommand } from '../../consensus/kv/command.ts';
import type { OperationId } from '../../consensus/replica.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import { pluralize } from '../../text/words.ts';
import type { Coverage } from './coverage/coverage.ts';
import type { EventHeader, EventKind, EventPayload, Nanoseconds, TraceEvent } from './events.ts';
import { containsKey, type KeyRange } from './outside-request.ts';

interface OutsideChange {
  readonly atNs: Nanoseconds;
  /** What shows the change, such as `put in entry 12`. */
  readonly evidence: string;
}

/** Writes that never reach the log would pile up during an outage. A forgotten write counts as an outside one. */
const AWAITED_MAX = 100_000;

/** The beginning of the reason for a verdict that is unknown because of an outside client. Traces store it. */
export const OUTSIDE_CHANGE_REASON = 'an outside client may have changed the key';

type PayloadOf<K extends EventKind> = Extract<EventPayload, { readonly kind: K }>;
type Handlers = { readonly [K in EventKind]?: (event: PayloadOf<K>, at: EventHeader) => void };
type Invoke = PayloadOf<'invoke'>;

export class OutsideWriteTracker {
  readonly on: Handlers;
  readonly #decode: typeof decodeCommand;
  /** The first change of each key that a request named. */
  readonly #keys = new Map<string, OutsideChange>();
  readonly #ranges: (KeyRange & OutsideChange)[] = [];
  /** For each key, how many of the first ranges are known not to contain it. */
  readonly #rangesPassed = new Map<string, number>();
  #anyKey: OutsideChange | undefined;
  readonly #inFlight = new Map<OperationId, Invoke>();
  /** The lab's writes that may still appear in the log. */
  #awaited = new Map<OperationId, Invoke>();
  /** The keys that the lab's clients used after a change, by the type of operation. */
  readonly #unchecked = { linearizable: new Set<string>(), stale: new Set<string>() };

  /** @param decode Passed in, because the trace model may not load the code of the state machine. */
  constructor(coverage: Coverage, decode: typeof decodeCommand) {
    this.#decode = decode;
    // Only the real systems that the lab runs accept other clients.
    const isReachable =
      coverage.excludedRules !== undefined && coverage.logs === 'partial' && coverage.subject !== 'program';
    this.on = isReachable ? this.#createHandlers() : {};
  }

  /** Processes an event, for callers that have no invariant checker to do so. */
  feed(event: TraceEvent): void {
    (this.on[event.kind] as ((event: EventPayload, at: EventHeader) => void) | undefined)?.(event, event);
  }

  /** Returns the earliest change of a key among the events so far. */
  findChange(key: string): OutsideChange | undefined {
    if (this.#keys.size + this.#ranges.length === 0) return this.#anyKey;
    return [this.#keys.get(toSentText(key)), this.#findRange(key), this.#anyKey]
      .filter((change) => change !== undefined)
      .sort((a, b) => a.atNs - b.atNs)[0];
  }

  /** Returns the reason why some operations of this type were not checked, or undefined if all were. */
  explainUnchecked(type: 'linearizable' | 'stale'): string | undefined {
    const keys = this.#unchecked[type];
    const [first] = keys;
    if (first === undefined) return undefined;
    const others = keys.size > 1 ? ` and ${pluralize(keys.size - 1, 'other key')}` : '';
    // Redaction recognises the key by its quotes.
    return replaceUnprintable(
      `${OUTSIDE_CHANGE_REASON} ${JSON.stringify(first)} (${this.findChange(first)?.evidence})${others}, so later operations on ${others ? 'these keys' : 'this key'} were not checked`,
    );
  }

  #createHandlers(): Handlers {
    return {
      'outside-request': ({ name, index, keys = [], ranges = [], anyKey }, { atNs }) => {
        const change = { atNs, evidence: index === undefined ? name : `${name} in entry ${index}` };
        for (const key of keys) this.#noteChange(key, change);
        for (const range of ranges) this.#ranges.push({ ...range, ...change });
        if (anyKey === true) this.#anyKey ??= change;
      },
      gap: ({ of }, { atNs }) => {
        if (of === 'lab' || of === 'recorder') return;
        this.#anyKey ??= { atNs, evidence: `events of ${of === 'load' ? 'the clients' : of} are missing` };
      },
      append: (event, at) => this.#findImitations(event, at),
      revealed: (event, at) => this.#findImitations(event, at),
      invoke: (event) => {
        this.#inFlight.set(event.operation, event);
        if (event.call !== 'get') this.#awaited.set(event.operation, event);
        if (this.#awaited.size > AWAITED_MAX)
          this.#awaited = new Map([...this.#awaited].slice(AWAITED_MAX / 2));
      },
      complete: ({ operation, outcome }) => {
        const invoke = this.#inFlight.get(operation);
        this.#inFlight.delete(operation);
        // A rejected write stays awaited: if it appears in the log after all, the system is at fault.
        if (outcome === 'ok') this.#awaited.delete(operation);
        if (invoke !== undefined && this.findChange(invoke.key) !== undefined)
          this.#unchecked[invoke.stale === true ? 'stale' : 'linearizable'].add(invoke.key);
      },
    };
  }

  /** A copy of a workload value names an operation too, so each write in the log must match an invocation. */
  #findImitations({ first, entries = [] }: PayloadOf<'append' | 'revealed'>, { atNs }: EventHeader): void {
    for (const [offset, entry] of entries.entries()) {
      if (entry.id === undefined) continue;
      const command = this.#decode(entry.data);
      if ('error' in command || command.op === 'get') continue;
      const invoke = this.#awaited.get(entry.id);
      if (invoke?.call !== command.op || !hasSameArguments(invoke, command)) {
        this.#noteChange(command.key, { atNs, evidence: `${command.op} in entry ${first + offset}` });
      }
      // Only a compare-and-set is proposed again, after it has lost a race.
      else if (command.op !== 'cas') this.#awaited.delete(entry.id);
    }
  }

  #noteChange(key: string, change: OutsideChange): void {
    if (!this.#keys.has(key)) this.#keys.set(key, change);
  }

  #findRange(key: string): OutsideChange | undefined {
    let passed = this.#rangesPassed.get(key) ?? 0;
    if (passed === this.#ranges.length) return undefined;
    const isInRange = containsKey(key);
    let range = this.#ranges[passed];
    while (range !== undefined && !isInRange(range)) range = this.#ranges[++passed];
    this.#rangesPassed.set(key, passed);
    return range;
  }
}

type Arguments = Pick<Invoke, 'key' | 'value' | 'expected'>;

function hasSameArguments(invoked: Arguments, logged: Arguments): boolean {
  return (['key', 'value', 'expected'] as const).every((field) => {
    const text = invoked[field];
    return text === logged[field] || (text !== undefined && toSentText(text) === logged[field]);
  });
}

/** UTF-8 cannot encode half of a surrogate pair. */
function toSentText(text: string): string {
  return text.replace(/\p{Cs}/gu, '\ufffd');
}
