import type { ConsistencyModel } from '../model.ts';
import type { Value } from '../operation.ts';
import { appendKeyValueModel } from './append-register.ts';
import { counterModel } from './counter.ts';
import { listAppendModel } from './list-append.ts';
import { mutexModel } from './mutex.ts';
import { fifoQueueModel, unorderedQueueModel } from './queue.ts';
import { casRegisterModel, keyValueModel, registerModel } from './register.ts';
import { rwRegisterModel } from './rw-register.ts';
import { setModel } from './set.ts';

const MODELS: readonly ConsistencyModel[] = [
  registerModel,
  casRegisterModel,
  mutexModel,
  fifoQueueModel,
  unorderedQueueModel,
  keyValueModel,
  appendKeyValueModel,
  setModel,
  counterModel,
  listAppendModel,
  rwRegisterModel,
] as readonly ConsistencyModel[];

export const MODEL_NAMES: readonly string[] = MODELS.map(({ name }) => name);

/** A description of each model and the calls that it supports. */
export const MODEL_DESCRIPTIONS: Readonly<Record<string, string>> = {
  register: '`read`, `write`',
  'cas-register': '`read`, `write` and `cas [old new]`, which fails if the current value is not `old`',
  kv: 'one register per key (`:key`, or `[key value]` as the value), plus `delete`',
  'append-kv': 'one string per key, extended by `append`; starts empty',
  mutex: '`acquire`, `release`',
  queue: '`enqueue`, `dequeue`; first in, first out',
  'unordered-queue': 'like `queue`, but items can be dequeued in any order',
  set: '`add`, and `read`, which returns each element once; starts empty',
  counter: '`add`, and `read`, which returns the sum; starts at 0',
  'list-append': 'atomic transactions on lists, `[[:append 8 1] [:r 9 nil]]`',
  'rw-register': 'transactions on registers, `[[:w 8 1] [:r 9 nil]]`',
};

/**
 * Returns the model with this name. Returns undefined if the name is unknown, or if `initial` is given and
 * the model has a fixed initial state.
 *
 * @param initial Overrides the model's initial value.
 */
export function findModel(name: string, initial?: Value): ConsistencyModel | undefined {
  const model = MODELS.find((one) => one.name === name);
  if (initial === undefined) return model;
  const begun = model?.startingWith?.(initial);
  return begun === undefined ? undefined : { ...begun, initialValue: initial };
}
