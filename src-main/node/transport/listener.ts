import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { Connection } from './connection.ts';
import { ListenerHandshake } from './handshake.ts';
import type { EndpointRole, LocalIdentity, RemoteIdentity } from './handshake.ts';
import { isConnectedToItself } from './outgoing-link.ts';

/** The maximum number of connections that are not yet authenticated. */
const unauthenticatedMax = 64;

export interface AcceptedConnection {
  readonly other: RemoteIdentity;
  readonly connection: Connection;
}

interface ListenerEvents {
  /** True if connections that claim this identity should be ignored. */
  ignores(other: RemoteIdentity): boolean;
  opened(guest: AcceptedConnection): void;
  /** Handles a payload. Returning an error message closes the connection. */
  payload(guest: AcceptedConnection, payload: Buffer): string | undefined;
  /** Called when a connection closes. `guest` is undefined if it never authenticated. */
  closed(guest: AcceptedConnection | undefined, reason: string): void;
}

/** Accepts and authenticates connections on 127.0.0.1. */
export class TcpListener {
  readonly #server: Server;
  readonly #self: LocalIdentity;
  readonly #events: ListenerEvents;
  readonly #connections = new Set<Connection>();
  #unauthenticated = 0;

  constructor(
    self: LocalIdentity,
    knows: (role: EndpointRole, id: string) => boolean,
    events: ListenerEvents,
  ) {
    this.#self = self;
    this.#events = events;
    this.#server = createServer({ noDelay: true }, (socket) => {
      if (this.#unauthenticated >= unauthenticatedMax || isConnectedToItself(socket)) socket.destroy();
      else this.#accept(new ListenerHandshake(self, knows), socket);
    });
  }

  /**
   * Starts listening.
   *
   * @throws Error that names the port if it is in use.
   */
  async listen(port: number): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', (error: NodeJS.ErrnoException) => {
        const why = error.code === 'EADDRINUSE' ? 'another process is using it' : error.message;
        const remedy = 'Stop that process or give the node another port';
        reject(
          new Error(`${this.#self.id} cannot listen on port ${port} of 127.0.0.1: ${why}. ${remedy}`, {
            cause: error,
          }),
        );
      });
      this.#server.listen({ host: '127.0.0.1', port, exclusive: true }, resolve);
    });
  }

  end(reason: string): void {
    this.#server.close();
    for (const connection of Array.from(this.#connections)) connection.close(reason);
  }

  #accept(handshake: ListenerHandshake, socket: Socket): void {
    this.#unauthenticated++;
    let guest: AcceptedConnection | undefined;
    const connection = new Connection(socket, {
      shake: (payload) => {
        const step = handshake.take(payload);
        const { claimed } = handshake;
        return claimed !== undefined && this.#events.ignores(claimed) ? { state: 'ignored' } : step;
      },
      opened: (other) => {
        this.#unauthenticated--;
        guest = { other, connection };
        this.#events.opened(guest);
      },
      payload: (payload) => (guest === undefined ? 'no handshake' : this.#events.payload(guest, payload)),
      closed: (reason) => {
        if (guest === undefined) this.#unauthenticated--;
        this.#connections.delete(connection);
        this.#events.closed(guest, reason);
      },
    });
    this.#connections.add(connection);
  }
}
