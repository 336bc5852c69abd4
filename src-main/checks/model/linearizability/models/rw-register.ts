import type { ConsistencyModel } from '../model.ts';
import type { Operation, TransactionStep, Value } from '../operation.ts';
import { formatValue } from '../value-text.ts';

/** The maximum number of register names to list in the name of a group of related registers. */
const NAMED_MAX = 4;

type Registers = ReadonlyMap<string, Value>;

/** Atomic transactions that read and write registers. Every register starts as nil. */
export const rwRegisterModel: ConsistencyModel<Registers> = startingWith(null);

function startingWith(initial: Value): ConsistencyModel<Registers> {
  return {
    name: 'rw-register',
    initial: new Map(),
    calls: ['txn'],
    step(state, { steps = [], result }) {
      const registers = new Map(state);
      for (const { call, key, value } of steps) {
        const held = registers.get(key);
        if (call === 'write') registers.set(key, value ?? null);
        else if (
          result !== undefined &&
          value !== undefined &&
          value !== (held === undefined ? initial : held)
        )
          return undefined;
      }
      return registers;
    },
    identify: (registers) => JSON.stringify([...registers].sort(([a], [b]) => (a < b ? -1 : 1))),
    describe: (registers) =>
      registers.size === 0
        ? formatValue(initial)
        : [...registers].map(([key, value]) => `${formatValue(value)} at key ${key}`).join(' and '),
    startingWith: (value) => startingWith(value) as ConsistencyModel,
    isKeyed: false,
    reads: ({ steps = [] }) => steps.every(({ call }) => call === 'read'),
    needs: ({ steps = [], result, completed }, other) =>
      result !== undefined &&
      other.invoked <= (completed ?? Infinity) &&
      steps.some((step) => step.call === 'read' && other.steps?.some((one) => leaves(one, step))),
    replaces: () => false,
    effectOf(operation) {
      const writes = operation.steps?.filter(({ call }) => call === 'write') ?? [];
      if (writes.length === 0) return undefined;
      return writes.length === operation.steps?.length ? operation : { ...operation, steps: writes };
    },
  };
}

function leaves(write: TransactionStep, read: TransactionStep): boolean {
  return write.call === 'write' && write.key === read.key && (write.value ?? null) === read.value;
}

/**
 * Splits transactions into operations on single registers. If the transactions are linearizable, so are these
 * operations, and a violation on one register is quick to find.
 */
export function splitByRegister(transactions: readonly Operation[]): readonly Operation[] {
  return transactions.flatMap((transaction) => {
    const keys = new Set(transaction.steps?.map(({ key }) => key));
    return [...keys].flatMap((key) => onRegister(transaction, key) ?? []);
  });
}

/**
 * Returns the transaction's operation on one register, or undefined if it reveals nothing about that
 * register.
 */
function onRegister(transaction: Operation, key: string): Operation | undefined {
  const { steps = [], ...rest } = transaction;
  const own = steps.filter((step) => step.key === key);
  const firstWrite = own.findIndex(({ call }) => call === 'write');
  const [looked] = firstWrite === -1 ? own : own.slice(0, firstWrite);
  const found = rest.result === undefined ? undefined : looked?.value;
  const written = own.findLast(({ call }) => call === 'write');
  if (written === undefined)
    return found === undefined ? undefined : { ...rest, key, call: 'read', result: found };
  const value = written.value ?? null;
  return found === undefined
    ? { ...rest, key, call: 'write', value }
    : { ...rest, key, call: 'cas', expected: found, value, result: true };
}

/**
 * Assigns the same key to transactions that are connected through shared registers. Different groups are
 * independent. Writes with an unknown outcome are dropped if no transaction read them.
 */
export function groupBySharedRegisters(transactions: readonly Operation[]): readonly Operation[] {
  const read = new Set(
    transactions.flatMap(({ steps = [], completed }) =>
      completed === null ? [] : steps.flatMap((step) => (step.call === 'read' ? placeOf(step) : [])),
    ),
  );
  const relevant = transactions.filter(
    ({ steps = [], completed }) => completed !== null || steps.some((step) => read.has(placeOf(step))),
  );
  const groups = new Groups();
  for (const { steps = [] } of relevant) groups.join(steps.map(({ key }) => key));
  return relevant.map((transaction) => ({
    ...transaction,
    key: groups.nameOf(transaction.steps?.[0]?.key ?? ''),
  }));
}

function placeOf({ key, value = null }: TransactionStep): string {
  return JSON.stringify([key, value]);
}

class Groups {
  readonly #members = new Map<string, string[]>();

  join(keys: readonly string[]): void {
    const groups = new Set(keys.map((key) => this.#members.get(key) ?? [key]));
    const [largest = [], ...others] = [...groups].sort((a, b) => b.length - a.length);
    for (const key of largest) this.#members.set(key, largest);
    for (const key of new Set(others.flat())) {
      largest.push(key);
      this.#members.set(key, largest);
    }
  }

  nameOf(key: string): string {
    const members = this.#members.get(key) ?? [key];
    return members.length > NAMED_MAX ? `${members.slice(0, NAMED_MAX).join(', ')} …` : members.join(', ');
  }
}
