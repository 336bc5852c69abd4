import type { Message } from '../../consensus/replica.ts';
import { formatEventId } from '../../trace/model/events.ts';
import type { EventId, EventPayload } from '../../trace/model/events.ts';
import type { Failpoints } from './failpoints.ts';
import type {
  ClientReply,
  ClientLink,
  MessageEnvelope,
  Network,
  PackedMessage,
  TraceEventRecorder,
} from './ports.ts';
import { summarizeMessageBody } from './recorded-body.ts';

interface StagedMessage<P> {
  readonly parcel: P;
  readonly envelope: MessageEnvelope;
  readonly step: number;
}

interface StagedAnswer {
  readonly client: ClientLink;
  readonly answer: ClientReply;
}

/**
 * The only path by which messages and replies leave a node. Queuing ("staging") one records a trace event.
 * `release` flushes those events and only then passes the output to the network, so nothing can be sent
 * without being recorded.
 */
export class Outbox<P extends PackedMessage> {
  readonly #recorder: TraceEventRecorder;
  readonly #network: Network<P>;
  readonly #failpoints: Failpoints;
  #messages: StagedMessage<P>[] = [];
  #answers: StagedAnswer[] = [];

  constructor(recorder: TraceEventRecorder, network: Network<P>, failpoints: Failpoints) {
    this.#recorder = recorder;
    this.#network = network;
    this.#failpoints = failpoints;
  }

  stageMessage(message: Message, step: number, cause: EventId | undefined): void {
    const { to, type, term } = message;
    const parcel = this.#network.pack(message);
    const body = summarizeMessageBody(message);
    const head = this.#recorder.record(
      { kind: 'send', to, type, term, bytes: parcel.bytes, body },
      step,
      cause,
    );
    this.#messages.push({
      parcel,
      envelope: {
        incarnation: head.incarnation,
        seq: head.seq,
        message,
        bytes: parcel.bytes,
        sentNs: head.atNs,
      },
      step,
    });
  }

  /** Queues a reply to a client. If the client has disconnected, the reply is neither recorded nor sent. */
  stageAnswer(client: ClientLink, answer: ClientReply, step: number, cause: EventId | undefined): void {
    if (client.gone) return;
    this.#recorder.record(answerPayload(answer), step, cause);
    this.#answers.push({ client, answer });
  }

  /** Flushes all recorded trace events, and then sends the queued messages and replies. */
  release(): void {
    if (this.#messages.length === 0 && this.#answers.length === 0) return;
    this.#recorder.flush();
    const messages = this.#messages;
    const answers = this.#answers;
    this.#messages = [];
    this.#answers = [];
    if (this.#failpoints.armed) {
      this.#releaseOneByOne(messages, answers);
      return;
    }
    for (const message of messages) this.#send(message);
    for (const { client, answer } of answers) this.#network.answer(client, answer);
    this.#network.flush();
  }

  /**
   * Sends and flushes one message or reply at a time, so that a crash injected between two of them loses
   * exactly the later ones.
   */
  #releaseOneByOne(messages: readonly StagedMessage<P>[], answers: readonly StagedAnswer[]): void {
    for (const staged of messages) {
      const { message } = staged.envelope;
      this.#failpoints.pass({ at: 'send', message });
      this.#send(staged);
      this.#network.flush();
      this.#failpoints.pass({ at: 'sent', message });
    }
    for (const { client, answer } of answers) {
      this.#failpoints.pass({ at: 'answer' });
      this.#network.answer(client, answer);
      this.#network.flush();
      this.#failpoints.pass({ at: 'answered' });
    }
  }

  #send({ parcel, envelope, step }: StagedMessage<P>): void {
    const reason = this.#network.send(parcel, envelope);
    if (reason !== undefined) this.#recordDrop(envelope, reason, step);
  }

  #recordDrop({ incarnation, seq, message }: MessageEnvelope, reason: string, step: number): void {
    const id = formatEventId({ source: message.from, incarnation, seq });
    this.#recorder.record({ kind: 'drop', message: id, reason }, step, id);
  }
}

function answerPayload({ operation, outcome, index, reason, reasonCode, read }: ClientReply): EventPayload {
  // Fast path for a successful write, which avoids the cost of object spreads.
  if (index !== null && reason === null && read === 'log')
    return { kind: 'answer', operation, outcome, index };
  return {
    kind: 'answer',
    operation,
    outcome,
    ...(index === null ? undefined : { index }),
    ...(reason === null ? undefined : { reason }),
    ...(reasonCode === undefined ? undefined : { reasonCode }),
    ...(read === 'log' ? undefined : { read }),
  };
}
