import { encodeCommand } from '../../consensus/kv/command.ts';
import type { KeyCommand } from '../../consensus/kv/command.ts';
import type { LogIndex, Milliseconds, NodeId, OperationId, ReadMode } from '../../consensus/replica.ts';
import type { EventPayload, Nanoseconds } from '../../trace/model/events.ts';
import type { ReadHow } from '../host/ports.ts';
import type { ClientCall } from '../node-messages.ts';
import type { ClientRequest } from './ports.ts';

/** How an operation ended. ok: it took effect; fail: it certainly did not; unknown: nobody can say. */
export interface Completion {
  readonly outcome: 'ok' | 'fail' | 'unknown';
  readonly value: string | null;
  readonly index: LogIndex | null;
  readonly node: NodeId | null;
  readonly error: string | null;
  /** How a read was served; `log` for everything else and while nobody knows. */
  readonly read: ReadHow;
}

/** A client's call as it began. */
interface Invocation extends ClientRequest {
  readonly call: ClientCall;
  /** Asked first. */
  readonly preferred: NodeId | undefined;
  readonly invokedMs: Milliseconds;
  readonly done: (operation: Operation, completion: Completion) => void;
}

/** A client's call under way. */
export interface Operation extends Invocation {
  /** Nobody else is asked. */
  readonly isBound: boolean;
  attempts: number;
  /** Attempts that were sent and not refused: each of them may be the one that takes effect. */
  unanswered: number;
  /** Times an answer was late. */
  lates: number;
  /** The node asked last. */
  asked: NodeId | null;
  /** The answer of the node asked last decides what comes next; otherwise the operation is parked. */
  waiting: boolean;
  /** Nothing about it matters any more. */
  ended: boolean;
  /** Redirections followed since it was last parked. */
  hops: number;
  /** Why the last node refused it. */
  refusal: string;
}

export function newOperation(invocation: Invocation): Operation {
  // Field by field: a spread would keep most of them outside of the object, where they are slower.
  const { id, call, data, done, read, preferred, invokedMs, invokeSeq, invokeId } = invocation;
  return {
    id,
    call,
    data,
    done,
    read,
    preferred,
    invokedMs,
    invokeSeq,
    invokeId,
    isBound: read === 'stale' || call.only === true,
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

/** @throws RangeError when key or value is missing or too long */
export function encodedCommand(call: ClientCall): string {
  return encodeCommand(commandOf(call));
}

function commandOf(call: ClientCall): KeyCommand {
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

/** How a call is to be answered; reads that do not say it themselves go by `usual`. */
export function readHow(call: ClientCall, usual: 'log' | ReadMode): ReadHow {
  if (call.call !== 'get') return 'log';
  return call.stale === true ? 'stale' : (call.read ?? usual);
}

export function clientOf(operation: OperationId): string {
  return operation.slice(0, operation.indexOf('/'));
}

/** @param waitedNs how long an open-loop workload's call had been due */
export function invokePayload(
  operation: OperationId,
  call: ClientCall,
  waitedNs?: Nanoseconds,
): EventPayload {
  const client = clientOf(operation);
  // A put of a client without a pause is spared the spreads.
  if (call.call === 'put' && waitedNs === undefined)
    return { kind: 'invoke', operation, client, call: 'put', key: call.key, value: call.value };
  const waited = waitedNs === undefined ? undefined : { waitedNs };
  if (call.call !== 'get') {
    const { only: _, ...said } = call;
    return { kind: 'invoke', operation, client, ...said, ...waited };
  }
  const { key, stale } = call;
  const how = stale === true ? { stale } : undefined;
  return { kind: 'invoke', operation, client, call: 'get', key, ...how, ...waited };
}

export function completePayload({ id, call, attempts }: Operation, completion: Completion): EventPayload {
  const { outcome, value, index, node, error, read } = completion;
  // A put that went well is spared the spreads.
  if (call.call === 'put' && index !== null && read === 'log' && node !== null && error === null)
    return { kind: 'complete', operation: id, outcome, index, node, attempts };
  return {
    kind: 'complete',
    operation: id,
    outcome,
    // What a put wrote stands in its invocation.
    ...(call.call === 'put' || outcome === 'unknown' ? undefined : { value }),
    ...(index === null ? undefined : { index }),
    ...(read === 'log' ? undefined : { read }),
    ...(call.call === 'get' && outcome === 'ok' ? { isRead: true as const } : undefined),
    ...(node === null ? undefined : { node }),
    attempts,
    ...(error === null ? undefined : { error }),
  };
}
