import type { LogIndex, NodeId, OperationId, ReadId, ReplicaReply } from '../../consensus/replica.ts';
import type { EventId } from '../../trace/model/events.ts';
import type { Outbox } from './outbox.ts';
import type { StateMachine, PackedMessage, IncomingClientRequest } from './ports.ts';

interface Confirmed {
  readonly request: IncomingClientRequest;
  readonly atIndex: LogIndex;
}

/**
 * Tracks reads that do not go through the log. Each read waits until the replica confirms the index at which
 * it may be served, and then until the state machine has applied that index.
 */
export class WaitingReads<P extends PackedMessage> {
  readonly #outbox: Outbox<P>;
  readonly #machine: StateMachine;
  readonly #asked = new Map<ReadId, IncomingClientRequest>();
  #confirmed: Confirmed[] = [];
  /** The leader that this node knows. A reply names it, because no redirect tells a client that only reads. */
  leader: NodeId | null = null;

  constructor(outbox: Outbox<P>, machine: StateMachine) {
    this.#outbox = outbox;
    this.#machine = machine;
  }

  add(request: IncomingClientRequest): void {
    this.#asked.set(request.operation, request);
  }

  /** Serves a read from the current local state and labels it as stale. */
  answerStale(request: IncomingClientRequest, step: number, cause: EventId): void {
    this.#answer(request, step, cause, `stale read at applied index ${this.#machine.applied}`);
  }

  /** Called when the replica confirms that the read may be served at `atIndex`. */
  serve(id: ReadId, atIndex: LogIndex, step: number, cause: EventId | undefined): void {
    const request = this.#asked.get(id);
    if (request === undefined) return;
    this.#asked.delete(id);
    if (this.#machine.applied >= atIndex) this.#answer(request, step, cause, null);
    else this.#confirmed.push({ request, atIndex });
  }

  /** Serves the confirmed reads that were waiting for an index up to `applied`. */
  answerUpTo(applied: LogIndex, step: number, cause: EventId): void {
    if (this.#confirmed.length === 0) return;
    const waiting: Confirmed[] = [];
    for (const confirmed of this.#confirmed) {
      if (confirmed.atIndex <= applied) this.#answer(confirmed.request, step, cause, null);
      else waiting.push(confirmed);
    }
    this.#confirmed = waiting;
  }

  /** Forwards the replica's rejection of a read. The client retries it, unless its mode is unsupported. */
  answerReply(reply: ReplicaReply, step: number, cause: EventId | undefined): void {
    const { id, reason } = reply;
    const request = this.#asked.get(id);
    if (request === undefined) return;
    this.#asked.delete(id);
    const { client, read } = request;
    const outcome = reply.kind === 'unsupported' ? 'fail' : 'refused';
    const leader = 'leader' in reply ? (reply.leader ?? null) : null;
    const reasonCode = reply.kind === 'redirect' ? reply.reasonCode : undefined;
    const operation: OperationId = id;
    this.#outbox.stageAnswer(
      client,
      { operation, outcome, value: null, index: null, leader, reason, reasonCode, read },
      step,
      cause,
    );
  }

  #answer(
    { operation, data, client, read }: IncomingClientRequest,
    step: number,
    cause: EventId | undefined,
    label: string | null,
  ): void {
    const { ok, value, reason = label } = this.#machine.read(data);
    const index = this.#machine.applied;
    const outcome = ok ? 'ok' : 'fail';
    this.#outbox.stageAnswer(
      client,
      { operation, outcome, value, index, leader: this.leader, reason, read },
      step,
      cause,
    );
  }
}
