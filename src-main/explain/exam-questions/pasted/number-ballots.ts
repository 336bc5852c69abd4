/** Orders the ballots of a question, however it writes them. */
import { PasteError, quote } from '../../../scenarios/given-logs/pasted/lines.ts';
import type { Ballot } from '../acceptors.ts';

/** The text is a whole number, or has the form `3.1`, `3.n1` or `(3,1)`. */
export interface TypedBallot {
  readonly line: number;
  readonly text: string;
}

export interface BallotNumbering {
  readonly toBallot: (text: string) => Ballot;
  readonly formatBallot: (ballot: Ballot) => string;
  /** True if the ballots are pairs of a round and a proposer. */
  readonly hasRounds: boolean;
}

/** The ballot `3.1` is the number 3,001. */
const PROPOSERS_PER_ROUND = 1_000;
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Numbers the ballots in their order, so that two have consecutive numbers only if no ballot fits between them. */
export function numberBallots(typed: readonly TypedBallot[]): BallotNumbering {
  const model = typed.find(({ text }) => split(text).proposer !== '');
  if (model === undefined) return { toBallot: Number, formatBallot: String, hasRounds: false };
  const style = getStyle(model.text);
  const hasBrackets = model.text.startsWith('(');
  // A whole number can be used beside `3.1`, as the start of its round.
  const other = typed.find(({ text }) =>
    /^\d+$/.test(text)
      ? text !== '0' && (hasBrackets || style !== '')
      : getStyle(text) !== style && !/^\W?0\W0/.test(text),
  );
  if (other)
    throw new PasteError(
      other.line,
      `the ballots ${quote(other.text)} and ${quote(model.text)} cannot be compared. Write all ballots in one way.`,
    );
  return {
    toBallot(text) {
      const { round, proposer } = split(text);
      const position = /\d|^$/.test(proposer)
        ? Number(proposer.replace(/\D+/, ''))
        : LETTERS.indexOf(proposer.toUpperCase()) + 1;
      return round * PROPOSERS_PER_ROUND + position;
    },
    formatBallot(ballot) {
      const [round, position] = [Math.floor(ballot / PROPOSERS_PER_ROUND), ballot % PROPOSERS_PER_ROUND];
      const proposer = style === '@' ? (LETTERS[position - 1] ?? position) : `${style}${position}`;
      return hasBrackets ? `(${round},${proposer})` : `${round}.${proposer}`;
    },
    hasRounds: true,
  };
}

function split(text: string): { round: number; proposer: string } {
  const [round = '', proposer = ''] = text.match(/[\p{L}\d]+/gu) ?? [];
  return { round: Number(round), proposer };
}

/** Returns the letters before the number of the proposer, or `@` if the proposer is a letter. */
function getStyle(text: string): string {
  const { proposer } = split(text);
  return /\d/.test(proposer) ? proposer.replace(/\d+/, '') : '@';
}
