import { decodeCommand, isCommandDecodeFailure, type KeyValueCommand } from '../../consensus/kv/command.ts';
import type { NodeId, OperationId } from '../../consensus/replica.ts';
import { getOperationClientId } from '../../node/client/operation.ts';
import type { IncomingClientRequest } from '../../node/host/ports.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { CAS_MISMATCH_ERROR } from '../../trace/model/events.ts';
import { ERROR_CODES } from '../../trace/model/program-errors.ts';
import { toClientReply, type Answer } from '../wire/client-answer.ts';
import type { Wire } from '../wire/external-system.ts';
import { formatValue, isJsonNumber } from './program-values.ts';
import { formatLine, type MessageBody } from './protocol.ts';

interface PendingRequest {
  readonly operation: OperationId;
  readonly member: NodeId;
  readonly client: string;
  readonly request: MessageBody & { readonly type: string };
}

/** The error codes after which an operation has certainly not taken effect. */
const DEFINITE_ERRORS: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);
/** The number of requests that may wait for a reply. The oldest is forgotten, long after its client gave up. */
const PENDING_MAX = 65_536;
const WHOLE_NUMBER = /^(?:0|[1-9]\d{0,8})$/;
/** Texts that are not whole numbers are numbered from here. */
const FIRST_TEXT_NUMBER = 1e9;
const CLIENT_NAME = /^c\d+$/;
/** The name of the console and of scenario steps, whose own names programs would not take for clients. */
const SINGLE_CALL_CLIENT = 'c9999';
const ERROR_TEXT_LENGTH_MAX = 200;

export function isClientName(name: string): boolean {
  return CLIENT_NAME.test(name);
}

/** Translates the lab's client operations into Maelstrom's `lin-kv` or `echo` requests, and their replies back. */
export class ClientGateway {
  readonly #wire: Wire;
  readonly #workload: UserProgram['workload'];
  readonly #pending = new Map<unknown, PendingRequest>();
  readonly #numbers = new Map<string, number>();
  readonly #texts: string[] = [];
  #lastId = 0;

  constructor(wire: Wire, workload: UserProgram['workload']) {
    this.#wire = wire;
    this.#workload = workload;
  }

  request(member: NodeId, { operation, data }: IncomingClientRequest): void {
    const command = decodeCommand(data);
    const request = isCommandDecodeFailure(command) ? undefined : this.#toRequest(command);
    if (request === undefined)
      return this.#answer(member, operation, {
        outcome: 'fail',
        reason: 'the workload has no such operation',
      });
    const name = getOperationClientId(operation);
    const client = isClientName(name) ? name : SINGLE_CALL_CLIENT;
    const id = ++this.#lastId;
    this.#pending.set(id, { operation, member, client, request });
    this.#pending.delete(id - PENDING_MAX);
    this.#wire.write(member, formatLine({ src: client, dest: member, body: { ...request, msg_id: id } }));
  }

  refuse(member: NodeId, { operation }: IncomingClientRequest, reason: string): void {
    this.#answer(member, operation, { outcome: 'refused', reason });
  }

  /** Handles a reply from any member. Returns what is wrong with it, as a predicate whose subject is that member. */
  reply(by: NodeId, client: string, body: MessageBody): string | undefined {
    const { in_reply_to: id, type, code } = body;
    if (!isJsonNumber(id)) return `answered ${client} without a number in "in_reply_to"`;
    const pending = this.#pending.get(id);
    // Maelstrom also ignores a reply that no client is waiting for.
    if (pending?.client !== client) return undefined;
    this.#pending.delete(id);
    const { member, operation, request } = pending;
    let mistake: string | undefined;
    if (type !== 'error' && type !== `${request.type}_ok`)
      mistake = `must answer ${request.type} with the type "${request.type}_ok" or "error"`;
    else if (type === 'echo_ok' && body['echo'] !== request['echo'])
      mistake = 'must answer echo with the same "echo" value';
    const answer: Answer =
      mistake === undefined
        ? this.#toAnswer(request.type, body)
        : { outcome: 'uncertain', reason: 'the reply was invalid' };
    const hasCode = type === 'error' && typeof code === 'number' && Number.isSafeInteger(code) && code >= 0;
    this.#answer(member, operation, { ...answer, origin: { by, ...(hasCode && { code }) } });
    return mistake;
  }

  #toRequest(command: KeyValueCommand): PendingRequest['request'] | undefined {
    if (this.#workload === 'echo')
      return command.op === 'put' ? { type: 'echo', echo: command.value } : undefined;
    const key = this.#toNumber(command.key);
    if (command.op === 'get') return { type: 'read', key };
    if (command.op === 'put') return { type: 'write', key, value: this.#toNumber(command.value) };
    if (command.op === 'delete' || command.expected === undefined) return undefined;
    return { type: 'cas', key, from: this.#toNumber(command.expected), to: this.#toNumber(command.value) };
  }

  #toAnswer(asked: string, { type, value, code, text }: MessageBody): Answer {
    if (type !== 'error') return { outcome: 'ok', value: asked === 'read' ? this.#toText(value) : null };
    if (this.#workload === 'any-reply' && isJsonNumber(code)) return { outcome: 'ok', value: null };
    if (asked === 'read' && code === ERROR_CODES.keyDoesNotExist) return { outcome: 'ok', value: null };
    if (asked === 'cas' && (code === ERROR_CODES.keyDoesNotExist || code === ERROR_CODES.preconditionFailed))
      return { outcome: 'fail', reason: CAS_MISMATCH_ERROR };
    const reason = `error ${isJsonNumber(code) ? formatValue(code) : 'without a code'}${typeof text === 'string' ? `: ${text.slice(0, ERROR_TEXT_LENGTH_MAX)}` : ''}`;
    return { outcome: asked === 'read' || DEFINITE_ERRORS.has(code) ? 'refused' : 'uncertain', reason };
  }

  #answer(member: NodeId, operation: OperationId, answer: Answer): void {
    this.#wire.answer(member, toClientReply(operation, 'log', answer));
  }

  #toNumber(text: string): number {
    if (WHOLE_NUMBER.test(text)) return Number(text);
    const number = this.#numbers.get(text) ?? FIRST_TEXT_NUMBER + this.#texts.push(text) - 1;
    this.#numbers.set(text, number);
    return number;
  }

  /** A value that no client has sent stays different from every value that was written. */
  #toText(value: unknown): string | null {
    if (value === undefined || value === null) return null;
    const written = typeof value === 'number' ? this.#texts[value - FIRST_TEXT_NUMBER] : undefined;
    if (written !== undefined) return written;
    const text = typeof value === 'object' && !isJsonNumber(value) ? '(an object)' : formatValue(value);
    const sent = this.#numbers.get(text);
    return sent === undefined ? text : `${text} (instead of ${sent}, which the lab sent for it)`;
  }
}
