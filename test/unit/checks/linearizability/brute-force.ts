/**
 * An oracle for the linearizability of one key of a key-value store. It imports nothing from the checker,
 * so that the two cannot share a mistake.
 */

interface RecordedCall {
  /** `read`, `write`, `delete` or `cas`. */
  readonly call: string;
  readonly value?: unknown;
  readonly expected?: unknown;
  /** The value that a read returned, or whether a compare-and-set succeeded. */
  readonly result: unknown;
  readonly invoked: number;
  /** Null if the outcome is unknown. */
  readonly completed: number | null;
}

const IMPOSSIBLE = Symbol('impossible');

/** Tries every order that respects real time, on a key that starts empty. Equal times are concurrent. */
export function canBeLinearized(calls: readonly RecordedCall[]): boolean {
  const tried = new Set<string>();
  const canFinish = (remaining: readonly (readonly [number, RecordedCall])[], held: unknown): boolean => {
    const deadline = Math.min(...remaining.map(([, { completed }]) => completed ?? Infinity));
    if (deadline === Infinity) return true;
    const state = JSON.stringify([held, remaining.map(([number]) => number)]);
    if (tried.has(state)) return false;
    tried.add(state);
    return remaining.some(([, call], at) => {
      const next = call.invoked <= deadline ? perform(call, held) : IMPOSSIBLE;
      return next !== IMPOSSIBLE && canFinish(remaining.toSpliced(at, 1), next);
    });
  };
  return canFinish([...calls.entries()], null);
}

/** Returns the key's value after the call. */
function perform({ call, value, expected = null, result, completed }: RecordedCall, held: unknown): unknown {
  if (call === 'write') return value;
  if (call === 'delete') return null;
  if (call === 'read') return completed === null || result === held ? held : IMPOSSIBLE;
  const isMatch = held === expected;
  if (completed !== null && result !== isMatch) return IMPOSSIBLE;
  return isMatch ? value : held;
}
