/** The patterns that both forms of a question on acceptors use. */
import { DOWN, UNKNOWN, UP } from '../../../scenarios/given-logs/pasted/words.ts';

/** A proposer within a ballot, such as `2`, `n2` or `B`. */
const PROPOSER = String.raw`\d{1,3}|\p{L}{1,8}\d{1,3}|[A-Z]`;
/** A whole number, or a round and a proposer, as in `3.1` and `3.n1`. */
export const BALLOT = String.raw`\d{1,9}(?:\.(?:${PROPOSER})(?![\d])(?<!\.[aApP]\d+(?=v|[A-Z])))?(?!\.?\d)`;
/** A round and a proposer in brackets, as in `(3, 1)`. A ballot and a value can look the same. */
export const PAIR = String.raw`[(<[] ?(?<round>\d{1,9}) ?, ?(?<proposer>${PROPOSER}) ?[)>\]]`;
const WORD = String.raw`-?[\p{L}\p{N}_$]+(?:[.'’-][\p{L}\p{N}]+)*['’]?`;
/** A word, a number, an assignment such as `x=5`, or any text in quotation marks. */
export const VALUE = String.raw`"[^"]*"|'[^']*'|“[^”]*”|‘[^’]*’|\p{L}[\p{L}\d_]* ?(?::?=|←) ?${WORD}|${WORD}`;
/** Says that an acceptor has no promise, no ballot or no value. */
export const NOTHING = /^(?:none|nothing|null|nil|empty|undefined|bot|bottom|n\/a|-1|_+|\p{Pd}+|[⊥∅Ø])$/iu;

/** The source of a pattern for an acceptor that the proposer has not heard from. */
export const SILENT = String.raw`(?:(?:does|do|did|has|have) ?n[o'’]t|no|never) (?:yet )?(?:repl(?:y|ied)|respon(?:se|d|ded)|answer(?:ed)?)|silent|time[sd] out`;
/** A word about an acceptor or a request, which is a value only in quotation marks. */
export const NOT_A_VALUE = new RegExp(
  `^(?:${DOWN}|${UP}|${UNKNOWN}|${SILENT}|reject(?:s|ed)?|refuse[sd]?|denied|ignored|dropped|lost|nack(?:ed)?|not?|never|only|maybe|chosen|pending|ok)$`,
  'i',
);

/** Removes the quotation marks of a value, or the spaces of an assignment. */
export function cleanValue(value: string): string {
  return /^["'“‘](.*)["'”’]$/.exec(value)?.[1] ?? value.replaceAll(' ', '');
}

/** A proposal as it was typed. The ballots of a question can be compared only when all are known. */
export interface TypedProposal {
  readonly ballot: string;
  readonly value: string;
}
