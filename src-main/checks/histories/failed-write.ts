/**
 * Explains a linearizability violation in which an operation observed the value of a write that was reported
 * as failed.
 */
import type { ViolationExplanation } from '../model/linearizability/explain.ts';
import { splitByRegister } from '../model/linearizability/models/rw-register.ts';
import type { Operation, Value } from '../model/linearizability/operation.ts';
import { formatOperationWithClient } from '../model/linearizability/describe-contradiction.ts';
import { formatValue } from '../model/linearizability/value-text.ts';
import { UnsupportedCallError, type HistoryCall } from './history-call.ts';
import { convertCallsToModelOperations, type ModelOptions } from './interpret.ts';

/**
 * Looks for a failed write that explains a linearizability violation. Returns the last failed write of a
 * value that the offending operation (`stuck`) observed and that no other operation had written by then.
 *
 * @param judged The checked operations on the same object. They include no failed writes.
 */
export function findObservedFailedWrite(
  stuck: Operation,
  judged: readonly Operation[],
  calls: readonly HistoryCall[],
  asked: ModelOptions,
): Operation | undefined {
  const unexplained = new Set(valuesSeenBy(stuck));
  const writesInTime = ({ key, value, result, invoked }: Operation): boolean =>
    key === stuck.key && value !== undefined && result !== false && invoked <= (stuck.completed ?? Infinity);
  for (const { value = null } of judged.filter(writesInTime)) unexplained.delete(value);
  if (unexplained.size === 0) return undefined;
  return failedOperations(calls, asked)
    .filter(writesInTime)
    .findLast(({ value = null }) => unexplained.has(value));
}

/** Appends a hint about the failed write to the explanation. */
export function addFailedWriteHint(
  explanation: ViolationExplanation,
  write: Operation,
  formatTime: (at: number) => string,
): ViolationExplanation {
  const when = write.completed === null ? '' : ` at ${formatTime(write.completed)}`;
  const hint = `${formatValue(write.value ?? null)} was written by ${formatOperationWithClient(write)} [${write.id}], which returned :fail${when}. A failed operation must have no effect. If its outcome was unknown, record it as :info.`;
  return { ...explanation, story: [...explanation.story, hint], text: `${explanation.text}\n${hint}` };
}

function valuesSeenBy({ call, result, expected, elements }: Operation): readonly Value[] {
  if (elements !== undefined) return elements;
  const seen = call === 'cas' ? (result === true ? expected : undefined) : result;
  return seen === undefined || seen === null ? [] : [seen];
}

/** Returns the operations that the failed calls attempted. */
function failedOperations(calls: readonly HistoryCall[], asked: ModelOptions): readonly Operation[] {
  const failedAt = new Map(
    calls.flatMap((call) => (call.outcome === 'fail' ? [[call.id, call.completed]] : [])),
  );
  if (failedAt.size === 0) return [];
  try {
    const { model, operations } = convertCallsToModelOperations(
      calls.map((call) => (failedAt.has(call.id) ? { ...call, outcome: 'unknown' } : call)),
      asked,
    );
    const failed = operations
      .filter(({ id }) => failedAt.has(id))
      .map((operation) => ({ ...operation, completed: failedAt.get(operation.id) ?? null }));
    return model.name === 'rw-register' ? splitByRegister(failed) : failed;
  } catch (error) {
    // Ignore a malformed failed call, because the verdict does not depend on the arguments of failed calls.
    if (error instanceof UnsupportedCallError) return [];
    throw error;
  }
}
