/** Register models, in which a read returns the last value written. */
import type { ValueTransition, ConsistencyModel } from '../model.ts';
import type { Operation, Value } from '../operation.ts';
import { formatValue } from '../value-text.ts';

function step(state: Value, { call, value, expected, result }: Operation): Value | undefined {
  switch (call) {
    case 'read':
      return result === undefined || result === state ? state : undefined;
    case 'write':
      return value ?? null;
    case 'delete':
      return null;
    case 'cas':
      return compareAndSet(state, expected ?? null, value ?? null, result);
    default:
      return undefined;
  }
}

function exchange({
  call,
  value = null,
  expected = null,
  result,
  completed,
}: Operation): ValueTransition | undefined {
  switch (call) {
    case 'read':
      return result === undefined ? {} : { finds: result };
    case 'write':
      return { leaves: value };
    case 'delete':
      return { leaves: null };
    default:
      if (result === false) return { findsNot: expected };
      // A compare-and-set that returned with an unknown result must have been executed, unlike one that never
      // returned. A `ValueTransition` cannot express that, so return undefined to fall back to the general
      // search.
      return result === true || completed === null ? { finds: expected, leaves: value } : undefined;
  }
}

/** Applies a compare-and-set. If its result is unknown, it succeeds exactly when the comparison matches. */
function compareAndSet(
  state: Value,
  expected: Value,
  value: Value,
  result: Value | undefined,
): Value | undefined {
  const isEqual = state === expected;
  if (result !== undefined && result !== isEqual) return undefined;
  return isEqual ? value : state;
}

/**
 * A read or a successful cas depends on the writers of the value that it saw. A failed cas depends on the
 * writers of any other value.
 */
function needs({ call, expected, result, completed }: Operation, other: Operation): boolean {
  if (
    other.invoked > (completed ?? Infinity) ||
    other.call === 'read' ||
    (other.call === 'cas' && other.result === false)
  )
    return false;
  const put = other.call === 'delete' ? null : (other.value ?? null);
  if (call === 'read') return result !== undefined && put === result;
  if (call !== 'cas') return false;
  return result === false ? put !== (expected ?? null) : put === (expected ?? null);
}

function replaces({ call, result }: Operation): boolean {
  return call === 'write' || call === 'delete' || (call === 'cas' && result === true);
}

function effectOf(operation: Operation): Operation | undefined {
  const { call, result } = operation;
  if (call === 'read' || result === false) return undefined;
  return call === 'cas'
    ? { ...operation, call: 'write', result: result === true ? null : result }
    : operation;
}

function createRegisterModel(
  name: string,
  calls: readonly string[],
  isKeyed: boolean,
  initial: Value = null,
): ConsistencyModel<Value> {
  return {
    name,
    initial,
    startingWith: (value) => createRegisterModel(name, calls, isKeyed, value) as ConsistencyModel,
    calls,
    step,
    identify: (state) => state,
    exchange,
    describe: (state) => (state === null ? 'nothing' : formatValue(state)),
    isKeyed,
    reads: ({ call }) => call === 'read',
    needs,
    replaces,
    effectOf,
  };
}

/** A read/write register that starts as nil. */
export const registerModel = createRegisterModel('register', ['read', 'write'], false);
/** A register with compare-and-set, which fails and changes nothing if the comparison does not match. */
export const casRegisterModel = createRegisterModel('cas-register', ['read', 'write', 'cas'], false);
/** A store with one register per key. */
export const keyValueModel = createRegisterModel('kv', ['read', 'write', 'cas', 'delete'], true);
