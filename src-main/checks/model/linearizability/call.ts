/** Builds client calls from the `invoke` and `complete` events of a run. */
import type { Nanoseconds, EventOf } from '../../../trace/model/events.ts';
import type { EventRef } from '../finding.ts';
import { toEventRef } from '../finding.ts';
import type { Operation, Value } from './operation.ts';

export interface ClientCall {
  readonly operation: Operation;
  readonly called: EventRef;
  /** Undefined if the call did not return, or returned with an unknown outcome. */
  readonly returned: EventRef | undefined;
  /**
   * The call's position in the order in which the state machine applied it (see `OperationInApplyOrder`), or
   * undefined if that was not recorded.
   */
  readonly at: number | undefined;
  /** The recorded operation, if it was a read and `operation` is a write of the value that it returned. */
  readonly read?: Operation;
}

const CALLS = { get: 'read', put: 'write', delete: 'delete', cas: 'cas' } as const;

function operationOf(
  event: EventOf<'invoke'>,
  result: Value | undefined,
  completed: Nanoseconds | null,
): Operation {
  const { operation: id, client: process, call, key, value, expected, atNs } = event;
  return {
    id,
    process,
    call: CALLS[call],
    key,
    ...(value === undefined ? {} : { value }),
    ...(expected === undefined ? {} : { expected }),
    result,
    invoked: atNs,
    completed,
  };
}

export function createCompletedCall(invoke: EventOf<'invoke'>, event: EventOf<'complete'>): ClientCall {
  const { outcome, value = null, index, atNs } = event;
  const { call } = invoke;
  const result = call === 'get' ? value : call === 'cas' ? outcome === 'ok' : null;
  const operation = operationOf(invoke, result, atNs);
  // Order a read just after the log entry at whose index it was served.
  const at = index === undefined ? undefined : index + (call === 'get' ? 0.5 : 0);
  return { operation, called: toEventRef(invoke), returned: toEventRef(event), at };
}

/** Creates a call with an unknown outcome. It may have taken effect, may do so later, or may never do so. */
export function createPendingCall(invoke: EventOf<'invoke'>): ClientCall {
  const operation = operationOf(invoke, undefined, null);
  return { operation, called: toEventRef(invoke), returned: undefined, at: undefined };
}

/** Returns the key's value after the operation, or undefined if that depends on the previous value. */
export function getValueAfterOperation({ call, value, result }: Operation): Value | undefined {
  switch (call) {
    case 'read':
      return result;
    case 'write':
      return value ?? null;
    case 'delete':
      return null;
    default:
      return result === true ? (value ?? null) : undefined;
  }
}

/** Returns the value that the operation wrote or may have written, or undefined if it wrote nothing. */
export function getWrittenValue({ call, value, result }: Operation): Value | undefined {
  return call === 'write' || call === 'delete' || (call === 'cas' && result !== false)
    ? (value ?? null)
    : undefined;
}

/** Returns the value that the operation proves the key to have held, or undefined if it proves none. */
export function getObservedValue({ call, expected, result }: Operation): Value | undefined {
  if (call === 'read') return result;
  return call === 'cas' && result === true ? (expected ?? null) : undefined;
}
