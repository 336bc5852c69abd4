import { invariant } from '../invariant.ts';
import type { Entry, LogIndex } from '../replica.ts';
import { applyEncodedCommand } from './apply.ts';
import type { KeyValueResult, KeyWrite } from './apply.ts';
import { decodeStoreSnapshot, encodeStoreSnapshot } from './image.ts';
import type { StoreSnapshot } from './image.ts';
import { parseOperationId, SessionTable } from './sessions.ts';
import type { SessionRecord } from './sessions.ts';

/** What applying one entry returned, and how it changed the store. */
export interface AppliedEntry {
  readonly result: KeyValueResult;
  /** Set if the operation is a duplicate. Nothing changed, and `result` is the original result. */
  readonly repeated?: true;
  readonly writes: readonly KeyWrite[];
  /** The client whose session changed. */
  readonly client?: string;
  /** The client whose session was evicted to make room. */
  readonly forgotten?: string;
}

const NO_WRITES: readonly KeyWrite[] = [];
const NOTHING: AppliedEntry = { result: { ok: true, value: null }, writes: NO_WRITES };

/**
 * The replicated state machine in memory: key-value pairs, client sessions and the applied index. Real nodes
 * and the simulation both run it, but only real nodes also store it on disk.
 */
export class KeyValueStore {
  readonly #pairs = new Map<string, string>();
  readonly #sessions = new SessionTable();
  readonly #withSessions: boolean;
  readonly #get = (key: string): string | undefined => this.#pairs.get(key);
  #applied: LogIndex = 0;

  /** If `sessions` is false, a retried operation is applied again. */
  constructor(sessions = true) {
    this.#withSessions = sessions;
  }

  get applied(): LogIndex {
    return this.#applied;
  }

  get pairs(): ReadonlyMap<string, string> {
    return this.#pairs;
  }

  /** All sessions, least recently used first. */
  get sessions(): Iterable<SessionRecord> {
    return this.#sessions.all;
  }

  sessionOf(client: string): SessionRecord | undefined {
    return this.#sessions.of(client);
  }

  apply({ index, kind, data, id }: Entry): AppliedEntry {
    invariant(index === this.#applied + 1, 'entries are applied in order, each once');
    this.#applied = index;
    if (kind !== 'command') return NOTHING;
    const operation = this.#withSessions && id !== undefined ? parseOperationId(id) : undefined;
    if (operation === undefined) return this.#run(data);
    const { client, number } = operation;
    const before = this.#sessions.recall(client, number, data);
    if (before !== undefined) {
      this.#sessions.touch(client, index);
      return { result: before, repeated: true, writes: NO_WRITES, client };
    }
    const { result, writes } = this.#run(data);
    // The result of a successful write, or of a get for a missing key, can be derived from the command.
    const asCommanded = result.ok && (writes.length > 0 || result.value === null);
    const forgotten = this.#sessions.remember(client, number, asCommanded ? null : result, index);
    return forgotten === undefined ? { result, writes, client } : { result, writes, client, forgotten };
  }

  /** Serves a get from the current local state. */
  read(data: string): KeyValueResult {
    const { result, writes } = applyEncodedCommand(this.#get, data);
    return writes.length === 0
      ? result
      : { ok: false, value: null, reason: 'only a get can be served without going through the log' };
  }

  /** Serializes the state. All replicas with the same applied index produce the same bytes. */
  image(): Uint8Array {
    return encodeStoreSnapshot({ applied: this.#applied, pairs: this.#pairs, sessions: this.#sessions.all });
  }

  /**
   * Replaces the state with a snapshot image. If the image is invalid, it returns an error message and
   * changes nothing.
   */
  restore(parts: readonly Uint8Array[]): string | undefined {
    const image = decodeStoreSnapshot(parts);
    if (typeof image === 'string') return image;
    this.load(image);
    return undefined;
  }

  /** Replaces the state with a decoded image. Its sessions may be in any order. */
  load({ applied, pairs, sessions }: StoreSnapshot): void {
    this.#pairs.clear();
    for (const [key, value] of pairs) this.#pairs.set(key, value);
    this.#sessions.load(sessions);
    this.#applied = applied;
  }

  #run(data: string): { result: KeyValueResult; writes: readonly KeyWrite[] } {
    const outcome = applyEncodedCommand(this.#get, data);
    for (const { key, value } of outcome.writes) {
      if (value === null) this.#pairs.delete(key);
      else this.#pairs.set(key, value);
    }
    return outcome;
  }
}

/** Returns why a received image is not a valid snapshot at entry `index`, or undefined if it is one. */
export function validateSnapshotImage(index: LogIndex, parts: readonly Uint8Array[]): string | undefined {
  const trial = new KeyValueStore();
  const flaw = trial.restore(parts);
  if (flaw !== undefined || trial.applied === index) return flaw;
  return `the snapshot is at entry ${trial.applied}, but entry ${index} was expected`;
}
