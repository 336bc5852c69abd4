/** The words that name the parts of an acceptor's state, in a row or in the header of a table. */

/** `proposal` announces a ballot and a value, in either order. */
export type Field = 'promise' | 'ballot' | 'value' | 'proposal';

const LATEST = '(?:(?:highest|largest|max|last|latest) ?)?';
const ACCEPTED = '(?:accept(?:ed|s)?|voted?)';
const NUMBER = '(?:ballot|proposal|round|number|num|id|seq|sequence)';
/** The usual words, and the variables of well-known descriptions of Paxos. A single letter needs a sign after it. */
const FIELD_WORDS: Readonly<Record<Field, string>> = {
  promise: `${LATEST}(?:promis(?:ed|es?)|prepare[ds]?)(?: ?(?:${NUMBER}|n))*|${LATEST}(?:${NUMBER} ?){1,3}(?:promised|prepared|seen)|min ?(?:proposal|ballot)|(?:max|next) ?bal|ballot ?num|n ?[ph]|rnd|p(?= ?[=:])`,
  value: `${LATEST}(?:${ACCEPTED} ?)?val(?:ue)?(?: accepted)?|v ?a|v ?val|v(?= ?[=:])`,
  ballot: `${LATEST}(?:${ACCEPTED} ?)?(?:${NUMBER} ?){0,2}${NUMBER}(?: accepted)?|accepted ?n|max ?v ?bal|n ?a|v ?rnd|[nb](?= ?[=:])`,
  proposal: `${LATEST}${ACCEPTED}`,
};
const FIELDS = Object.keys(FIELD_WORDS) as Field[];

/** The source of a pattern with a named group for each field. */
export const FIELD_PATTERN = FIELDS.map(
  (field) => `(?<${field}>${FIELD_WORDS[field].replaceAll(' ?', '[ _]?')})(?![\\p{L}\\d])`,
).join('|');
const TITLE = new RegExp(String.raw`(?<![\p{L}\d])(?:${FIELD_PATTERN})`, 'giu');
/** As in `(ballot, value)`, `(n, v)` and `((round, proposer), value)`. */
const LEGEND = /[(<[](?:[\p{L}_ ]+|\([^()]*\))(?:,(?:[\p{L}_ ]+| ?\([^()]*\)))+[)>\]]/u;
const ROUND_AND_PROPOSER =
  /\(?round(?: number)?(?:, ?|\.)(?:(?:proposer|server|node|process)(?:[ _]?id)?|p?id)\)?/gi;

export function getField(token: RegExpExecArray | undefined): Field | undefined {
  return FIELDS.find((field) => token?.groups?.[field] !== undefined);
}

/**
 * Reads the header of a table, or a sentence that gives the order of the fields.
 *
 * @returns `rest` is the text without those fields. Undefined unless there are at least two fields and no data.
 */
export function readColumns(text: string): { columns: Field[]; rest: string } | undefined {
  const plain = text.replaceAll(ROUND_AND_PROPOSER, 'ballot');
  const [legend] = LEGEND.exec(plain) ?? [];
  const titles = legend?.replaceAll(/\b([nbvp])\b/g, '$1:') ?? plain;
  const columns = [...titles.matchAll(TITLE)].flatMap((token) => getField(token) ?? []);
  const isSentence = legend !== undefined || /\.\s*$|:\s*$/.test(text);
  const distinct = columns.filter((field, at) => !isSentence || field !== columns[at - 1]);
  if (distinct.length < 2 || /[\d?]/.test(text) || new Set(distinct).size < distinct.length) return undefined;
  if (legend === undefined)
    return { columns: distinct, rest: isSentence ? text : text.replaceAll(TITLE, '') };
  return { columns: distinct, rest: plain.replace(legend, `value format ${titles.replaceAll(TITLE, '')}`) };
}
