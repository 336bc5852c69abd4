/** Parses transactions in Elle's format, which is a list of steps: `[[:r 9 nil] [:append 8 1]]`. */
import type { Edn } from '../../formats/history/edn.ts';
import { isTransaction, ednToPlainText } from '../../formats/history/history-line.ts';
import type { KeyNames } from '../../formats/history/key-names.ts';
import type { TransactionStep } from '../model/linearizability/operation.ts';
import { UnsupportedCallError, type HistoryCall } from './history-call.ts';
import { toModelValueList, toModelValue } from './values.ts';

const STEPS: Readonly<Record<string, TransactionStep['call']>> = {
  r: 'read',
  read: 'read',
  w: 'write',
  write: 'write',
  append: 'append',
};

export function parseTransactionStepType(f: Edn): TransactionStep['call'] | undefined {
  const name = ednToPlainText(f);
  return Object.hasOwn(STEPS, name) ? STEPS[name] : undefined;
}

/**
 * True if the history contains transactions. A transaction is recognised by its list of steps or, if that
 * list is empty, by the call name `txn`.
 */
export function isTransactional(calls: readonly HistoryCall[]): boolean {
  return calls.some(({ asked, f }) => isTransaction(asked) || f === 'txn');
}

/** Returns the steps of a transaction, including the values read if the call succeeded. */
export function getTransactionSteps({ asked, gave, outcome }: HistoryCall): readonly (readonly Edn[])[] {
  if (outcome === 'ok' && isTransaction(gave)) return gave;
  return isTransaction(asked) ? asked : [];
}

/**
 * Converts a call to the steps of a transaction.
 *
 * @throws UnsupportedCallError if the call is not a transaction or contains an unsupported step.
 */
export function parseTransaction(
  call: HistoryCall,
  usesLists: boolean,
  keys: KeyNames,
): readonly TransactionStep[] {
  const { asked, key: of, f } = call;
  if (!isTransaction(asked) && !(Array.isArray(asked) && asked.length === 0) && asked !== null)
    throw new UnsupportedCallError(
      call,
      `calls ${f} without steps, but the other operations are transactions`,
    );
  return getTransactionSteps(call).map((step): TransactionStep => {
    const [what = null, object = null, value = null] = step;
    const does = parseTransactionStepType(what);
    if (does === undefined || step.length > 3)
      throw new UnsupportedCallError(call, `has the step ${ednToPlainText(what)}, which no model supports`);
    const key = of === undefined ? keys.nameOf(object) : `${of}/${keys.nameOf(object)}`;
    if (does !== 'read' || !usesLists) return { call: does, key, value: toModelValue(value) };
    const list = toModelValueList(value);
    if (list === undefined)
      throw new UnsupportedCallError(
        call,
        'reads a value that is not a list, but other operations append to lists',
      );
    return { call: does, key, list };
  });
}
