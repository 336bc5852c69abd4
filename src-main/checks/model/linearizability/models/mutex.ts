import type { HistorySubsetModelOverrides, ConsistencyModel } from '../model.ts';
import type { Operation } from '../operation.ts';

/**
 * A mutual-exclusion lock. A failed acquire or release has no effect and reveals nothing. `hold` and `free`
 * are internal calls that represent the unconditional effect of a successful acquire or release; they never
 * appear in a history.
 */
export const mutexModel: ConsistencyModel<boolean> = {
  name: 'mutex',
  initial: false,
  calls: ['acquire', 'release'],
  step(isHeld, { call, result }) {
    if (result === false) return isHeld;
    if (call === 'acquire') return isHeld ? undefined : true;
    if (call === 'release') return isHeld ? false : undefined;
    return call === 'hold' ? true : call === 'free' ? false : undefined;
  },
  identify: (isHeld) => isHeld,
  exchange({ call, result }) {
    if (result === false) return {};
    if (call === 'acquire') return { finds: false, leaves: true };
    if (call === 'release') return { finds: true, leaves: false };
    return { leaves: call === 'hold' };
  },
  describe: (isHeld) => (isHeld ? 'held' : 'free'),
  isKeyed: false,
  reads: () => false,
  needs: ({ call, result, completed }, other) =>
    result !== false &&
    other.result !== false &&
    other.invoked <= (completed ?? Infinity) &&
    ((call === 'acquire' && (other.call === 'release' || other.call === 'free')) ||
      (call === 'release' && (other.call === 'acquire' || other.call === 'hold'))),
  replaces: ({ result }) => result !== false,
  effectOf(operation) {
    const { call, result } = operation;
    if (result === false) return undefined;
    const effect = call === 'acquire' ? 'hold' : call === 'release' ? 'free' : call;
    return effect === call ? operation : { ...operation, call: effect };
  },
  apart,
};

/**
 * Returns a model for subsets of a history. If each process releases only its own lock, an acquire and its
 * release can be removed as a pair without affecting anything else. Returns undefined otherwise.
 */
function apart(history: readonly Operation[]): HistorySubsetModelOverrides | undefined {
  const held = new Map<string, Operation>();
  const partners = new Map<string, string>();
  for (const operation of history.toSorted((a, b) => a.invoked - b.invoked)) {
    const { id, process, call, result } = operation;
    if (result === false) continue;
    const acquired = held.get(process);
    if ((call === 'acquire') === (acquired !== undefined)) return undefined;
    held.delete(process);
    if (acquired === undefined) held.set(process, operation);
    else partners.set(id, acquired.id).set(acquired.id, id);
  }
  return {
    needs: ({ id }, other) => partners.get(id) === other.id,
    replaces: () => false,
    effectOf: (operation) => (operation.result === false ? undefined : operation),
    among: (few) => few,
  };
}
