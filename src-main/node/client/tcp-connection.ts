import type { PeerAddress } from '../node-messages.ts';
import type { LocalIdentity } from '../transport/handshake.ts';
import { OutgoingLink } from '../transport/outgoing-link.ts';
import { splitIntoFrames, readReplies, encodeRequestsFrame } from '../transport/wire.ts';
import type { ClientConnection, ClientConnectionEvents, ClientRequest, ConnectionFactory } from './ports.ts';

/** Returns a factory that connects this process's clients to local nodes over TCP. */
export function createTcpConnectionFactory(self: LocalIdentity): ConnectionFactory {
  return (to, events) => new TcpClientConnection(self, to, events);
}

class TcpClientConnection implements ClientConnection {
  readonly #incarnation: number;
  readonly #link: OutgoingLink;

  constructor(self: LocalIdentity, to: PeerAddress, events: ClientConnectionEvents) {
    this.#incarnation = self.incarnation;
    this.#link = new OutgoingLink(self, 'client', to, {
      up: () => events.up(),
      down: (reason) => events.down(reason),
      payload: (payload) => {
        const answers = readReplies(payload);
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
    for (const some of splitIntoFrames(requests, ({ data }) => data.length)) {
      const frame = encodeRequestsFrame(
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
