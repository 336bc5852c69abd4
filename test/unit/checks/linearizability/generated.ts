/**
 * Generates linearizable histories by running operations on a correct implementation, and can then corrupt
 * them.
 */
import type { Operation, Value } from '../../../../src-main/checks/model/linearizability/operation.ts';

export interface HistoryShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /**
   * The number of distinct values. With few values, the same value is written often, which makes a valid
   * ordering harder to find.
   */
  readonly values: number;
  /** The fraction of operations that never return. */
  readonly open: number;
  /** The fraction of operations that are deletions. */
  readonly deletes?: number;
}

export interface TimedOperation {
  operation: Operation;
  takesEffect: number;
}

/**
 * Generates a linearizable history: each operation takes effect at one instant between its invocation and its
 * return.
 */
export function linearizableHistory(shape: HistoryShape, random: () => number): Operation[] {
  return linearizableHistoryWithTimes(shape, random).map(({ operation }) => operation);
}

/** Generates a linearizable history, with the time at which each operation took effect. */
export function linearizableHistoryWithTimes(shape: HistoryShape, random: () => number): TimedOperation[] {
  const freeAt = Array.from({ length: shape.clients }, () => random() * 10);
  const drafts: TimedOperation[] = Array.from({ length: shape.operations }, (_, number) => {
    const client = freeAt.indexOf(Math.min(...freeAt));
    const invoked = freeAt[client] ?? 0;
    const takesEffect = invoked + random() * 5;
    const completed = takesEffect + random() * 5;
    freeAt[client] = completed + random();
    const isDeletion = shape.deletes !== undefined && random() < shape.deletes;
    const call = isDeletion ? 'delete' : (['read', 'write', 'cas'][Math.floor(random() * 3)] ?? 'read');
    const drawn = (): number => Math.floor(random() * shape.values);
    const operation: Operation = {
      id: `o${number}`,
      process: String(client),
      call,
      key: `k${Math.floor(random() * shape.keys)}`,
      ...(call === 'read' || isDeletion ? {} : { value: drawn() }),
      ...(call === 'cas' ? { expected: drawn() } : {}),
      result: null,
      invoked,
      completed: random() < shape.open ? null : completed,
    };
    return { operation, takesEffect };
  });
  run(drafts);
  return drafts.filter(({ operation }) => operation.call !== 'read' || operation.completed !== null);
}

function run(drafts: TimedOperation[]): void {
  const values = new Map<string, Value>();
  for (const draft of drafts.toSorted((a, b) => a.takesEffect - b.takesEffect)) {
    const { call, key = '', value = null, expected, completed } = draft.operation;
    const before = values.get(key) ?? null;
    const isEqual = before === expected;
    if (call === 'write' || call === 'delete' || (call === 'cas' && isEqual)) values.set(key, value);
    const result = call === 'read' ? before : call === 'cas' ? isEqual : null;
    draft.operation = { ...draft.operation, result: completed === null ? undefined : result };
  }
}

/**
 * Swaps the results of two reads, removes a write, or moves an operation earlier. The history may remain
 * linearizable.
 */
export function corruptHistory(history: readonly Operation[], random: () => number): Operation[] {
  const pick = (of: readonly Operation[]): Operation | undefined => of[Math.floor(random() * of.length)];
  const reads = history.filter(({ call }) => call === 'read');
  const writes = history.filter(({ call, completed }) => call === 'write' && completed !== null);
  const how = Math.floor(random() * 3);
  if (how === 0) {
    const one = pick(reads);
    const other = pick(reads);
    if (one === undefined || other === undefined) return [...history];
    return history.map((operation) =>
      operation === one
        ? { ...one, result: other.result }
        : operation === other
          ? { ...other, result: one.result }
          : operation,
    );
  }
  if (how === 1) {
    const gone = pick(writes);
    return history.filter((operation) => operation !== gone);
  }
  const moved = pick(history.filter(({ completed }) => completed !== null));
  if (moved === undefined) return [...history];
  const earlier = moved.invoked - 20 * random();
  return history.map((operation) =>
    operation === moved ? { ...moved, invoked: earlier, completed: earlier + random() } : operation,
  );
}

interface Times {
  readonly number: number;
  readonly client: number;
  readonly invoked: number;
  /** The time at which the operation takes effect. */
  readonly at: number;
  readonly completed: number;
}

/**
 * Assigns times to each client's operations, one after another, and returns them in the order in which they
 * take effect. `draw` generates the other fields of each operation.
 */
function scheduled<T>(
  operations: number,
  clients: number,
  random: () => number,
  draw: () => T,
): (Times & T)[] {
  const free = Array.from({ length: clients }, () => random() * 10);
  const drafts = Array.from({ length: operations }, (_, number) => {
    const client = free.indexOf(Math.min(...free));
    const invoked = free[client] ?? 0;
    const at = invoked + random() * 5;
    const completed = at + random() * 5;
    free[client] = completed + random();
    return { at, invoked, completed, number, client, ...draw() };
  });
  return drafts.sort((a, b) => a.at - b.at);
}

/** Generates a history of clients that append to one string and read it. */
export function textHistory(operations: number, clients: number, random: () => number): Operation[] {
  let text = '';
  return scheduled(operations, clients, random, () => ({ isRead: random() < 0.5 })).map(
    ({ invoked, completed, number, client, isRead }) => {
      const value = `x${number}y`;
      if (!isRead) text += value;
      const what = isRead ? { call: 'read', result: text } : { call: 'append', value, result: null };
      return { id: `o${number}`, process: String(client), invoked, completed, ...what };
    },
  );
}

/** Performs a random call on an object and returns the call and its result. It may modify `state`. */
type Act<State> = (state: State, random: () => number) => Pick<Operation, 'call' | 'value' | 'result'>;

/** Generates a small linearizable history of any object. About one in ten operations never returns. */
export function smallHistory<State>(state: State, act: Act<State>, random: () => number): Operation[] {
  return scheduled(7, 3, random, () => ({ returns: random() < 0.9 })).flatMap(
    ({ invoked, completed, number, client, returns }): Operation[] => {
      const done = act(state, random);
      const what = { id: `o${number}`, process: String(client), invoked, ...done };
      if (returns) return [{ ...what, completed }];
      return done.call === 'read' ? [] : [{ ...what, completed: null, result: undefined }];
    },
  );
}

/** Performs a random lock operation. Acquiring a held lock or releasing a free one returns false. */
export const useLock: Act<{ isHeld: boolean }> = (lock, random) => {
  const call = random() < 0.5 ? 'acquire' : 'release';
  const isDone = lock.isHeld === (call === 'release');
  if (isDone) lock.isHeld = !lock.isHeld;
  return { call, result: isDone ? null : false };
};

/**
 * Performs a random operation on a string. The appended strings overlap (`a`, `b`, `ab`), so a read does not
 * always reveal which appends produced it.
 */
export const useText: Act<{ text: string }> = (held, random) => {
  const value = ['a', 'b', 'ab', ''][Math.floor(random() * 4)] ?? '';
  const drawn = random();
  if (drawn < 0.5) return { call: 'read', result: held.text };
  held.text = drawn < 0.9 ? held.text + value : value;
  return { call: drawn < 0.9 ? 'append' : 'write', value, result: null };
};

export const useQueue: Act<Value[]> = (items, random) => {
  if (random() < 0.5) return { call: 'dequeue', result: items.shift() ?? null };
  const value = Math.floor(random() * 3);
  items.push(value);
  return { call: 'enqueue', value, result: null };
};

/**
 * Removes an operation, gives it another operation's result, or moves it earlier. The history may remain
 * linearizable.
 */
export function corruptSmallHistory(history: readonly Operation[], random: () => number): Operation[] {
  const one = history[Math.floor(random() * history.length)];
  const other = history[Math.floor(random() * history.length)];
  if (one === undefined || other === undefined || random() < 0.3) return corruptHistory(history, random);
  if (random() < 0.5) return history.filter((operation) => operation !== one);
  if (one.call !== other.call || one.completed === null || other.completed === null) return [...history];
  return history.map((operation) => (operation === one ? { ...one, result: other.result } : operation));
}
