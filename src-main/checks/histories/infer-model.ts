/**
 * Infers which data type (register, queue, set and so on) a history tests, from the calls that its clients
 * made and the results they received.
 */
import { EdnNumeral } from '../../formats/history/edn.ts';
import { findModel } from '../model/linearizability/models/index.ts';
import { getCanonicalCallName, UnsupportedCallError, type HistoryCall } from './history-call.ts';
import { isTransactional, parseTransactionStepType, getTransactionSteps } from './transactions.ts';
import { toModelValueList } from './values.ts';

/**
 * The candidate models, which differ in the calls that they support. If several support all calls of a
 * history, the first one is chosen.
 */
const KINDS = ['cas-register', 'kv', 'append-kv', 'mutex', 'queue', 'set'] as const;

/**
 * Returns the name of the model that supports all the calls.
 *
 * @param calls The calls, with keys already separated from values.
 * @throws UnsupportedCallError for the first call that no model supports, either alone or together with the
 *   earlier calls.
 */
export function inferModel(calls: readonly HistoryCall[]): string {
  if (isTransactional(calls)) return inferTransactionalModel(calls);
  let kinds: readonly string[] = KINDS;
  for (const call of firstOfEachName(calls)) {
    const supporting = kinds.filter((kind) => findModel(kind)?.calls.includes(getCanonicalCallName(call)));
    if (supporting.length === 0)
      throw new UnsupportedCallError(call, `calls ${call.f}, which ${describeUnsupported(call)}`);
    kinds = supporting;
  }
  const [kind = 'cas-register'] = kinds;
  if (kind === 'set') return inferSetOrCounter(calls);
  return kind === 'cas-register' && calls.some(({ key }) => key !== undefined) ? 'kv' : kind;
}

/** Returns the model for a history of transactions: `rw-register` or `list-append`. */
export function inferTransactionalModel(calls: readonly HistoryCall[]): string {
  let model: string | undefined;
  for (const call of calls) {
    for (const [f = null, , value = null] of getTransactionSteps(call)) {
      const does = parseTransactionStepType(f);
      // A read that returns nil could be from a register or a list.
      if (does === undefined || (does === 'read' && value === null)) continue;
      const isOfList = does === 'append' || (does === 'read' && Array.isArray(value));
      const kind = isOfList ? 'list-append' : 'rw-register';
      if (model !== undefined && model !== kind)
        throw new UnsupportedCallError(
          call,
          'mixes registers and lists in one history, which no model supports',
        );
      model = kind;
    }
  }
  return model ?? 'rw-register';
}

function firstOfEachName(calls: readonly HistoryCall[]): Iterable<HistoryCall> {
  const first = new Map<string, HistoryCall>();
  for (const call of calls)
    if (!first.has(getCanonicalCallName(call))) first.set(getCanonicalCallName(call), call);
  return first.values();
}

function describeUnsupported(call: HistoryCall): string {
  return KINDS.some((kind) => findModel(kind)?.calls.includes(getCanonicalCallName(call)))
    ? 'no model supports together with the earlier calls'
    : 'no model supports';
}

/** Chooses between `set` and `counter`. Both use `add`, so only their reads distinguish them. */
function inferSetOrCounter(calls: readonly HistoryCall[]): string {
  const reads = calls.filter(
    (call) => getCanonicalCallName(call) === 'read' && call.outcome === 'ok' && call.gave !== null,
  );
  const number = reads.find(
    ({ gave }) => typeof gave === 'number' || (gave instanceof EdnNumeral && /^-?\d+$/.test(gave.text)),
  );
  if (number === undefined) return 'set';
  if (reads.some(({ gave }) => toModelValueList(gave) !== undefined))
    throw new UnsupportedCallError(
      number,
      'reads a number while other operations read a set, and no model supports both',
    );
  return 'counter';
}
