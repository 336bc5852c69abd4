import { encodeCommand } from '../../consensus/kv/command.ts';
import type { KeyValueCommand } from '../../consensus/kv/command.ts';
import type { LogIndex, Milliseconds, NodeId, OperationId, ReadMode } from '../../consensus/replica.ts';
import type { EventPayload, Nanoseconds } from '../../trace/model/events.ts';
import type { ClientReadMode } from '../host/ports.ts';
import type { ClientCall } from '../node-messages.ts';
import type { ClientRequest } from './ports.ts';

/**
 * The result of an operation. `ok` means that it took effect, `fail` that it definitely did not, and
 * `unknown` that it may have.
 */
export interface OperationCompletion {
  readonly outcome: 'ok' | 'fail' | 'unknown';
  readonly value: string | null;
  readonly index: LogIndex | null;
  readonly node: NodeId | null;
  readonly error: string | null;
  /**
   * The mode in which a read was served. Writes and operations with an unknown outcome use the value `log`.
   */
  readonly read: ClientReadMode;
}

/** A client call, with the details that are fixed when it is invoked. */
interface Invocation extends ClientRequest {
  readonly call: ClientCall;
  /** The node to try first. */
  readonly preferred: NodeId | undefined;
  /** True if the next operations should go to the leader that the reply to this read names. */
  readonly followsLeader: boolean;
  /** True if the operation may be sent only to its preferred node. */
  readonly isBound: boolean;
  readonly invokedMs: Milliseconds;
  readonly done: (operation: ClientOperation, completion: OperationCompletion) => void;
}

/** A client call in progress. */
export interface ClientOperation extends Invocation {
  attempts: number;
  /** The number of attempts that were sent and not rejected. Any of them may take effect. */
  unanswered: number;
  /** The number of times that a reply was overdue. */
  lates: number;
  /** The node that was tried last. */
  asked: NodeId | null;
  /**
   * True while the operation is waiting for a reply from the node in `asked`, and false while it is queued
   * until a leader is found.
   */
  waiting: boolean;
  /** True once the operation has completed. */
  ended: boolean;
  /** The number of redirects followed since the operation last had to wait for a leader to be found. */
  hops: number;
  /** The reason for the most recent rejection. */
  refusal: string;
}

export function createClientOperation(invocation: Invocation): ClientOperation {
  // Copy field by field. With a spread, V8 would store most properties outside the object itself, where
  // access is slower.
  const { id, call, data, done, read, preferred, followsLeader, invokedMs, invokeSeq, invokeId } = invocation;
  return {
    id,
    call,
    data,
    done,
    read,
    preferred,
    followsLeader,
    invokedMs,
    invokeSeq,
    invokeId,
    isBound: invocation.isBound,
    attempts: 0,
    unanswered: 0,
    lates: 0,
    asked: null,
    waiting: false,
    ended: false,
    hops: 0,
    refusal: 'no leader was found',
  };
}

/**
 * Encodes a client call as a state machine command.
 *
 * @throws RangeError if the key or value is missing or too long.
 */
export function encodeClientCall(call: ClientCall): string {
  return encodeCommand(commandOf(call));
}

function commandOf(call: ClientCall): KeyValueCommand {
  switch (call.call) {
    case 'put':
      return { op: 'put', key: call.key, value: call.value };
    case 'get':
      return { op: 'get', key: call.key };
    case 'delete':
      return { op: 'delete', key: call.key };
    case 'cas': {
      const { key, value, expected } = call;
      return expected === undefined ? { op: 'cas', key, value } : { op: 'cas', key, expected, value };
    }
  }
}

/** Returns the fields of a `get` call that request a read mode. */
export function toReadFields(
  read: ClientReadMode | undefined,
): Pick<Extract<ClientCall, { call: 'get' }>, 'stale' | 'read'> {
  if (read === 'stale') return { stale: true };
  return read === undefined ? {} : { read };
}

/** Returns the read mode of a call. Reads that do not specify one use `defaultMode`. */
export function resolveReadMode(call: ClientCall, defaultMode: 'log' | ReadMode): ClientReadMode {
  if (call.call !== 'get') return 'log';
  return call.stale === true ? 'stale' : (call.read ?? defaultMode);
}

export function getOperationClientId(operation: OperationId): string {
  return operation.slice(0, operation.indexOf('/'));
}

/**
 * Builds the `invoke` event of an operation.
 *
 * @param waitedNs How long the call waited for a free client, in an open-loop workload.
 */
export function createInvokeEventPayload(
  operation: OperationId,
  call: ClientCall,
  waitedNs?: Nanoseconds,
): EventPayload {
  const client = getOperationClientId(operation);
  // Fast path for a put in a closed-loop workload, which avoids the cost of object spreads.
  if (call.call === 'put' && waitedNs === undefined)
    return { kind: 'invoke', operation, client, call: 'put', key: call.key, value: call.value };
  const waited = waitedNs === undefined ? undefined : { waitedNs };
  if (call.call !== 'get') {
    const { only: _, ...fields } = call;
    return { kind: 'invoke', operation, client, ...fields, ...waited };
  }
  const { key, stale } = call;
  const how = stale === true ? { stale } : undefined;
  return { kind: 'invoke', operation, client, call: 'get', key, ...how, ...waited };
}

export function createCompleteEventPayload(
  { id, call, attempts }: ClientOperation,
  completion: OperationCompletion,
): EventPayload {
  const { outcome, value, index, node, error, read } = completion;
  // Fast path for a successful put, which avoids the cost of object spreads.
  if (call.call === 'put' && index !== null && read === 'log' && node !== null && error === null)
    return { kind: 'complete', operation: id, outcome, index, node, attempts };
  return {
    kind: 'complete',
    operation: id,
    outcome,
    // Omit the value for a put, because its `invoke` event already records it.
    ...(call.call === 'put' || outcome === 'unknown' ? undefined : { value }),
    ...(index === null ? undefined : { index }),
    ...(read === 'log' ? undefined : { read }),
    ...(call.call === 'get' && outcome === 'ok' ? { isRead: true as const } : undefined),
    ...(node === null ? undefined : { node }),
    attempts,
    ...(error === null ? undefined : { error }),
  };
}
