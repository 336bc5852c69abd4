import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { decodeCommand, isCommandDecodeFailure, type KeyValueCommand } from '../../consensus/kv/command.ts';
import type { OperationId } from '../../consensus/replica.ts';
import type { ClientConnection, ClientConnectionEvents, ClientRequest } from '../../node/client/ports.ts';
import type { ClientReadMode } from '../../node/host/ports.ts';
import type { PeerAddress } from '../../node/node-messages.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { toClientReply, type Answer } from '../wire/client-answer.ts';
import { acceptsConnections, LOOPBACK } from '../wire/listening.ts';

/** A server's JSON API. A request that has no result rejects. */
export interface HttpApi {
  /** Resolves to undefined if there is no such resource. */
  get(path: string): Promise<unknown>;
  write(method: 'PUT' | 'DELETE', path: string, body?: object): Promise<HttpResult>;
}

interface HttpResult {
  /** True if a condition of the write did not hold. */
  readonly isConflict: boolean;
  /** Undefined if the response has no content. */
  readonly body: unknown;
  readonly headers: IncomingHttpHeaders;
}

/** Performs one client operation through a server's API. */
export type PerformOperation = (
  api: HttpApi,
  operation: { readonly id: OperationId; readonly command: KeyValueCommand; readonly read: ClientReadMode },
) => Promise<Answer>;

/** A write failed in a way that leaves its outcome unknown. */
class UncertainWriteError extends Error {}

const RECONNECT_MS = 50;
const STATUS = { ok: 200, noContent: 204, notFound: 404, conflict: 409 } as const;
/** The errors after which a write has certainly not been proposed. */
const NOT_PROPOSED = [
  /No cluster leader$/,
  // The server could not connect to the leader, in the words of Consul and of Nomad.
  /rpc error getting client: |rpc error: failed to get conn: /,
  // Nomad's leader is not ready.
  /Not ready to serve consistent reads$|keyring has not been initialized yet$/,
];
const REFUSED = 'the connection was refused';

/** The clients' HTTP connections to one server. It counts as open until the server refuses a connection. */
export class HttpConnection implements ClientConnection {
  open = false;
  readonly #port: number;
  readonly #events: ClientConnectionEvents;
  readonly #perform: PerformOperation;
  readonly #linearizableRead: ClientReadMode;
  /** Loaded on demand, because every run imports this file, whatever its system. */
  readonly #http = process.getBuiltinModule('node:http');
  readonly #agent = new this.#http.Agent({ keepAlive: true });
  readonly #api: HttpApi = {
    get: async (path) => (await this.#request('GET', path)).body,
    write: (method, path, body) => this.#request(method, path, body && JSON.stringify(body)),
  };
  #hasEnded = false;

  /** @param linearizableRead The mode that serves both `log` and `read-index` reads. A system has only one of them. */
  constructor(
    { port }: PeerAddress,
    events: ClientConnectionEvents,
    perform: PerformOperation,
    linearizableRead: 'log' | 'read-index',
  ) {
    this.#port = port;
    this.#events = events;
    this.#perform = perform;
    this.#linearizableRead = linearizableRead;
  }

  start(): void {
    void this.#connect();
  }

  send(requests: readonly ClientRequest[]): { sent: number; reason: string } | undefined {
    if (!this.open) return { sent: 0, reason: 'the connection is closed' };
    for (const one of requests) void this.#call(one);
    return undefined;
  }

  end(reason: string): void {
    this.#hasEnded = true;
    this.#agent.destroy();
    if (this.open) this.#events.down(reason);
    this.open = false;
  }

  async #connect(): Promise<void> {
    for (;;) {
      const isListening = await acceptsConnections(this.#port);
      if (this.#hasEnded) return;
      this.open = isListening;
      if (isListening) return this.#events.up();
      this.#events.down(REFUSED);
      await sleep(RECONNECT_MS, undefined, { ref: false });
    }
  }

  async #call({ id, data, read: requested }: ClientRequest): Promise<void> {
    const command = decodeCommand(data);
    if (isCommandDecodeFailure(command)) throw new RangeError(command.error);
    const isLinearizable = requested === 'log' || requested === 'read-index';
    const read = command.op === 'get' && isLinearizable ? this.#linearizableRead : requested;
    const answer = await this.#perform(this.#api, { id, command, read }).catch((error: unknown): Answer => ({
      outcome: error instanceof UncertainWriteError ? 'uncertain' : 'refused',
      reason: getErrorMessage(error),
    }));
    if (this.#hasEnded) return;
    if (answer.reason === REFUSED && this.open) {
      this.open = false;
      this.start();
    }
    this.#events.answers([toClientReply(id, read, answer)]);
  }

  async #request(method: 'GET' | 'PUT' | 'DELETE', path: string, body?: string): Promise<HttpResult> {
    if (this.#hasEnded) throw new Error('the client has shut down');
    try {
      const [{ statusCode: status, headers }, content] = await new Promise<[IncomingMessage, string]>(
        (resolve, reject) => {
          this.#http
            .request({ host: LOOPBACK, port: this.#port, agent: this.#agent, method, path }, (response) => {
              text(response).then((all) => resolve([response, all]), reject);
            })
            .on('error', reject)
            .end(body);
        },
      );
      if (status === (method === 'GET' ? STATUS.notFound : STATUS.noContent))
        return { isConflict: false, body: undefined, headers };
      const isConflict = method !== 'GET' && status === STATUS.conflict;
      if (status === STATUS.ok || isConflict) return { isConflict, body: JSON.parse(content), headers };
      throw new Error(content.trim() || `HTTP status ${status}`);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ECONNREFUSED')
        throw new Error(REFUSED, { cause: error });
      const reason = getErrorMessage(error);
      const hasNoEffect = method === 'GET' || NOT_PROPOSED.some((pattern) => pattern.test(reason));
      throw hasNoEffect ? error : new UncertainWriteError(reason);
    }
  }
}
