import type { Entry, OperationId, ReplicaReply } from '../../consensus/replica.ts';
import type { EventId } from '../../trace/model/events.ts';
import { HighChurnMap } from '../high-churn-map.ts';
import type { Outbox } from './outbox.ts';
import type {
  ClientReply,
  ClientLink,
  StateMachineResult,
  PackedMessage,
  IncomingClientRequest,
} from './ports.ts';

/** Tracks the clients whose operations are in progress on this node, and sends their replies. */
export class WaitingClients<P extends PackedMessage> {
  readonly #outbox: Outbox<P>;
  readonly #waiting = new HighChurnMap<OperationId, ClientLink>();

  constructor(outbox: Outbox<P>) {
    this.#outbox = outbox;
  }

  add({ operation, client }: IncomingClientRequest): void {
    this.#waiting.set(operation, client);
  }

  /** Replies to the clients of applied entries. `results` has one item per entry. */
  answerApplied(
    entries: readonly Entry[],
    results: readonly StateMachineResult[],
    step: number,
    cause: EventId,
  ): void {
    if (this.#waiting.size === 0) return;
    for (let at = 0; at < entries.length; at++) {
      const entry = entries[at];
      const result = results[at];
      if (entry?.id === undefined || result === undefined) continue;
      const { ok, value, reason = null, uncertain } = result;
      const outcome = ok ? 'ok' : uncertain === true ? 'uncertain' : 'fail';
      this.#answer(
        { operation: entry.id, outcome, value, index: entry.index, leader: null, reason, read: 'log' },
        step,
        cause,
      );
    }
  }

  /**
   * Forwards the replica's reply for a rejected or uncertain operation. Returns false if no client is waiting
   * for that operation here.
   */
  answerReply(reply: ReplicaReply, step: number, cause: EventId | undefined): boolean {
    const { id: operation, reason } = reply;
    if (this.#waiting.get(operation) === undefined) return false;
    const nothing = { operation, value: null, index: null, reason, read: 'log' } as const;
    const leader = reply.kind === 'redirect' ? (reply.leader ?? null) : null;
    const reasonCode = reply.kind === 'redirect' ? reply.reasonCode : undefined;
    const outcome = reply.kind === 'uncertain' ? 'uncertain' : 'refused';
    this.#answer({ ...nothing, outcome, leader, reasonCode }, step, cause);
    return true;
  }

  /** Sends a reply if the operation's client is waiting on this node. Otherwise, it does nothing. */
  #answer(answer: ClientReply, step: number, cause: EventId | undefined): void {
    const client = this.#waiting.get(answer.operation);
    if (client === undefined) return;
    this.#waiting.delete(answer.operation);
    this.#outbox.stageAnswer(client, answer, step, cause);
  }
}
