/** Reads the Prepares and Accepts in the row of one acceptor. */
import { PasteError, quoteWhole } from '../../../scenarios/given-logs/pasted/lines.ts';
import { ACCEPTOR_STEPS_MAX } from '../acceptors.ts';
import { BALLOT, cleanValue, NOT_A_VALUE, NOTHING, PAIR, VALUE } from './words.ts';

export interface TypedStep {
  readonly ballot: string;
  readonly value: string | undefined;
}

/** A pair is a ballot only within the brackets of a step, or after a Prepare. */
const STEP_BALLOT = String.raw`(?<=[([<] ?|(?:prepare|promised?|p) ?)${PAIR.replaceAll(/\?<\w+>/g, '?:')}|${BALLOT}`;
const OPEN = String.raw` ?[([<]?? ?(?:(?:n|b|ballot) ?= ?)?`;
const CLOSE = String.raw`(?: ?[)\]>])?`;
const PREPARE = String.raw`(?:prep(?:are)?|promised?|p)${OPEN}(?<prepared>${STEP_BALLOT})(?![\p{L}])${CLOSE}`;
/** In `a1 p2`, the second step is not a value. */
const BEFORE_VALUE = String.raw`(?<marker>v)(?=[\p{L}\d"'=])=?| ?[,:=/] ?(?:v(?:alue)? ?= ?)?| (?![pa] ?\d|prep|acc)(?:v(?:alue)? ?= ?)?|\(|(?=\p{L})`;
const ACCEPT = String.raw`(?:(?:accept(?:ed)?|acc|a)${OPEN}|[([<] ?)(?<ballot>${STEP_BALLOT})(?:(?:v| ?[,:=/]? ?)(?<asked>\?)|(?:${BEFORE_VALUE})(?<value>${VALUE}))${CLOSE}`;
/** An Accept without a ballot, such as `aX`, belongs to the Prepare before it. */
const BARE_ACCEPT = String.raw`a(?!cc)(?<bare>\p{L})(?![\p{L}\d])`;
const REJECTED = String.raw`(?<rejected> ?[([]?(?:reject(?:ed)?|refused|denied|ignored|dropped|lost|nack|[✗✘])[)\]]?)?`;
/** A restart changes nothing, because an acceptor stores its state. */
const EVENT = String.raw`[([]?(?<event>crash(?:e[sd])?|reboots?|restarts?|recovers?)\b[)\]]?`;
const STEP = new RegExp(
  String.raw`[\s,;|.>→-]*(?:(?:${PREPARE}|${ACCEPT}|${BARE_ACCEPT})${REJECTED}|${EVENT})`,
  'giuy',
);
const FIRST_STEP = new RegExp(String.raw`^[\s|[]*(?:(?:prep(?:are)?|p)${OPEN}\d|a ?[(<]?\d)`, 'i');

const EXAMPLE = 'Write “p2” for Prepare 2, and “a2vB” for Accept 2 with the value B.';

/** True if the row cannot be a state: it starts with a short step or a Prepare, or it has two steps of one kind. */
export function isRowOfSteps(text: string): boolean {
  const steps = [...text.matchAll(STEP)].map(({ groups = {} }) => groups);
  return (
    FIRST_STEP.test(text) ||
    ['value', 'prepared'].some((kind) => steps.filter((groups) => groups[kind]).length > 1)
  );
}

/**
 * True if the rows are steps. `promise(1) accept(1, x)` is written like two messages, and not like a state.
 *
 * @throws PasteError if such a row would be legal only as a state.
 */
export function areSteps(rows: readonly { readonly number: number; readonly body: string }[]): boolean {
  if (rows.some(({ body }) => isRowOfSteps(body))) return true;
  const calls = rows.filter(({ body }) => /\bpromise ?\(/i.test(body) && /\baccept ?\(/i.test(body));
  for (const { number, body } of calls) {
    const [first, second] = (body.match(/(?<=\( ?)\d[\w.]*/g) ?? []).map((ballot) =>
      Number(ballot.replace(/\p{L}+/u, '')),
    );
    if (/^\W*promise/i.test(body) && Number(first) > Number(second))
      throw new PasteError(
        number,
        `${quoteWhole(body)} may be a state or two steps. Write a state as in “promised 3, accepted (2, x)”, and steps as in “prepare(3) accept(2, x)”.`,
      );
  }
  return calls.length > 0;
}

/** Returns whether the steps write a `v` before the value, as `a1vB` does and `a1foo` does not. Undefined if they do not show it. */
export function findValueMarker(rows: readonly string[]): boolean | undefined {
  const steps = rows.flatMap((row) => [...row.matchAll(STEP)]).filter(([step]) => /\d\p{L}/u.test(step));
  const marked = steps.flatMap(({ groups: { marker, value } = {} }) =>
    value === undefined || mayStartWithV(marker, value) ? [] : marker !== undefined,
  );
  return new Set(marked).size === 1 ? marked[0] : undefined;
}

/** The value of `a1vine` may be vine or ine. */
function mayStartWithV(marker: string | undefined, value: string): boolean {
  return marker !== undefined && /^[aeiouy]\p{Ll}/u.test(value);
}

export interface TypedRow {
  readonly steps: readonly TypedStep[];
  /** The ballots of the Accepts whose value is a question mark. They are not among the steps. */
  readonly asked: readonly string[];
  /** The requests that the row marks as rejected, and the restarts. */
  readonly skipped: readonly string[];
}

/** @param hasMarker The result of `findValueMarker`. */
export function readSteps(line: number, row: string, hasMarker: boolean | undefined): TypedRow {
  const text = row.replace(/^\s*[[{](?!\d)(.*)[\]}]\s*$/, '$1');
  const matches = [...text.matchAll(STEP)];
  const rest = text
    .slice(matches.map(([whole]) => whole).join('').length)
    .replaceAll(/^[\s,;|.]+|[\s,;|.]+$/g, '');
  if (rest !== '' && !NOTHING.test(rest))
    throw new PasteError(line, `${quoteWhole(rest)} was not understood. ${EXAMPLE}`);
  if (matches.length > ACCEPTOR_STEPS_MAX)
    throw new PasteError(
      line,
      `this row has ${matches.length} steps, but the limit is ${ACCEPTOR_STEPS_MAX}.`,
    );
  const typed = { steps: [] as TypedStep[], asked: [] as string[], skipped: [] as string[] };
  let lastPrepared: string | undefined;
  for (const { 0: whole, groups = {} } of matches) {
    const step = whole.replace(/^[\s,;|.>→-]+/, '');
    lastPrepared = groups['prepared'] ?? lastPrepared;
    const ballot = (groups['ballot'] ?? lastPrepared)?.replaceAll(' ', '').replace(/^\W(.*)\W$/, '($1)');
    const word = groups['value'] ?? groups['bare'];
    const isAmbiguous = word !== undefined && mayStartWithV(groups['marker'], word) && !step.includes('=');
    if (isAmbiguous && hasMarker === undefined)
      throw new PasteError(
        line,
        `${quoteWhole(step)} is ambiguous: its value may be “v${word}” or “${word}”. Write it as in “accept(${ballot}, v${word})”.`,
      );
    if (NOT_A_VALUE.test(word ?? '') || NOTHING.test(word ?? ''))
      throw new PasteError(line, `${quoteWhole(step)} was not understood. ${EXAMPLE}`);
    const value = isAmbiguous && !hasMarker ? `${groups['marker']}${word}` : word;
    if (groups['rejected'] ?? groups['event']) typed.skipped.push(step);
    else if (ballot === undefined)
      throw new PasteError(line, `${quoteWhole(step)} has no ballot. ${EXAMPLE}`);
    else if (groups['asked']) typed.asked.push(ballot);
    else typed.steps.push({ ballot, value: value && cleanValue(value) });
  }
  return typed;
}
