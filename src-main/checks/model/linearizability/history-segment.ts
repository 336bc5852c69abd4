/**
 * Checks one segment of a key's history: the operations between two points at which the key's value is
 * certain.
 */
import { getObservedValue, getWrittenValue, type ClientCall } from './call.ts';
import { explainViolation } from './explain.ts';
import { summarizeViolation } from './summarize-violation.ts';
import { keyValueModel } from './models/register.ts';
import type { Operation, Value } from './operation.ts';
import { findLinearization, type SearchBudget, type SearchResult } from './search.ts';
import { formatOperation } from './value-text.ts';
import { verifyWitnessOrder, type OperationInApplyOrder } from './witness.ts';

export interface HistorySegment {
  /** The call that gives the segment's initial value, as a plain write. Undefined at the start of the run. */
  readonly before: ClientCall | undefined;
  /** Completed calls, and writes with an unknown outcome. */
  readonly calls: readonly ClientCall[];
}

/** A description of a violation, and the calls that contradict each other. */
export interface HistoryFinding {
  readonly key: string;
  readonly text: string;
  readonly calls: readonly ClientCall[];
}

/**
 * Returns the writes with an unknown outcome that must have taken effect, because one of the calls observed
 * a value that nothing else wrote. Each is positioned just before the first call that observed it.
 *
 * @param others The other calls that may have written a value that the calls observed.
 */
export function findObservedOpenWrites(
  { before, calls }: HistorySegment,
  open: readonly ClientCall[],
  others: readonly ClientCall[],
): ClientCall[] {
  const initial = before === undefined ? null : getWrittenValue(before.operation);
  const writers = new Map<Value | undefined, ClientCall | 'several'>();
  for (const call of open) {
    const value = getWrittenValue(call.operation);
    writers.set(value, writers.has(value) ? 'several' : call);
  }
  for (const { operation } of others) writers.delete(getWrittenValue(operation));
  writers.delete(initial);
  return calls
    .toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0))
    .flatMap(({ operation, at }) => {
      const value = getObservedValue(operation);
      const writer = writers.get(value);
      writers.delete(value);
      if (writer === undefined || writer === 'several') return [];
      return [{ ...writer, at: at === undefined ? undefined : at - 0.25 }];
    });
}

/**
 * True if the order in which the state machine applied the calls explains the clients' results, which proves
 * linearizability without a search. If it does not, another order still might.
 */
export function verifyAppliedOrder({ before, calls }: HistorySegment): boolean {
  const order: OperationInApplyOrder[] =
    before === undefined ? [] : [{ operation: before.operation, at: -1 }];
  for (const { operation, at } of calls) {
    if (at === undefined) return false;
    order.push({ operation, at });
  }
  return verifyWitnessOrder(keyValueModel, order).verdict === 'linearizable';
}

/** Searches for any linearization of the segment. */
export function searchHistorySegment(segment: HistorySegment, budget: SearchBudget): SearchResult {
  return findLinearization(keyValueModel, toOperations(listSegmentCalls(segment)), budget);
}

/** Returns `before` and the calls. A call that is among both is returned once. */
export function listSegmentCalls({ before, calls }: HistorySegment): readonly ClientCall[] {
  const isListed =
    before === undefined || calls.some(({ operation }) => operation.id === before.operation.id);
  return isListed ? calls : [before, ...calls];
}

/**
 * Weakens calls whose initial value is unknown into a segment that is linearizable whenever the whole history
 * is. The segment starts with a write that has overwritten the unknown value, and it ignores the results of
 * the calls that may precede that write. Returns undefined if there is no such write.
 *
 * @param unknownUntil The time at which the last call that is missing from `calls` returned.
 */
export function startAtCertainWrite(
  calls: readonly ClientCall[],
  unknownUntil: number,
): HistorySegment | undefined {
  const first = calls.find(
    ({ operation }) =>
      operation.completed !== null && operation.invoked > unknownUntil && keyValueModel.replaces(operation),
  );
  if (first === undefined) return undefined;
  const certainFrom = first.operation.completed ?? Infinity;
  return {
    before: toPlainWrite(first),
    calls: calls.flatMap((call) => {
      const { invoked, completed } = call.operation;
      if (completed === null || invoked > certainFrom) return [call];
      return call === first || getWrittenValue(call.operation) === undefined ? [] : [toPlainWrite(call)];
    }),
  };
}

/** Converts a call that reveals the key's value into an unconditional write of that value. */
export function toPlainWrite(call: ClientCall): ClientCall {
  const { operation } = call;
  const effect = keyValueModel.effectOf(operation);
  if (effect !== undefined) return { ...call, operation: effect };
  const value = operation.result ?? null;
  return { ...call, read: operation, operation: { ...operation, call: 'write', value, result: null } };
}

/**
 * Describes a segment that is not linearizable.
 *
 * @param former Earlier writes to the key, oldest first.
 */
export function describeSegmentViolation(
  key: string,
  segment: HistorySegment,
  result: SearchResult,
  former: readonly ClientCall[],
  budget: SearchBudget,
): HistoryFinding {
  const all = listSegmentCalls(segment);
  const { contradiction } = explainViolation(keyValueModel, toOperations(all), result, key);
  const texts = new Map(contradiction.map(({ id, text }) => [id, text]));
  const few = all.filter(({ operation }) => texts.has(operation.id)).map(asRecorded);
  // Also show the initial value, and where the observed values came from, unless that hides the contradiction.
  const shown = listSegmentCalls({ before: segment.before && asRecorded(segment.before), calls: few });
  const origins = shown.flatMap(({ operation }) => {
    const value = getObservedValue(operation);
    return former.findLast((write) => getWrittenValue(write.operation) === value) ?? [];
  });
  const wider = [...new Map([...origins, ...shown].map((call) => [call.operation.id, call])).values()];
  const { verdict } = findLinearization(keyValueModel, toOperations(wider), budget);
  const calls = (verdict === 'not-linearizable' ? wider : few).toSorted(
    (a, b) => a.operation.invoked - b.operation.invoked,
  );
  const described = calls.map(({ operation, read }) => ({
    process: operation.process,
    text: (read === undefined ? texts.get(operation.id) : undefined) ?? formatOperation(operation),
  }));
  return { key, text: summarizeViolation(key, described), calls };
}

function asRecorded(call: ClientCall): ClientCall {
  return call.read === undefined ? call : { ...call, operation: call.read };
}

function toOperations(calls: readonly ClientCall[]): Operation[] {
  return calls.map(({ operation }) => operation);
}
