import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { Connection } from './connection.ts';
import { ListenerHandshake } from './handshake.ts';
import type { Role, Self, Stranger } from './handshake.ts';
import { isConnectedToItself } from './outgoing-link.ts';

/** The maximum number of connections that are not yet authenticated. */
const strangersMax = 64;

export interface Guest {
  readonly other: Stranger;
  readonly connection: Connection;
}

export interface ListenerEvents {
  /** True if connections that claim this identity should be ignored. */
  ignores(other: Stranger): boolean;
  opened(guest: Guest): void;
  /** Handles a payload. Returning an error message closes the connection. */
  payload(guest: Guest, payload: Buffer): string | undefined;
  /** Called when a connection closes. `guest` is undefined if it never authenticated. */
  closed(guest: Guest | undefined, reason: string): void;
}

/** Accepts and authenticates connections on 127.0.0.1. */
export class Listener {
  readonly #server: Server;
  readonly #self: Self;
  readonly #events: ListenerEvents;
  readonly #connections = new Set<Connection>();
  #strangers = 0;

  constructor(self: Self, knows: (role: Role, id: string) => boolean, events: ListenerEvents) {
    this.#self = self;
    this.#events = events;
    this.#server = createServer({ noDelay: true }, (socket) => {
      if (this.#strangers >= strangersMax || isConnectedToItself(socket)) socket.destroy();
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
    for (const connection of [...this.#connections]) connection.close(reason);
  }

  #accept(handshake: ListenerHandshake, socket: Socket): void {
    this.#strangers++;
    let guest: Guest | undefined;
    const connection = new Connection(socket, {
      shake: (payload) => {
        const step = handshake.take(payload);
        const { claimed } = handshake;
        return claimed !== undefined && this.#events.ignores(claimed) ? { state: 'ignored' } : step;
      },
      opened: (other) => {
        this.#strangers--;
        guest = { other, connection };
        this.#events.opened(guest);
      },
      payload: (payload) => (guest === undefined ? 'no handshake' : this.#events.payload(guest, payload)),
      closed: (reason) => {
        if (guest === undefined) this.#strangers--;
        this.#connections.delete(connection);
        this.#events.closed(guest, reason);
      },
    });
    this.#connections.add(connection);
  }
}
