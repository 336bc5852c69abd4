import type { PeerAddress } from '../node-messages.ts';
import type { Self } from '../transport/handshake.ts';
import { OutgoingLink } from '../transport/outgoing-link.ts';
import { inFrames, readAnswers, requestsFrame } from '../transport/wire.ts';
import type { ClientLine, ClientLineEvents, ClientRequest, Connect } from './ports.ts';

/** Returns a factory that connects this process's clients to local nodes over TCP. */
export function overTcp(self: Self): Connect {
  return (to, events) => new TcpLine(self, to, events);
}

class TcpLine implements ClientLine {
  readonly #incarnation: number;
  readonly #link: OutgoingLink;

  constructor(self: Self, to: PeerAddress, events: ClientLineEvents) {
    this.#incarnation = self.incarnation;
    this.#link = new OutgoingLink(self, 'client', to, {
      up: () => events.up(),
      down: (reason) => events.down(reason),
      payload: (payload) => {
        const answers = readAnswers(payload);
        if (typeof answers === 'string') return answers;
        events.answers(answers);
        return undefined;
      },
    });
  }

  get open(): boolean {
    return this.#link.open;
  }

  start(): void {
    this.#link.start();
  }

  /** Sends the requests in as few frames as possible. */
  send(requests: readonly ClientRequest[]): { sent: number; reason: string } | undefined {
    const invokeIncarnation = this.#incarnation;
    let sent = 0;
    let reason: string | undefined;
    for (const some of inFrames(requests, ({ data }) => data.length)) {
      const frame = requestsFrame(
        some.map(({ id: operation, data, read, invokeSeq }) => {
          return { operation, data, read, invokeIncarnation, invokeSeq };
        }),
      );
      reason = this.#link.refusal(frame.length);
      if (reason !== undefined) break;
      this.#link.stage(frame);
      sent += some.length;
    }
    this.#link.flush();
    return reason === undefined ? undefined : { sent, reason };
  }

  end(reason: string): void {
    this.#link.end(reason);
  }
}
