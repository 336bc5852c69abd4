/** Describes a linearizability violation in plain language, for students. */
import { pluralizePlain } from '../../../text/words.ts';
import type { LastValidOrder } from './last-order.ts';
import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';
import { formatOperation, formatValue } from './value-text.ts';

interface Contradiction {
  readonly model: ConsistencyModel;
  /** The name of the object, such as `key k1` or `the register`. */
  readonly object: string;
  /** The contradicting operations, in invocation order. */
  readonly few: readonly Operation[];
  /** The number of other operations on the object, which are omitted. */
  readonly others: number;
  readonly last: LastValidOrder;
  /** The operation that wrote the value returned by the failing read, if any. */
  readonly origin: Operation | undefined;
  /** Formats a timestamp of the history, such as `1.342076 s`. */
  readonly moment: (at: number) => string;
}

/**
 * The maximum number of operations to show when describing a sequential order. Only the end of a longer order
 * is shown.
 */
const STEPS_SHOWN_MAX = 6;
/** The maximum number of operations to list. If there are more, the last ones are shown. */
const LISTED_MAX = 40;

/** Lists the contradicting operations, one per line. */
export function listContradictingOperations({ few, others, object, moment }: Contradiction): string {
  const heading =
    few.length === 1
      ? `No sequential order of the operations on ${object} explains the result of this one`
      : `No sequential order of these ${few.length} operations on ${object} explains their results`;
  const rest =
    ['', ' (1 other operation is irrelevant)'][others] ?? ` (${others} other operations are irrelevant)`;
  const left = Math.max(0, few.length - LISTED_MAX);
  const lines = few.slice(left).map((operation) => {
    const { id, invoked, completed } = operation;
    const returned = completed === null ? 'never returned' : `returned at ${moment(completed)}`;
    return `  ${formatOperationWithClient(operation)}: called at ${moment(invoked)}, ${returned} [${id}]`;
  });
  const before = left === 0 ? [] : [`  (${pluralizePlain(left, 'earlier operation')} not shown)`];
  return [`${heading}${rest}:`, ...before, ...lines].join('\n');
}

/**
 * Returns sentences that describe the last valid order of the operations, the result that rules this order
 * out, and why no other order works.
 */
export function describeContradiction(contradiction: Contradiction): readonly string[] {
  const { last, moment } = contradiction;
  const at = moment(last.failing.completed ?? 0);
  const name = formatOperationWithClient(last.failing);
  const parts =
    last.steps.length === 0
      ? [`At ${at}, ${name} returned, which rules out every order`]
      : [
          `Until ${at}, this order explains every result: ${orderText(contradiction)}.`,
          `Then ${name} returned, which rules out every order`,
        ];
  return [
    ...parts.slice(0, -1),
    `${parts.at(-1) ?? ''}: ${reasonText(contradiction)}.`,
    [...originText(contradiction), 'A single copy of the data could not return these results.'].join(' '),
  ];
}

/** Describes an order: `write 1 (c1), then write 2 (c2); key k1 then holds 2`. */
function orderText({ last: { steps }, model, object }: Contradiction): string {
  const parts = steps.slice(-STEPS_SHOWN_MAX).map(({ operation }) => formatOperationWithClient(operation));
  const left = steps.length - parts.length;
  if (left > 0) parts.unshift(pluralizePlain(left, 'earlier operation'));
  return `${parts.join(', then ')}; ${object} then ${holdsText(model, [steps.at(-1)?.state ?? model.initial])}`;
}

/**
 * Explains where the failing operation must be placed to respect real-time order, and what state it would
 * have observed there.
 */
function reasonText(contradiction: Contradiction): string {
  const { model, object, few, last } = contradiction;
  const { failing, found = [] } = last;
  const before = few.filter(({ completed }) => completed !== null && completed < failing.invoked);
  const latest = before.toSorted((a, b) => (b.completed ?? 0) - (a.completed ?? 0))[0];
  const place =
    latest === undefined
      ? 'wherever it is placed,'
      : `it was called after ${formatOperationWithClient(latest)} had returned, so it must come later, and at that point`;
  if (readsSingleWrite(model, failing))
    return few.length === 1 ? describeNeverWritten(failing) : `${place} ${object} ${notHeld(failing)}`;
  if (found.length === 0) return `${place} another result becomes impossible`;
  const fits = found.some((state) => model.step(state, failing) !== undefined);
  return `${place} ${object} ${holdsText(model, found)}${fits ? '; in the orders where its result is possible, another result is not' : ''}`;
}

/** True for a read whose result comes from a single write, rather than from a sum or from several keys. */
export function readsSingleWrite(model: ConsistencyModel, operation: Operation): boolean {
  const isWhole = model.apart === undefined && model.isIndivisible !== true && operation.steps === undefined;
  return isWhole && model.reads(operation);
}

/**
 * Says which value the object does not hold, as in `does not hold 7`. Its actual value is unknown, because
 * operations omitted from the explanation may have written other values.
 */
function notHeld({ result }: Operation): string {
  return result === null ? 'is not empty' : `does not hold ${formatValue(result ?? null)}`;
}

function describeNeverWritten({ result }: Operation): string {
  return `no operation had written ${formatValue(result ?? null)} by then`;
}

/** Explains where the value that a read returned came from. */
function originText({ model, few, last: { failing }, origin }: Contradiction): string[] {
  if (!readsSingleWrite(model, failing)) return [];
  if (origin === undefined) return few.length === 1 ? [] : ['That was true only in the initial state.'];
  return origin.invoked > (failing.completed ?? Infinity)
    ? [`That value was written only later, by ${formatOperationWithClient(origin)}.`]
    : [`The value it read came from ${formatOperationWithClient(origin)} and had already been overwritten.`];
}

/** Describes the possible states, such as `holds 2 or 3` or `is held`. */
function holdsText(model: ConsistencyModel, states: readonly unknown[]): string {
  const texts = states.map((state) => model.describe(state)).join(' or ');
  return `${model.name === 'mutex' ? 'is' : 'holds'} ${texts}`;
}

/** Formats an operation with its client, such as `read 2 (c3)`. */
export function formatOperationWithClient(operation: Operation): string {
  const who = /^\d+$/.test(operation.process) ? `process ${operation.process}` : operation.process;
  return `${formatOperation(operation)} (${who})`;
}
