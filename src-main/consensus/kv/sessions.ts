/**
 * Client sessions (Raft §8; dissertation §6.3). A session caches the results of a client's latest operations,
 * so that a retried operation is applied only once. Sessions are part of the replicated state: every replica
 * has the same sessions in the same order.
 */
import type { LogIndex, OperationId } from '../replica.ts';
import type { KeyValueResult } from './apply.ts';
import { decodeCommand, isCommandDecodeFailure } from './command.ts';

/** The number of operations remembered per client. */
export const MAX_OPERATIONS_PER_SESSION = 64;
/** The maximum number of sessions. Beyond it, the least recently used session is evicted. */
const SESSIONS_MAX = 65_536;

/**
 * The cached result of an operation. Null means that the result can be derived from the command text, which
 * avoids storing values twice.
 */
export type CachedResult = KeyValueResult | null;

export interface SessionRecord {
  readonly client: string;
  /**
   * The log index of the client's latest command. It is unique per session and defines the eviction order.
   */
  readonly usedAt: LogIndex;
  /** The results of operations up to this number have been discarded. */
  readonly forgotten: number;
  /** Operation numbers in ascending order. `results` holds the result of each at the same position. */
  readonly numbers: readonly number[];
  readonly results: readonly CachedResult[];
}

/**
 * A mutable session. The first `dropped` items of its lists are already discarded. They are removed in
 * batches, because removing each one would shift the whole list.
 */
interface MutableSession extends SessionRecord {
  usedAt: LogIndex;
  forgotten: number;
  dropped: number;
  readonly numbers: number[];
  readonly results: CachedResult[];
}

/**
 * Splits an id such as `c3/17` into client and number. Returns undefined for any other format, and such
 * operations have no session.
 */
export function parseOperationId(
  id: OperationId,
): { readonly client: string; readonly number: number } | undefined {
  const slash = id.lastIndexOf('/');
  if (slash <= 0 || slash === id.length - 1) return undefined;
  const number = Number(id.slice(slash + 1));
  return Number.isSafeInteger(number) && number >= 0 ? { client: id.slice(0, slash), number } : undefined;
}

export class SessionTable {
  readonly #byClient = new Map<string, MutableSession>();
  /**
   * True once the session map is kept in least-recently-used order. Maintaining that order slows down every
   * operation, so it starts only at the first eviction.
   */
  #keepsOrder = false;
  readonly #clientsMax: number;

  constructor(clientsMax = SESSIONS_MAX) {
    this.#clientsMax = clientsMax;
  }

  /** All sessions, least recently used first. */
  get all(): Iterable<SessionRecord> {
    return byLastUse(this.#byClient.values()).map(sessionOf);
  }

  of(client: string): SessionRecord | undefined {
    const held = this.#byClient.get(client);
    return held === undefined ? undefined : sessionOf(held);
  }

  /** Returns the cached result if the operation was applied before, and otherwise undefined. */
  recall(client: string, number: number, text: string): KeyValueResult | undefined {
    const session = this.#byClient.get(client);
    if (session === undefined) return undefined;
    const { numbers, results, forgotten, dropped } = session;
    // Search from the end, because a retry usually repeats the latest operation.
    for (let at = numbers.length - 1; at >= dropped; at--) {
      const held = numbers[at]!;
      if (held === number) return results[at] ?? deriveResult(text);
      if (held < number) return undefined;
    }
    if (number > forgotten) return undefined;
    const reason = `the session of ${client} remembers no operation up to ${forgotten}: ${number} may have been applied before`;
    return { ok: false, value: null, reason, uncertain: true };
  }

  /**
   * Caches the result of an operation.
   *
   * @param result Null if the result follows from the command itself.
   * @returns The client whose session was evicted to make room, if any.
   */
  remember(client: string, number: number, result: CachedResult, index: LogIndex): string | undefined {
    const session = this.#touch(client, index);
    const { numbers, results } = session;
    let at = numbers.length;
    while (at > session.dropped && numbers[at - 1]! > number) at--;
    if (at === numbers.length) {
      numbers.push(number);
      results.push(result);
    } else {
      numbers.splice(at, 0, number);
      results.splice(at, 0, result);
    }
    if (numbers.length - session.dropped > MAX_OPERATIONS_PER_SESSION) forgetFirst(session);
    return this.#byClient.size > this.#clientsMax ? this.#forgetOldest() : undefined;
  }

  /** Marks a client's session as used at `index`, for example by a retried command. */
  touch(client: string, index: LogIndex): void {
    this.#touch(client, index);
  }

  /** Replaces all sessions. They may be given in any order. */
  load(sessions: Iterable<SessionRecord>): void {
    this.#byClient.clear();
    for (const session of byLastUse(sessions)) {
      this.#byClient.set(session.client, {
        ...session,
        dropped: 0,
        numbers: [...session.numbers],
        results: [...session.results],
      });
    }
  }

  #touch(client: string, index: LogIndex): MutableSession {
    const known = this.#byClient.get(client);
    const session = known ?? { client, usedAt: index, forgotten: -1, dropped: 0, numbers: [], results: [] };
    session.usedAt = index;
    if (known === undefined || this.#keepsOrder) this.#putLast(session);
    return session;
  }

  #putLast(session: MutableSession): void {
    this.#byClient.delete(session.client);
    this.#byClient.set(session.client, session);
  }

  #forgetOldest(): string | undefined {
    if (!this.#keepsOrder) for (const session of byLastUse(this.#byClient.values())) this.#putLast(session);
    this.#keepsOrder = true;
    const [oldest] = this.#byClient.keys();
    if (oldest !== undefined) this.#byClient.delete(oldest);
    return oldest;
  }
}

function forgetFirst(session: MutableSession): void {
  session.forgotten = session.numbers[session.dropped++] ?? session.forgotten;
  if (session.dropped < MAX_OPERATIONS_PER_SESSION) return;
  session.numbers.splice(0, session.dropped);
  session.results.splice(0, session.dropped);
  session.dropped = 0;
}

function sessionOf({ client, usedAt, forgotten, dropped, numbers, results }: MutableSession): SessionRecord {
  return { client, usedAt, forgotten, numbers: numbers.slice(dropped), results: results.slice(dropped) };
}

function byLastUse<S extends SessionRecord>(sessions: Iterable<S>): S[] {
  return [...sessions].sort((left, right) => left.usedAt - right.usedAt);
}

/**
 * Derives the result of a successful command from its text. For a get without a cached result, this means
 * that the key did not exist.
 */
function deriveResult(text: string): KeyValueResult {
  const command = decodeCommand(text);
  if (isCommandDecodeFailure(command)) return { ok: false, value: null, reason: command.error };
  return { ok: true, value: command.op === 'put' || command.op === 'cas' ? command.value : null };
}
