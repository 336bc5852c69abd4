import type {
  ChainHash,
  Entry,
  LogIndex,
  Message,
  PersistRequest,
  PersistRequestId,
} from '../../consensus/replica.ts';
import type { EventId } from '../../trace/model/events.ts';

/** A message that is held back until all disk writes requested before it are durable. */
interface DeferredMessage {
  readonly message: Message;
  readonly step: number;
  readonly cause: EventId | undefined;
}

/**
 * A change to the state machine: either applying committed entries or restoring a snapshot. It waits until
 * all earlier disk writes are durable, so that the stored state is never ahead of the stored log.
 */
type DeferredStateMachineChange =
  | {
      readonly kind: 'apply';
      readonly entries: readonly Entry[];
      /** The cumulative hash of the log up to the last of these entries. */
      readonly hash: ChainHash;
      readonly cause: EventId | undefined;
    }
  | { readonly kind: 'restore'; readonly index: LogIndex; readonly cause: EventId | undefined };

export interface WriteBatch {
  readonly persists: readonly PersistRequest[];
  readonly ids: readonly PersistRequestId[];
  readonly rows: number;
  /** True if the restore of a snapshot waits for this batch. */
  readonly isRestore: boolean;
  /** The trace event that caused the first write in this batch. */
  readonly cause: EventId | undefined;
}

/**
 * An item that waits for earlier writes to become durable. `barrier` is the id of the last of those writes.
 */
interface Held<T> {
  readonly barrier: PersistRequestId;
  readonly what: T;
}

/**
 * Tracks which writes are queued, in flight and durable, and the messages and state changes that wait for
 * them.
 */
export class WriteQueue {
  #queued: PersistRequest[] = [];
  #cause: EventId | undefined;
  #writing = false;
  #lastAsked: PersistRequestId = 0;
  #lastDurable: PersistRequestId = 0;
  #messages: Held<DeferredMessage>[] = [];
  #changes: Held<DeferredStateMachineChange>[] = [];

  enqueue(persist: PersistRequest, cause: EventId | undefined): void {
    this.#queued.push(persist);
    this.#cause ??= cause;
    this.#lastAsked = persist.id;
  }

  holdMessage(message: DeferredMessage): void {
    this.#messages.push({ barrier: this.#lastAsked, what: message });
  }

  holdChange(change: DeferredStateMachineChange): void {
    this.#changes.push({ barrier: this.#lastAsked, what: change });
  }

  /**
   * True if no write is in flight and there is work to do. Pending state machine changes count as work only
   * if the `changes` argument is true.
   */
  hasWork(changes: boolean): boolean {
    if (this.#writing) return false;
    return this.#queued.length + this.#messages.length > 0 || (changes && this.#changes.length > 0);
  }

  /** Takes all queued writes as one batch. Returns undefined if there are none or a write is in flight. */
  begin(): WriteBatch | undefined {
    if (this.#writing || this.#queued.length === 0) return undefined;
    const persists = this.#queued;
    const cause = this.#cause;
    this.#queued = [];
    this.#cause = undefined;
    this.#writing = true;
    const ids: PersistRequestId[] = [];
    let rows = 0;
    for (const { id, puts } of persists) {
      ids.push(id);
      rows += puts.length;
    }
    const isRestore = this.#changes.some(
      ({ barrier, what }) => what.kind === 'restore' && barrier > this.#lastDurable,
    );
    return { persists, ids, rows, isRestore, cause };
  }

  /** Marks the batch in flight as durable. */
  completed({ ids }: WriteBatch): void {
    this.#writing = false;
    this.#lastDurable = ids[ids.length - 1] ?? this.#lastDurable;
  }

  /** Removes and returns the messages whose writes are durable, in order. */
  takeMessages(): readonly DeferredMessage[] {
    const free = this.#messages.filter(({ barrier }) => barrier <= this.#lastDurable);
    if (free.length > 0) this.#messages = this.#messages.filter(({ barrier }) => barrier > this.#lastDurable);
    return free.map(({ what }) => what);
  }

  /** Removes and returns the next state machine change, if its writes are durable. */
  takeChange(): DeferredStateMachineChange | undefined {
    const next = this.#changes[0];
    if (next === undefined || next.barrier > this.#lastDurable) return undefined;
    this.#changes.shift();
    return next.what;
  }
}
