/** A contradiction in words, for a student. */
import type { LastOrder } from './last-order.ts';
import type { Model } from './model.ts';
import type { Operation } from './operation.ts';
import { operationText, valueText } from './value-text.ts';

export interface Contradiction {
  readonly model: Model;
  /** `key k1`, `the register`. */
  readonly object: string;
  /** In the order of their invocation. */
  readonly few: readonly Operation[];
  /** How many operations on the object are left out. */
  readonly others: number;
  readonly last: LastOrder;
  /** The operation that put there what a failing read gave, if anybody did. */
  readonly origin: Operation | undefined;
  /** Writes a time of the history: `1.342076 s`. */
  readonly moment: (at: number) => string;
}

/** A longer order is told by its end. */
const STEPS_TOLD_MAX = 6;
/** Only the last operations are listed where there are more. */
const LISTED_MAX = 40;

/** The operations, one a line. */
export function listText({ few, others, object, moment }: Contradiction): string {
  const heading =
    few.length === 1
      ? `No order of the operations on ${object} has a place for this one`
      : `No order of these ${few.length} operations on ${object} gives what they gave`;
  const rest =
    ['', ', and 1 other makes no difference'][others] ?? `, and ${others} others make no difference`;
  const left = Math.max(0, few.length - LISTED_MAX);
  const lines = few.slice(left).map((operation) => {
    const { id, invoked, completed } = operation;
    const returned = completed === null ? 'never returned' : `returned at ${moment(completed)}`;
    return `  ${named(operation)}: called at ${moment(invoked)}, ${returned} [${id}]`;
  });
  const before = left === 0 ? [] : [`  ${left} operations before these:`];
  return [`${heading}${rest}:`, ...before, ...lines].join('\n');
}

/** The order that worked, the return that it does not survive, and why no other order does: a few sentences, in this order. */
export function storyOf(contradiction: Contradiction): readonly string[] {
  const { last, moment } = contradiction;
  const at = moment(last.failing.completed ?? 0);
  const name = named(last.failing);
  const told =
    last.steps.length === 0
      ? [`At ${at} ${name} returned, and no order is left`]
      : [
          `Until ${at} one order explains every answer: ${orderText(contradiction)}.`,
          `Then ${name} returned, and no order is left`,
        ];
  return [
    ...told.slice(0, -1),
    `${told.at(-1) ?? ''}: ${reasonText(contradiction)}.`,
    [...originText(contradiction), 'A single copy of the data does not answer like this.'].join(' '),
  ];
}

/** `write 1 (c1), then write 2 (c2); key k1 then holds 2`. */
function orderText({ last: { steps }, model, object }: Contradiction): string {
  const told = steps.slice(-STEPS_TOLD_MAX).map(({ operation }) => named(operation));
  const left = steps.length - told.length;
  if (left > 0) told.unshift(`${left} others`);
  return `${told.join(', then ')}; ${object} then ${holdsText(model, [steps.at(-1)?.state ?? model.initial])}`;
}

/** What real time says of its place, and what it must have found there. */
function reasonText(contradiction: Contradiction): string {
  const { model, object, few, last } = contradiction;
  const { failing, found = [] } = last;
  const before = few.filter(({ completed }) => completed !== null && completed < failing.invoked);
  const latest = before.toSorted((a, b) => (b.completed ?? 0) - (a.completed ?? 0))[0];
  const place =
    latest === undefined
      ? 'wherever it is put,'
      : `it was called after ${named(latest)} had returned, so it comes later in every order, and there`;
  if (isOfOne(model, failing))
    return few.length === 1 ? neverThere(failing) : `${place} ${object} ${notHeld(failing)}`;
  if (found.length === 0) return `${place} something else no longer fits`;
  const fits = found.some((state) => model.step(state, failing) !== undefined);
  return `${place} ${object} ${holdsText(model, found)}${fits ? '; where that fits it, the others no longer fit' : ''}`;
}

/** Whether a single operation put there what this one gives: no sum, and nothing that was read in several places. */
export function isOfOne(model: Model, operation: Operation): boolean {
  const isWhole = model.apart === undefined && model.isIndivisible !== true && operation.steps === undefined;
  return isWhole && model.reads(operation);
}

/** Operations that are left out may have put other things there, but not this. */
function notHeld({ result }: Operation): string {
  return result === null ? 'is not empty' : `does not hold ${valueText(result ?? null)}`;
}

function neverThere({ result }: Operation): string {
  return `nobody had put ${valueText(result ?? null)} there by then`;
}

/** Where the answer of a read was from. */
function originText({ model, few, last: { failing }, origin }: Contradiction): string[] {
  if (!isOfOne(model, failing)) return [];
  if (origin === undefined) return few.length === 1 ? [] : ['Only at the very beginning it was.'];
  return origin.invoked > (failing.completed ?? Infinity)
    ? [`That came only later, by ${named(origin)}.`]
    : [`What it read was from ${named(origin)} and had been replaced by then.`];
}

/** `holds 2 or 3`, `is held`. */
function holdsText(model: Model, states: readonly unknown[]): string {
  const texts = states.map((state) => model.describe(state)).join(' or ');
  return `${model.name === 'mutex' ? 'is' : 'holds'} ${texts}`;
}

/** `read 2 (c3)`. */
export function named(operation: Operation): string {
  const who = /^\d+$/.test(operation.process) ? `process ${operation.process}` : operation.process;
  return `${operationText(operation)} (${who})`;
}
