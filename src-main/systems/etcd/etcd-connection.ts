import type { ClientHttp2Session } from 'node:http2';
import { decodeCommand, isCommandDecodeFailure, type KeyValueCommand } from '../../consensus/kv/command.ts';
import type { ClientConnection, ClientConnectionEvents, ClientRequest } from '../../node/client/ports.ts';
import type { PeerAddress } from '../../node/node-messages.ts';
import { CAS_MISMATCH_ERROR } from '../../trace/model/events.ts';
import { toClientReply, type Answer } from '../wire/client-answer.ts';
import { LOOPBACK } from '../wire/listening.ts';
import { callEtcd, type GrpcResult } from './grpc.ts';
import { ProtobufMessage } from './protobuf.ts';
import {
  encodeRange,
  encodeWrite,
  readRangeResponse,
  readTransactionResponse,
  type KvRequest,
} from './transactions.ts';

const RECONNECT_MS = 50;
/**
 * The gRPC status codes with which etcd rejects a write without performing it: invalid argument and failed
 * precondition. Resource exhausted is not among them, because a member that exceeds its quota while it applies
 * a write performs the write, and still answers "database space exceeded".
 */
const REJECTION_CODES: ReadonlySet<string> = new Set(['3', '9']);
/** The error of a member that is too far behind to propose a write. Its status code depends on the version. */
const TOO_MANY_REQUESTS = 'etcdserver: too many requests';

/** The clients' gRPC connection to one etcd member. */
export class EtcdConnection implements ClientConnection {
  open = false;
  readonly #port: number;
  readonly #events: ClientConnectionEvents;
  #session: ClientHttp2Session | undefined;
  #hasEnded = false;

  constructor({ port }: PeerAddress, events: ClientConnectionEvents) {
    this.#port = port;
    this.#events = events;
  }

  start(): void {
    if (this.#hasEnded) return;
    // Loaded on demand, because every run imports this file, whatever its system.
    const session = process.getBuiltinModule('node:http2').connect(`http://${LOOPBACK}:${this.#port}`);
    this.#session = session;
    let reason = 'the member closed the connection';
    session.on('error', (error: Error) => (reason = error.message));
    session.on('connect', () => {
      this.open = true;
      this.#events.up();
    });
    session.on('close', () => {
      if (this.#hasEnded) return;
      this.open = false;
      this.#events.down(reason);
      setTimeout(() => this.start(), RECONNECT_MS).unref();
    });
  }

  send(requests: readonly ClientRequest[]): { sent: number; reason: string } | undefined {
    const session = this.#session;
    if (!this.open || session === undefined || session.closed || session.destroyed)
      return { sent: 0, reason: 'the connection is closed' };
    for (const request of requests) this.#call(session, request);
    return undefined;
  }

  end(reason: string): void {
    this.#hasEnded = true;
    this.#session?.destroy();
    if (this.open) this.#events.down(reason);
    this.open = false;
  }

  #call(session: ClientHttp2Session, { id: operation, data, read: requested }: ClientRequest): void {
    const command = decodeCommand(data);
    if (isCommandDecodeFailure(command)) throw new RangeError(command.error);
    const isRead = command.op === 'get';
    // etcd serves every linearizable read with ReadIndex.
    const read = !isRead ? 'log' : requested === 'stale' ? 'stale' : 'read-index';
    const { method, body }: KvRequest = isRead
      ? { method: 'Range', body: encodeRange(command.key, read === 'stale') }
      : encodeWrite(operation, command);
    callEtcd(session, `KV/${method}`, body, (result) =>
      this.#events.answers([toClientReply(operation, read, readAnswer(command, result))]),
    );
  }
}

function readAnswer(command: KeyValueCommand, { code, reason, body }: GrpcResult): Answer {
  if (code !== '0') {
    if (command.op === 'get') return { outcome: 'refused', reason };
    const isRejected = REJECTION_CODES.has(code) || reason === TOO_MANY_REQUESTS;
    return { outcome: isRejected ? 'fail' : 'uncertain', reason };
  }
  if (command.op === 'put') return { outcome: 'ok', value: command.value };
  const response = new ProtobufMessage(body);
  if (command.op === 'get') return { outcome: 'ok', value: readRangeResponse(response) };
  const { succeeded, value } = readTransactionResponse(response, command);
  return succeeded ? { outcome: 'ok', value } : { outcome: 'fail', value, reason: CAS_MISMATCH_ERROR };
}
