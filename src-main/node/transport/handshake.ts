/**
 * The handshake in which both ends of a connection prove that they belong to the same run, before any other
 * data is read. It does no I/O: it takes payloads and returns payloads and verdicts. The steps are:
 *
 * - The connector sends a hello with its identity, the intended peer and a nonce.
 * - The listener sends a challenge with its identity, a nonce, and an HMAC over the hello and the challenge.
 * - The connector sends its proof, an HMAC over both.
 * - The listener sends a welcome, or a rejection with the reason.
 *
 * The HMACs use SHA-256 with the run's secret. Each side uses a different label, which prevents reflection
 * attacks.
 */
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

export type EndpointRole = 'peer' | 'client';

export interface LocalIdentity {
  readonly runId: string;
  readonly secret: Uint8Array;
  /** A node id or a client name. */
  readonly id: string;
  readonly incarnation: number;
}

export interface RemoteIdentity {
  readonly role: EndpointRole;
  readonly id: string;
  readonly incarnation: number;
}

export type HandshakeStep =
  /** The handshake continues. The caller sends the payload in `send` and waits for the next one. */
  | { readonly state: 'going-on'; readonly send: Buffer }
  /**
   * The other end is authenticated. If `send` is present, the caller sends that payload to complete the
   * handshake.
   */
  | { readonly state: 'proved'; readonly other: RemoteIdentity; readonly send?: Buffer }
  /** The handshake failed. The caller sends the payload in `send`, if any, and closes the connection. */
  | { readonly state: 'refused'; readonly reason: string; readonly send?: Buffer };

const version = 1;
const nonceBytes = 16;
const macBytes = 32;
const reasonLengthMax = 200;

interface Hello {
  readonly version: number;
  readonly runId: string;
  readonly role: EndpointRole;
  readonly id: string;
  readonly to: string;
  readonly incarnation: number;
  readonly nonce: string;
}

/** The handshake of the end that opened the connection. */
export class ConnectorHandshake {
  readonly #self: LocalIdentity;
  readonly #to: string;
  readonly #hello: Buffer;
  #other: RemoteIdentity | undefined;

  constructor(self: LocalIdentity, role: EndpointRole, to: string) {
    this.#self = self;
    this.#to = to;
    const { runId, id, incarnation } = self;
    const hello: Hello = {
      version,
      runId,
      role,
      id,
      to,
      incarnation,
      nonce: randomBytes(nonceBytes).toString('hex'),
    };
    this.#hello = Buffer.from(JSON.stringify(hello));
  }

  get hello(): Buffer {
    return this.#hello;
  }

  take(payload: Buffer): HandshakeStep {
    const refusal = readRefusal(payload);
    if (refusal !== undefined) return { state: 'refused', reason: refusal };
    if (this.#other !== undefined) {
      return isWelcome(payload)
        ? { state: 'proved', other: this.#other }
        : { state: 'refused', reason: 'the other end did not complete the handshake' };
    }
    if (payload.equals(this.#hello)) return { state: 'refused', reason: 'the socket is connected to itself' };
    return this.#answerChallenge(payload);
  }

  #answerChallenge(payload: Buffer): HandshakeStep {
    const { secret } = this.#self;
    const signed = payload.subarray(0, payload.length - macBytes);
    const fields = payload.length > macBytes ? readFields(signed) : undefined;
    if (fields === undefined) return { state: 'refused', reason: 'the other end is not a Quorum Lab node' };
    const mac = macOf(secret, 'listener', this.#hello, signed);
    if (!timingSafeEqual(mac, payload.subarray(payload.length - macBytes))) {
      return { state: 'refused', reason: 'the other end does not know the secret of this run' };
    }
    const { id, incarnation } = fields;
    if (id !== this.#to || !isIncarnation(incarnation)) {
      return { state: 'refused', reason: `the other end is ${String(id)}, not ${this.#to}` };
    }
    this.#other = { role: 'peer', id, incarnation };
    return { state: 'going-on', send: macOf(secret, 'connector', this.#hello, payload) };
  }
}

/**
 * The handshake of the end that accepted the connection. The `knows` callback decides whether a given peer or
 * client id may connect.
 */
export class ListenerHandshake {
  readonly #self: LocalIdentity;
  readonly #knows: (role: EndpointRole, id: string) => boolean;
  #hello: Buffer | undefined;
  #challenge: Buffer | undefined;
  #other: RemoteIdentity | undefined;

  constructor(self: LocalIdentity, knows: (role: EndpointRole, id: string) => boolean) {
    this.#self = self;
    this.#knows = knows;
  }

  /** The identity that the other end claims, once it has sent its hello. */
  get claimed(): RemoteIdentity | undefined {
    return this.#other;
  }

  take(payload: Buffer): HandshakeStep {
    if (this.#hello === undefined || this.#challenge === undefined || this.#other === undefined) {
      return this.#takeHello(payload);
    }
    const mac = macOf(this.#self.secret, 'connector', this.#hello, this.#challenge);
    if (payload.length !== macBytes || !timingSafeEqual(mac, payload)) {
      return refuse(`${this.#other.id} does not know the secret of this run`);
    }
    return { state: 'proved', other: this.#other, send: welcome() };
  }

  #takeHello(payload: Buffer): HandshakeStep {
    const fields = readFields(payload);
    if (fields === undefined) return { state: 'refused', reason: 'the other end is not a Quorum Lab client' };
    const { id, incarnation, role, to, runId, nonce } = fields;
    if (fields['version'] !== version)
      return refuse(`protocol version ${String(fields['version'])} is not supported (expected ${version})`);
    if (runId !== this.#self.runId)
      return refuse(`wrong run ${String(runId)} (expected ${this.#self.runId})`);
    if (to !== this.#self.id)
      return refuse(`the connection is meant for ${String(to)}, but this is ${this.#self.id}`);
    if (role === 'peer' && id === this.#self.id) return refuse(`${this.#self.id} is connected to itself`);
    if ((role !== 'peer' && role !== 'client') || typeof id !== 'string' || !this.#knows(role, id)) {
      return refuse(`unknown ${String(role)} ${String(id)}`);
    }
    if (!isIncarnation(incarnation) || typeof nonce !== 'string' || nonce.length !== 2 * nonceBytes) {
      return refuse('the hello has no valid incarnation or nonce');
    }
    const own = {
      id: this.#self.id,
      incarnation: this.#self.incarnation,
      nonce: randomBytes(nonceBytes).toString('hex'),
    };
    const signed = Buffer.from(JSON.stringify(own));
    this.#hello = Buffer.from(payload);
    this.#challenge = Buffer.concat([signed, macOf(this.#self.secret, 'listener', this.#hello, signed)]);
    this.#other = { role, id, incarnation };
    return { state: 'going-on', send: this.#challenge };
  }
}

function refuse(reason: string): HandshakeStep {
  return {
    state: 'refused',
    reason,
    send: Buffer.from(JSON.stringify({ refused: reason.slice(0, reasonLengthMax) })),
  };
}

function welcome(): Buffer {
  return Buffer.from(JSON.stringify({ welcome: true }));
}

function isWelcome(payload: Buffer): boolean {
  return readFields(payload)?.['welcome'] === true;
}

function readRefusal(payload: Buffer): string | undefined {
  const reason = readFields(payload)?.['refused'];
  return typeof reason === 'string' ? reason.slice(0, reasonLengthMax) : undefined;
}

function macOf(
  secret: Uint8Array,
  label: 'listener' | 'connector',
  hello: Buffer,
  challenge: Buffer,
): Buffer {
  const mac = createHmac('sha256', secret);
  mac.update(`quorum-lab ${label} ${hello.length}\n`).update(hello).update(challenge);
  return mac.digest();
}

function isIncarnation(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 && value < 2 ** 32;
}

interface Fields {
  readonly [field: string]: unknown;
}

function readFields(bytes: Uint8Array): Fields | undefined {
  try {
    const value: unknown = JSON.parse(Buffer.from(bytes).toString('utf8'));
    return typeof value === 'object' && value !== null ? (value as Fields) : undefined;
  } catch {
    return undefined;
  }
}
