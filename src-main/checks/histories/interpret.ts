/**
 * Converts the calls of a client history into operations on a model (the sequential data type that the
 * history is checked against).
 */
import { formatCliCommand } from '../../runtime/command-text.ts';
import { toCanonicalEdn } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { isPair, hasKeyInValue, extractKey } from '../../formats/history/history-line.ts';
import { KeyNames } from '../../formats/history/key-names.ts';
import type { ConsistencyModel } from '../model/linearizability/model.ts';
import { findModel } from '../model/linearizability/models/index.ts';
import type { Operation, Value } from '../model/linearizability/operation.ts';
import { formatValue } from '../model/linearizability/value-text.ts';
import { inferModel, inferTransactionalModel } from './infer-model.ts';
import {
  getCanonicalCallName,
  MalformedCallError,
  UnsupportedCallError,
  type HistoryCall,
} from './history-call.ts';
import { isTransactional, parseTransaction } from './transactions.ts';
import { toModelValueList, toModelValue } from './values.ts';

export interface ModelWithOperations {
  readonly model: ConsistencyModel;
  /** True if the model was inferred rather than specified by the user. */
  readonly isFitted: boolean;
  readonly operations: readonly Operation[];
}

export interface ModelOptions {
  /** The name of the model. If absent, the model is inferred. */
  readonly model?: string;
  /** The initial value of every object. */
  readonly initial?: Value;
}

/**
 * The single-register models. If the user names one of them for a history of transactions, a transactional
 * model is used instead.
 */
const REGISTERS: ReadonlySet<string> = new Set(['register', 'cas-register', 'kv']);

/** Thrown when the model does not accept the given initial value. The message is shown to the user. */
export class InitialValueError extends Error {}

/**
 * Selects the model and converts the calls into its operations.
 *
 * @throws UnsupportedCallError for a call that the model does not support, and InitialValueError if `initial`
 *   is invalid for the model.
 */
export function convertCallsToModelOperations(
  written: readonly HistoryCall[],
  { model: asked, initial }: ModelOptions,
): ModelWithOperations {
  const lost = written.find(({ isKept }) => !isKept);
  if (lost !== undefined)
    throw new UnsupportedCallError(
      lost,
      `has values that are too long to store in a trace; run "${formatCliCommand('check-history')}" on the original file`,
    );
  const keys = new KeyNames();
  const calls = withKeys(written, asked !== undefined && findModel(asked)?.isKeyed === true, keys);
  const hasTransactions = isTransactional(calls) && (asked === undefined || REGISTERS.has(asked));
  const name = hasTransactions ? inferTransactionalModel(calls) : (asked ?? inferModel(calls));
  if (name === 'counter' && initial !== undefined && !Number.isSafeInteger(initial))
    throw new InitialValueError(
      `The initial value of a counter must be an integer, not ${formatValue(initial)}.`,
    );
  const model = findModel(name, initial);
  if (model === undefined)
    throw new InitialValueError(`The ${name} model has a fixed initial state. Remove --initial.`);
  const operations = calls.flatMap((call) => operationOf(call, model, keys) ?? []);
  if (name === 'counter') requireExactSums(calls, Number(initial ?? 0));
  return { model, isFitted: name !== asked, operations };
}

/** A counter adds JavaScript numbers, so a sum beyond 2^53 would be rounded and could give a wrong verdict. */
function requireExactSums(calls: readonly HistoryCall[], initial: number): void {
  const bounds = new Map<string | undefined, number>();
  for (const call of calls) {
    if (call.f !== 'add' || call.outcome === 'fail') continue;
    const size = typeof call.asked === 'number' ? Math.abs(call.asked) : NaN;
    const bound = (bounds.get(call.key) ?? Math.abs(initial)) + size;
    if (!Number.isInteger(size) || !Number.isSafeInteger(bound))
      throw new UnsupportedCallError(
        call,
        `adds ${toCanonicalEdn(call.asked)}, but a counter accepts only integers whose sizes add up to less than 2^53`,
      );
    bounds.set(call.key, bound);
  }
}

/**
 * Splits `[key value]` pairs into keys and values, as in Jepsen's `independent` tests. Unless the model is a
 * key-value store, this is done only if every call has such a pair, because a single register may also hold
 * pairs. The argument of a delete is always a key, with or without a value.
 */
function withKeys(
  calls: readonly HistoryCall[],
  isKeyed: boolean,
  { nameOf }: KeyNames,
): readonly HistoryCall[] {
  const isDelete = (call: HistoryCall): boolean => getCanonicalCallName(call) === 'delete';
  const hasKeys =
    isKeyed ||
    calls.every(
      (call) => isDelete(call) || hasKeyInValue({ f: getCanonicalCallName(call), value: call.asked }),
    );
  if (!hasKeys) return calls;
  return calls.map((call) => {
    const { key, asked, gave } = call;
    const before = extractKey({ key, value: asked }, nameOf);
    const after = extractKey({ key, value: gave }, nameOf);
    const named = after.key ?? before.key;
    if (named !== undefined) return { ...call, key: named, asked: before.value, gave: after.value };
    return isDelete(call) && asked !== null ? { ...call, key: nameOf(asked) } : call;
  });
}

/**
 * Converts a call to an operation. Returns undefined if the call certainly had no effect, or is a read with
 * an unknown result.
 */
function operationOf(call: HistoryCall, model: ConsistencyModel, keys: KeyNames): Operation | undefined {
  const { id, process, key, outcome, isUnequal, invoked, completed } = call;
  const hasTransactions = model.calls.includes('txn');
  const name = hasTransactions ? 'txn' : getCanonicalCallName(call);
  if (!model.calls.includes(name))
    throw new UnsupportedCallError(
      call,
      `calls ${call.f}, which the ${model.name} model does not support; it supports ${model.calls.join(', ')}`,
    );
  if (outcome === 'fail' && !(name === 'cas' && isUnequal)) return undefined;
  const isKnown = outcome !== 'unknown';
  const operation: Operation = {
    id,
    process,
    call: name,
    ...(key === undefined || hasTransactions ? {} : { key }),
    ...(hasTransactions
      ? { steps: parseTransaction(call, model.name === 'list-append', keys) }
      : argumentsOf(call, model)),
    result: isKnown ? null : undefined,
    invoked,
    completed: isKnown ? completed : null,
  };
  if (operation.steps?.length === 0 || (!isKnown && model.reads(operation))) return undefined;
  return isKnown ? { ...operation, ...resultOf(call, model) } : operation;
}

function argumentsOf(
  call: HistoryCall,
  model: ConsistencyModel,
): Partial<Pick<Operation, 'value' | 'expected'>> {
  switch (getCanonicalCallName(call)) {
    case 'cas': {
      const [expected, value] = pairOf(call);
      return { expected, value };
    }
    case 'add':
    case 'write':
    case 'append':
    case 'enqueue':
      return { value: toValueOf(model, call.asked) };
    default:
      return {};
  }
}

/** The strings of `append-kv` are concatenated, so they must not be quoted. */
function toValueOf(model: ConsistencyModel, value: Edn): Value {
  return model.name === 'append-kv' && typeof value === 'string' ? value : toModelValue(value);
}

function pairOf(call: HistoryCall): readonly [Value, Value] {
  const { asked } = call;
  if (!isPair(asked)) throw new MalformedCallError(call, 'a cas needs an [old new] pair as its value');
  return [toModelValue(asked[0]), toModelValue(asked[1])];
}

function resultOf(
  call: HistoryCall,
  model: ConsistencyModel,
): Partial<Pick<Operation, 'result' | 'elements'>> {
  const name = getCanonicalCallName(call);
  if (name === 'cas') return { result: call.outcome === 'ok' };
  if (name !== 'read' && name !== 'dequeue') return {};
  return model.name === 'set' ? { elements: requireSet(call) } : { result: requireResult(call, model) };
}

function requireSet(call: HistoryCall): readonly Value[] {
  const elements = toModelValueList(call.gave);
  if (elements === undefined) throw new UnsupportedCallError(call, 'reads a value that is not a set');
  return elements;
}

function requireResult(call: HistoryCall, model: ConsistencyModel): Value {
  const result = toValueOf(model, call.gave);
  // Treat a read of nil as 0, because a counter may not exist until the first add.
  if (model.name === 'counter' && result === null) return 0;
  if (model.name === 'append-kv' && result !== null && typeof call.gave !== 'string')
    throw new UnsupportedCallError(
      call,
      'reads a value that is not a string, but reads in this model return strings',
    );
  return result;
}
