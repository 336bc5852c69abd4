/** Decides for each line whether it belongs to an acceptor, holds the titles of columns, or is a remark. */
import { PasteError, quoteWhole, type Line } from '../../../scenarios/given-logs/pasted/lines.ts';
import type { Remark } from '../../../scenarios/given-logs/pasted/remarks.ts';
import {
  DOWN,
  getNamePattern,
  HEADING,
  LIST_MARKER,
  SHORT_NAME,
  UNKNOWN,
} from '../../../scenarios/given-logs/pasted/words.ts';
import { readColumns, type Field } from './fields.ts';
import { PAXOS_GRAMMAR } from './read-remarks.ts';
import { isRowOfSteps } from './read-steps.ts';
import { listStatements } from './split-statements.ts';
import { NOTHING, SILENT } from './words.ts';

export interface AcceptorRow {
  /** The position of its line in the pasted text, starting at 1. */
  readonly number: number;
  /** Empty if the row has none. */
  readonly name: string;
  /** A word such as `replies` between the name and the body. */
  readonly verb: string;
  readonly body: string;
}

export interface AcceptorSelection {
  readonly rows: readonly AcceptorRow[];
  readonly columns: readonly Field[] | undefined;
  /** The line that gives the columns. */
  readonly header: string;
  readonly remarks: readonly Remark[];
}

const NAMES = String.raw`${SHORT_NAME}(?:(?:,| and|, and| &) ${SHORT_NAME})*`;
/** The ways in which a row is named, in the order in which they are tried. Without a sign, `P1` is a step, and `A` may be an article. */
const SIGNED_ROW = new RegExp(
  String.raw`^"?(${NAMES}|[\p{L}\d]+)"? ?(?::|=(?= ?(?:[([<{?]|none))|->|→|\||\t)(.*)`,
  'u',
);
const PLAIN_ROW = new RegExp(
  String.raw`^(?![Ppa]\d|[AI] (?!has|acc|promis|repl|no[nt])\p{Ll}{2})(${NAMES})(?: \p{Pd}(?= +\S))?((?:[ ,;(]|$).*)`,
  'u',
);
/** A line of only names. `P1` is more likely a step. */
const COLUMN_NAMES = new RegExp(
  String.raw`^(?:${SHORT_NAME}[\s|]+){2,}${SHORT_NAME}[\s|]*$(?<!P\d+[\s|]*)`,
  'u',
);
const OTHER_ROLE = /^(?:proposer|learner|client|leader|slot|instance|time)(?!\p{L}{2})/iu;
/** Variables whose names look like those of acceptors. */
const FIELD_NAME = /^(?:[nv]_?[pah]|[nv]|promised?|accepted|value|ballot)$/i;
/** A verb that only introduces the state. */
const REPORTS =
  /^\s*(?:repl(?:ies|ied)|respond(?:s|ed)|answer(?:s|ed)|reports|reported|returns|holds|stores)(?: with| that)?:? (?=\S)/i;
const UNKNOWN_BODY = new RegExp(
  String.raw`^[\s|([]*(?:\?[\s|?,]*|(?:state )?(?:${UNKNOWN})|(?<absent>${DOWN}|${SILENT}))[\s|)\].]*$`,
  'i',
);

export function selectAcceptors(lines: readonly Line[]): AcceptorSelection {
  const parts = listStatements(lines).map((line) => ({ ...line, rows: readRows(line.number, line.text) }));
  const named = findSeries(parts.flatMap(({ rows }) => rows).filter(({ name }) => name !== ''));
  const rows: AcceptorRow[] = [];
  const remarks: Remark[] = [];
  let [columns, header]: [Field[] | undefined, string] = [undefined, ''];
  for (const { number, text, remark, rows: candidates } of parts) {
    const own = candidates.filter((row) => (named.length > 0 ? named.includes(row) : isData(row.body)));
    if (own.length < candidates.length && (own.length > 0 || candidates.some(({ body }) => isData(body))))
      throw new PasteError(
        number,
        `it is not clear whether ${quoteWhole(text)} is an acceptor. If so, name it like the others. If not, delete this line.`,
      );
    const titles: ReturnType<typeof readColumns> =
      own.length === 0 && columns === undefined ? readColumns(text) : undefined;
    if (titles) [columns, header] = [titles.columns, text];
    if (own.length === 0)
      remarks.push({ number, text: `${titles?.rest ?? text} ${remark}`, ...(titles && { original: text }) });
    for (const row of own) remarks.push({ number, text: remark, owner: rows.push(row) - 1 });
  }
  return { rows, columns, header, remarks: remarks.filter(({ text }) => /[^\s|,;]/.test(text)) };
}

/** Returns `absent` for an acceptor that is down or silent, and `unknown` for a question mark. */
export function readMissingState(body: string): 'absent' | 'unknown' | undefined {
  const match = UNKNOWN_BODY.exec(body);
  return match ? (match.groups?.['absent'] ? 'absent' : 'unknown') : undefined;
}

/** Returns a row for each name of the line, or none if the line is a sentence, an answer choice, a heading or about another role. */
function readRows(number: number, text: string): AcceptorRow[] {
  if (text === '' || LIST_MARKER.test(text) || OTHER_ROLE.test(text)) return [];
  const signed = SIGNED_ROW.exec(text);
  const [, names = '', rest = text] = signed ?? PLAIN_ROW.exec(text) ?? [];
  const [verb = ''] = REPORTS.exec(rest) ?? [];
  const body = rest.slice(verb.length);
  // Q starts a question, unless a state follows.
  if (
    HEADING.test(text) &&
    !(/^Q\d*$/.test(names) && (isData(body) || (signed && !/\p{L}.*\?$/u.test(body))))
  )
    return [];
  if (COLUMN_NAMES.test(text))
    throw new PasteError(
      number,
      `${quoteWhole(text)} gives each acceptor a column. Write one line for each acceptor.`,
    );
  if (FIELD_NAME.test(names) && !(/^[NV]$/.test(names) && isData(body)))
    return [{ number, name: '', verb: '', body: text }];
  if (PAXOS_GRAMMAR.questionWords.has(names.toLowerCase())) return [];
  const isSentence =
    !signed && body.trim() !== '' && !/\d|accept|promis|\bno(?:ne|thing)\b/.test(body) && !isData(body);
  if (names !== '' && (isSentence || (!signed && /^ (?:is|are|was|were)\b/.test(body)))) return [];
  return names.split(/,? and | ?[,&] /).map((name) => ({ number, name, verb, body }));
}

/** Returns the largest group of rows with similar names. A lone `A` or `Hint:` starts a sentence. */
function findSeries(rows: readonly AcceptorRow[]): AcceptorRow[] {
  const series = [...Map.groupBy(rows, ({ name }) => getNamePattern(name)).values()];
  const [largest = []] = series.sort((a, b) => b.length - a.length);
  return largest.length > 1 || largest.some(({ name, body }) => /\d/.test(name) || isData(body))
    ? largest
    : [];
}

/** True if the text starts like a state or a row of steps, and not like a sentence. */
function isData(body: string): boolean {
  const text = body.trim();
  return (
    NOTHING.test(text.replace(/[.,;]$/, '')) ||
    isRowOfSteps(text) ||
    /^(?:\?+|unknown)$|^\S+@\d|^has (?:not )?(?:promised|accepted)/.test(text) ||
    /^(?:[([<{] ?(?:[^\s,]+,|[)\]>}])|\d[\d.]*[,:]? ?\S+$(?<!points|marks|acceptors:?)|(?:promised?|accepted|n_?[pa]|minProposal) ?[\d=:(])/i.test(
      text,
    )
  );
}
