/** Parses transactions in Elle's format, which is a list of steps: `[[:r 9 nil] [:append 8 1]]`. */
import type { Edn } from '../../trace/exchange/edn.ts';
import { isTransaction, plain } from '../../trace/exchange/history-line.ts';
import type { Step } from '../model/linearizability/operation.ts';
import { Unfit, type HistoryCall } from './history-call.ts';
import { elementsOf, valueOf } from './values.ts';

const STEPS: Readonly<Record<string, Step['call']>> = {
  r: 'read',
  read: 'read',
  w: 'write',
  write: 'write',
  append: 'append',
};

export function stepCallOf(f: Edn): Step['call'] | undefined {
  const name = plain(f);
  return Object.hasOwn(STEPS, name) ? STEPS[name] : undefined;
}

/**
 * True if the history contains transactions. They are recognised by their values, or by the name `txn` if
 * they have no steps.
 */
export function isTransactional(calls: readonly HistoryCall[]): boolean {
  return calls.some(({ asked, f }) => isTransaction(asked) || f === 'txn');
}

/** Returns the steps of a transaction, including the values read if the call succeeded. */
export function stepsIn({ asked, gave, outcome }: HistoryCall): readonly (readonly Edn[])[] {
  if (outcome === 'ok' && isTransaction(gave)) return gave;
  return isTransaction(asked) ? asked : [];
}

/**
 * Converts a call to the steps of a transaction.
 *
 * @throws Unfit if the call is not a transaction or contains an unsupported step.
 */
export function transactionOf(call: HistoryCall, isOfLists: boolean): readonly Step[] {
  const { asked, key: of, f } = call;
  if (!isTransaction(asked) && !(Array.isArray(asked) && asked.length === 0) && asked !== null)
    throw new Unfit(call, `calls ${f} without steps, but the other operations are transactions`);
  return stepsIn(call).map((step): Step => {
    const [what = null, object = null, value = null] = step;
    const does = stepCallOf(what);
    if (does === undefined || step.length > 3)
      throw new Unfit(call, `has a ${plain(what)} step, which no model supports`);
    const key = of === undefined ? plain(object) : `${of}/${plain(object)}`;
    if (does !== 'read' || !isOfLists) return { call: does, key, value: valueOf(value) };
    const list = elementsOf(value);
    if (list === undefined)
      throw new Unfit(call, 'reads a value that is not a list, but other operations append to lists');
    return { call: does, key, list };
  });
}
