/** Infers the model of a history from the calls that its clients made and the results they received. */
import { modelOf } from '../model/linearizability/models/index.ts';
import { callOf, Unfit, type HistoryCall } from './history-call.ts';
import { isTransactional, stepCallOf, stepsIn } from './transactions.ts';
import { elementsOf } from './values.ts';

/**
 * The models that can be distinguished by their calls. If several support all calls, the first one is chosen.
 */
const KINDS = ['cas-register', 'kv', 'append-kv', 'mutex', 'queue', 'set'] as const;

/**
 * Returns the name of the model that supports all the calls.
 *
 * @param calls The calls, with keys already separated from values.
 * @throws Unfit for the first call that no model supports, either alone or together with the earlier calls.
 */
export function fittingModel(calls: readonly HistoryCall[]): string {
  if (isTransactional(calls)) return transactionalModel(calls);
  let kinds: readonly string[] = KINDS;
  for (const call of firstOfEachName(calls)) {
    const knowing = kinds.filter((kind) => modelOf(kind)?.calls.includes(callOf(call)));
    if (knowing.length === 0) throw new Unfit(call, `calls ${call.f}, which ${nobodyKnows(call)}`);
    kinds = knowing;
  }
  const [kind = 'cas-register'] = kinds;
  if (kind === 'set') return growingModel(calls);
  return kind === 'cas-register' && calls.some(({ key }) => key !== undefined) ? 'kv' : kind;
}

/** Returns the model for a history of transactions: `rw-register` or `list-append`. */
export function transactionalModel(calls: readonly HistoryCall[]): string {
  let model: string | undefined;
  for (const call of calls) {
    for (const [f = null, , value = null] of stepsIn(call)) {
      const does = stepCallOf(f);
      // A read that returns nil could be from a register or a list.
      if (does === undefined || (does === 'read' && value === null)) continue;
      const isOfList = does === 'append' || (does === 'read' && Array.isArray(value));
      const kind = isOfList ? 'list-append' : 'rw-register';
      if (model !== undefined && model !== kind)
        throw new Unfit(call, 'mixes registers and lists in one history, which no model supports');
      model = kind;
    }
  }
  return model ?? 'rw-register';
}

function firstOfEachName(calls: readonly HistoryCall[]): Iterable<HistoryCall> {
  const first = new Map<string, HistoryCall>();
  for (const call of calls) if (!first.has(callOf(call))) first.set(callOf(call), call);
  return first.values();
}

function nobodyKnows(call: HistoryCall): string {
  return KINDS.some((kind) => modelOf(kind)?.calls.includes(callOf(call)))
    ? 'no model supports together with the earlier calls'
    : 'no model supports';
}

/** Chooses between `set` and `counter`. Both use `add`, so only their reads distinguish them. */
function growingModel(calls: readonly HistoryCall[]): string {
  const reads = calls.filter(
    (call) => callOf(call) === 'read' && call.outcome === 'ok' && call.gave !== null,
  );
  const number = reads.find(({ gave }) => typeof gave === 'number');
  if (number === undefined) return 'set';
  if (reads.some(({ gave }) => elementsOf(gave) !== undefined))
    throw new Unfit(number, 'reads a number while other operations read a set, and no model supports both');
  return 'counter';
}
