/**
 * Checks one segment of a key's history: the operations between two points at which the key's value is
 * certain.
 */
import { getWrittenValue, type ClientCall } from './call.ts';
import { explainViolation } from './explain.ts';
import { summarizeViolation } from './summarize-violation.ts';
import { keyValueModel } from './models/register.ts';
import type { Operation, Value } from './operation.ts';
import { findLinearization, type SearchBudget, type SearchVerdict } from './search.ts';
import { formatOperation } from './value-text.ts';
import { verifyWitnessOrder, type OperationInApplyOrder } from './witness.ts';

export interface HistorySegment {
  readonly key: string;
  /**
   * The write that produced the segment's initial value, treated as having returned before all other calls.
   * Undefined if the key did not exist.
   */
  readonly before: ClientCall | undefined;
  /** Earlier writes to the key, kept for explanations. */
  readonly former: readonly ClientCall[];
  readonly calls: readonly ClientCall[];
  /** Writes with an unknown outcome, from this segment and all earlier ones. */
  readonly open: readonly ClientCall[];
}

export interface SegmentSearchResult {
  readonly verdict: SearchVerdict;
  /** Set if the segment is not linearizable: a description, and the contradicting operations. */
  readonly flaw?: { readonly text: string; readonly calls: readonly ClientCall[] };
}

/**
 * Checks whether the order in which the state machine applied the calls explains the clients' results. If so,
 * that proves linearizability without a search.
 *
 * @returns The writes with an unknown outcome whose effect was observed. Undefined if that order does not
 *   explain the results, although another order still might.
 */
export function verifyAppliedOrder(window: HistorySegment): readonly ClientCall[] | undefined {
  const placed = placeAll(window);
  if (placed === undefined) return undefined;
  return verifyWitnessOrder(keyValueModel, placed.order).verdict === 'linearizable' ? placed.seen : undefined;
}

/** Searches for any linearization of the segment. */
export function searchHistorySegment(window: HistorySegment, budget: SearchBudget): SegmentSearchResult {
  const { key, before, former, calls, open } = window;
  const all = [...(before === undefined ? [] : [before]), ...open, ...calls];
  const operations = all.map(({ operation }) => operation);
  const result = findLinearization(keyValueModel, operations, budget);
  const { verdict } = result;
  if (verdict !== 'not-linearizable') return { verdict };
  const { contradiction } = explainViolation(keyValueModel, operations, result, key);
  const some = all.filter(({ operation }) => contradiction.some(({ id }) => id === operation.id));
  const found = new Set(some.map(({ operation }) => foundBy(operation)));
  // Include the earlier writes of the values that the contradicting operations observed, so that the
  // explanation shows where those values came from.
  const few = [
    ...former.filter(({ operation }) => found.has(getWrittenValue(operation))),
    ...all.filter((call) => call === before || some.includes(call)),
  ];
  const described = few.map(({ operation }) => ({
    process: operation.process,
    text: formatOperation(operation),
  }));
  return { verdict, flaw: { text: summarizeViolation(key, described), calls: few } };
}

/**
 * Sorts the calls into the order in which they were applied. A write with an unknown outcome goes just before
 * the first operation that observed it. Returns undefined if the position of any call is unknown.
 */
function placeAll({
  before,
  calls,
  open,
}: HistorySegment): { order: OperationInApplyOrder[]; seen: ClientCall[] } | undefined {
  const order: OperationInApplyOrder[] =
    before === undefined ? [] : [{ operation: before.operation, at: -1 }];
  for (const { operation, at } of calls) {
    if (at === undefined) return undefined;
    order.push({ operation, at });
  }
  if (open.length === 0) return { order, seen: [] };
  const seen: ClientCall[] = [];
  const known = new Set([null, ...order.map(({ operation }) => getWrittenValue(operation))]);
  for (const { operation, at } of order.toSorted((a, b) => a.at - b.at)) {
    const found = foundBy(operation);
    if (found === undefined || known.has(found)) continue;
    known.add(found);
    const writer = open.find((one) => getWrittenValue(one.operation) === found);
    if (writer === undefined) continue;
    seen.push(writer);
    order.push({ operation: writer.operation, at: at - 0.25 });
  }
  return { order, seen };
}

function foundBy({ call, expected, result }: Operation): Value | undefined {
  if (call === 'read') return result;
  return call === 'cas' && result === true ? (expected ?? null) : undefined;
}
