import type {
  MethodResult,
  MethodName,
  MethodParams,
  StreamName,
  StreamParams,
  StreamSnapshot,
  BrowserFile,
} from '../../src-main/api/index.ts';
import { parseBackendResponse } from './parse-response.ts';
import type { ConnectionState, BackendConnection } from './connection.ts';
import { PASTED_TEXT, UPLOAD_BYTES_MAX } from '../../src-main/api/index.ts';

/** The subset of the WebSocket API that `SocketBridge` uses. */
export interface WebSocketLike {
  send(text: string): void;
  close(): void;
  onopen: (() => void) | null;
  onclose: (() => void) | null;
  onmessage: ((message: { data: unknown }) => void) | null;
}

interface SocketEnvironment {
  openSocket(): WebSocketLike;
  upload(files: readonly BrowserFile[], headers: Record<string, string>): Promise<unknown>;
  /**
   * Runs `task` once the UI has processed an update of the cluster state. While the page is hidden, the task
   * is delayed.
   */
  afterSnapshot(task: () => void): void;
  later(task: () => void, ms: number): void;
}

type LabMessage =
  | { t: 'answer'; id: number; value: unknown }
  | { t: 'error'; id: number; message: string }
  | { t: 'snapshot'; id: number; value: unknown }
  | { t: 'end'; id: number; reason: string }
  | { t: 'link'; link: string };

interface PendingCall {
  resolve(value: unknown): void;
  reject(error: Error): void;
}

interface Subscription {
  stream: StreamName;
  params: object;
  onSnapshot(value: unknown): void;
  onEnd?: (reason: string) => void;
}

const RECONNECT_MS = [250, 500, 1_000, 2_000];
const OPEN_WAIT_MS = 5_000;
const LOST = 'Cannot reach the lab. Check that the server is still running. Trying to reconnect…';

/**
 * Implements the backend API over a single WebSocket. After a disconnect, it reconnects and renews its
 * subscriptions. Calls that were in flight are rejected, because their outcome is unknown. Each state
 * snapshot is acknowledged after the UI has processed it, and a hidden page delays its acknowledgements to
 * slow the stream down.
 */
export class SocketBridge implements BackendConnection {
  readonly host = 'browser';
  connection: ConnectionState = 'connecting';
  readonly #environment: SocketEnvironment;
  readonly #calls = new Map<number, PendingCall>();
  readonly #subscriptions = new Map<number, Subscription>();
  readonly #connectionListeners = new Set<(state: ConnectionState) => void>();
  readonly #linkListeners = new Set<(link: string) => void>();
  #waiting: { send(): void; fail(): void }[] = [];
  #socket: WebSocketLike | null = null;
  #attempt = 0;
  #nextId = 1;

  constructor(environment: SocketEnvironment) {
    this.#environment = environment;
    this.#connect();
  }

  call<M extends MethodName>(method: M, params: MethodParams<M>): Promise<MethodResult<M>> {
    return new Promise((resolve, reject) => {
      const id = this.#nextId++;
      const send = (): void => {
        this.#calls.set(id, { resolve: (value) => resolve(value as MethodResult<M>), reject });
        this.#send({ t: 'call', id, method, params });
      };
      if (this.connection === 'connected') send();
      else this.#whenConnected(send, () => reject(new Error(LOST)));
    });
  }

  subscribe<S extends StreamName>(
    stream: S,
    params: StreamParams<S>,
    onSnapshot: (snapshot: StreamSnapshot<S>) => void,
    onEnd?: (reason: string) => void,
  ): () => void {
    const id = this.#nextId++;
    this.#subscriptions.set(id, {
      stream,
      params,
      onSnapshot: (value) => onSnapshot(value as StreamSnapshot<S>),
      ...(onEnd && { onEnd }),
    });
    if (this.connection === 'connected') this.#send({ t: 'subscribe', id, stream, params });
    return () => {
      if (!this.#subscriptions.delete(id)) return;
      if (this.connection === 'connected') this.#send({ t: 'unsubscribe', id });
    };
  }

  openFile(...files: BrowserFile[]): Promise<{ runId: string }> {
    return this.#upload(files, {});
  }

  openLogs(logs: string | readonly BrowserFile[], addTo?: string): Promise<{ runId: string }> {
    const files = typeof logs === 'string' ? [new File([logs], PASTED_TEXT)] : logs;
    return this.#upload(files, { 'x-logs': 'true', ...(addTo !== undefined && { 'x-add-to': addTo }) });
  }

  async #upload(files: readonly BrowserFile[], headers: Record<string, string>): Promise<{ runId: string }> {
    // The lab checks this too, but only after the page has read the files.
    if (files.reduce((sum, { size }) => sum + size, 0) > UPLOAD_BYTES_MAX)
      throw new Error(
        `Cannot upload more than ${UPLOAD_BYTES_MAX / 2 ** 20} MiB. Use the desktop app or the command line.`,
      );
    const answer = await this.#environment.upload(files, headers);
    if (typeof answer === 'object' && answer !== null) {
      if ('runId' in answer && typeof answer.runId === 'string') return { runId: answer.runId };
      if ('error' in answer && typeof answer.error === 'string') throw new Error(answer.error);
    }
    throw new Error('The lab sent an unexpected response to the file upload.');
  }

  onOpenLink(listener: (link: string) => void): () => void {
    this.#linkListeners.add(listener);
    return () => this.#linkListeners.delete(listener);
  }

  onConnection(listener: (state: ConnectionState) => void): () => void {
    this.#connectionListeners.add(listener);
    return () => this.#connectionListeners.delete(listener);
  }

  #connect(): void {
    const socket = this.#environment.openSocket();
    this.#socket = socket;
    socket.onopen = () => this.#opened();
    socket.onmessage = (message) => this.#received(message.data);
    socket.onclose = () => this.#closed();
  }

  #opened(): void {
    this.#attempt = 0;
    this.#setConnection('connected');
    for (const [id, { stream, params }] of this.#subscriptions) {
      this.#send({ t: 'subscribe', id, stream, params });
    }
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { send } of waiting) send();
  }

  #closed(): void {
    this.#socket = null;
    this.#setConnection('lost');
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    for (const { reject } of calls) {
      reject(new Error('The connection to the lab was lost. The action may or may not have taken effect.'));
    }
    const delay = RECONNECT_MS[Math.min(this.#attempt, RECONNECT_MS.length - 1)] ?? 2_000;
    this.#attempt++;
    this.#environment.later(() => this.#connect(), delay);
  }

  #whenConnected(send: () => void, fail: () => void): void {
    const entry = { send, fail };
    this.#waiting.push(entry);
    this.#environment.later(() => {
      const at = this.#waiting.indexOf(entry);
      if (at < 0) return;
      this.#waiting.splice(at, 1);
      fail();
    }, OPEN_WAIT_MS);
  }

  #received(data: unknown): void {
    const message = decode(data);
    if (!message) return;
    if (message.t === 'link') {
      for (const listener of this.#linkListeners) listener(message.link);
    } else if (message.t === 'snapshot') {
      const subscription = this.#subscriptions.get(message.id);
      if (!subscription) return;
      subscription.onSnapshot(message.value);
      this.#environment.afterSnapshot(() => {
        if (this.#subscriptions.has(message.id)) this.#send({ t: 'ack', id: message.id });
      });
    } else if (message.t === 'end') {
      const subscription = this.#subscriptions.get(message.id);
      this.#subscriptions.delete(message.id);
      subscription?.onEnd?.(message.reason);
    } else {
      const call = this.#calls.get(message.id);
      this.#calls.delete(message.id);
      if (message.t === 'answer') call?.resolve(message.value);
      else call?.reject(new Error(message.message));
    }
  }

  #send(message: object): void {
    this.#socket?.send(JSON.stringify(message));
  }

  #setConnection(state: ConnectionState): void {
    if (this.connection === state) return;
    this.connection = state;
    for (const listener of this.#connectionListeners) listener(state);
  }
}

/** Parses a WebSocket message from the backend. Returns undefined if it does not have the expected shape. */
function decode(data: unknown): LabMessage | undefined {
  if (typeof data !== 'string') return undefined;
  const value = parseBackendResponse(data);
  if (typeof value !== 'object' || value === null || !('t' in value)) return undefined;
  return value as LabMessage;
}
