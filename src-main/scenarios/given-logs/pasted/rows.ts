/** Splits a line into a name, entries and a remark, without deciding whether it is a log. */
import type { Line } from './lines.ts';
import {
  DOWN,
  EMPTY_LOG,
  HEADING,
  INDEX_TITLE,
  LAST_INDEX,
  LAST_TERM,
  NO_ENTRY,
  NODE_NAME,
  NUMBERED_NAME,
  SHORT_NAME,
  STATUS,
  TRAILING_REMARK,
  UNKNOWN,
  VARIABLE,
} from './words.ts';

export interface Row extends Line {
  /** Empty if the row has none. */
  readonly name: string;
  /** True if a colon, an arrow or the border of a cell ends the name. */
  readonly hasColon: boolean;
  /** The text of the entries, and its words. */
  readonly body: string;
  readonly words: readonly string[];
  /** Everything that is neither the name nor an entry, such as `(leader)`. */
  readonly remark: string;
  /** True if the row is about a node, but has a question mark or only a remark in place of its entries. */
  readonly lacksLog: boolean;
}

/** A number, or a pair of numbers such as `10.1`. */
export const ENTRY = /^\d+(?:[./:@]\d+)?$/;
const SEPARATORS = /[\s,;|()[\]{}<>"'“”、]+/;
const COMMENT = /(?:(?:^|\s)(?:#(?!\d)|\/\/|%|(?:<-+|←|--) (?=[\d ]*\p{L}{3}))).*/u;
const BRACKETED_REMARK = /(?<=[\d\]_-][\s|,;]*)[([]\p{L}(?!\d)[^()[\]]*[)\]][\s|,;.]*$/u;
const LEADING_REMARK = /^\s*(?:\(\p{L}{2}[^()]*\)|(?:leader|follower|candidate),)(?=[\s,]*[\d[_])/iu;
/** A line of debug output has other variables around the log. */
const LABELLED_LOG =
  /\b(?:log|terms|entries)["']?\s*[:=]?\s*(\[[\d\s,]*\]|(?<=[,;] log:? )(?:\d[\d ,]*|_)$)/i;
const UNKNOWN_LOG = new RegExp(
  String.raw`^[\s|[(]*(?:\?+|${UNKNOWN}|(?=${DOWN}))(?:[\s|\])_.]*$|(?<![\s|[(])[\])]?[\s,]+(?=\(?\p{L})|(?=${DOWN}))`,
  'iu',
);
const LAST_ENTRY_NUMBER = new RegExp(
  String.raw`(?<!(?:commit|next|match)\w* ?)(?:(?<index>${LAST_INDEX}|\bindex)|${LAST_TERM}|term)(?: is| of)?[ :=]*\d+|(?<count>\d+) entries`,
  'giu',
);
const SUBJECT = new RegExp(String.raw`^\W*(\p{L}+(?: \d+)?)(?: \(.*\))?:|(?<![\p{L}\d])(${SHORT_NAME})`, 'u');

/** The name before the variables in a line of debug output, as in `node=1 term=3 log=[1 3]`. */
const DEBUG_NAME = /^\s*(?!term|commit)(\p{L}+[= ]?\d+),?\s+(?=\w+=)(?=.*\blog=\[)/iu;

/** The ways in which a name ends, in the order in which they are tried. */
const CELL_NAME = /^[\s|]*(\p{L}[^\d\t|:=[]*(?:\d+[^\d\t|:=[]*)?)(?:: *)?[\t|]/u;
const COLON_NAME =
  /^(?![\s|([]*\d+[\s,|]+[^\s:=])((?:[^:=[(]|\([^()]*\)|(?<=\p{L})\[[^\]]*\])*?)(?::=?|=>?)/u;
const ARROW_NAME = /^\s*(?!T\d)(\p{L}+ ?\d?) *(?:->|→)/u;
const LIST_NUMBER = /^\s*(\d+[.)](?=\s)|[([]\d+[)\]](?=\s+\d))/;
const WORDS =
  /^[\s,|({"']*(?!T\d+[\s,>→-]+T\d)\p{L}[\p{L}\d_#'’-]*(?:[.)]|(?<=[ (](?:for|of|in) term) \d+| \(\p{L}[^()]*\)| (?!T\d)\p{L}[\p{L}\d'’]*)*/u;

/** One statement can hold several logs, as in `S1, S2: 1 1` and `[[1, 1], [1]]`. */
export function readRows(lines: readonly Line[]): Row[] {
  const isOnlyLine = lines.filter(({ text }) => /\d\W+\d/.test(text)).length === 1;
  return lines.flatMap(({ number, text }) => {
    const [remark = ''] = COMMENT.exec(text) ?? [];
    const plain = text
      .slice(0, text.length - remark.length)
      .replace(/^\s*(?:[-*•▪◦]\s+(?=\S)|\d+[.)]\s+(?=\p{L}+ ?\d+:))?(?:logs\s*[:=](?=\s*\S))?/iu, '');
    return splitLogs(plain, isOnlyLine)
      .map((part) => ({ number, text, ...readRow(part, remark.trim()) }))
      .flatMap((row) =>
        (row.words.length > 0 || row.lacksLog ? splitNames(row.name) : [row.name]).map((name) => ({
          ...row,
          name,
        })),
      );
  });
}

function splitLogs(text: string, isOnlyLine: boolean): string[] {
  const lists = text.replace(/^\s*(?:\w+\s*=\s*)?\[(?=\s*\[)/, '').match(/[^[\]]*\[[^[\]]*\]/g) ?? [];
  const [first = '', ...others] = lists;
  const isEachNamed = others.every((list) => /^[\s,;]*["']?\p{L}[\p{L}\d ]*["']?\s*[:=]/u.test(list));
  // `[1][1][2]` is one log, and `S1: [1, 1] [2, 1]` is one log of pairs.
  const isList =
    isOnlyLine && !/\p{L}/u.test(first) && others.some((list) => !/^\s*\[\s*\d+\s*\]$/.test(list));
  return others.length > 0 && (isEachNamed || isList) ? lists : [text];
}

/** Nodes with the same log can share a line, as in `S1, S2: 1 1` and `S3 to S5: 1`. */
function splitNames(name: string): string[] {
  const [, prefix = '', from, to] = /^(\p{L}+ ?)(\d) ?(?:\p{Pd}|to|\.\.+) ?\1?(\d)$/u.exec(name) ?? [];
  if (Number(from) < Number(to))
    return Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => `${prefix}${Number(from) + at}`);
  const names = name.split(/,? and | ?[,/&+] ?/);
  return names.every((one) => NODE_NAME.test(one)) ? names : [name];
}

function readRow(text: string, comment: string): Omit<Row, keyof Line> {
  const join = (...parts: string[]): string =>
    [...parts, comment]
      .map((part) => part.replaceAll('|', '').trim())
      .filter(Boolean)
      .join(' ');
  const withoutLog = { hasColon: true, body: '', words: [], lacksLog: true };
  const subject = findSubjectOfLastEntry(text);
  if (subject !== undefined)
    return { ...withoutLog, name: subject, remark: join(text.replace(`${subject}:`, '')) };
  const { label, hasColon, rest } = splitName(text.replace(EMPTY_LOG, '_'));
  const name = cleanName(label);
  const [unknown] = hasColon || name === '' || NODE_NAME.test(name) ? (UNKNOWN_LOG.exec(rest) ?? []) : [];
  if (unknown !== undefined)
    return { ...withoutLog, name, remark: join(rest.replace(/^[\s|]*(?:\?+|[[(]\?+[\])])|_/, '')) };
  const [before, entries, after] = splitEntries(rest, hasColon);
  const body = entries
    .replaceAll(/(?<=\d)\.(?:0\b|\s*$)|(?<=[\])-])\.\s*$|(?<=^|[\s,|[(])T(?=\d+\b)/gi, '')
    .replaceAll(/(?<=\d),? (?:and|und|et|->|→) (?=\d)/g, (word) => (/[>→]/.test(word) ? ' ' : ', '));
  const words = body.split(SEPARATORS).filter(Boolean);
  return {
    name,
    hasColon,
    body,
    words: words.length === 0 && /[[({]\s*[\])}]/.test(body) ? ['_'] : words,
    remark: join(before, after),
    lacksLog: false,
  };
}

/** Returns the node of a statement such as `A: last index 6, last term 2`, which has no entries. */
function findSubjectOfLastEntry(text: string): string | undefined {
  const numbers = [...text.matchAll(LAST_ENTRY_NUMBER)].map(
    ({ groups }) => groups?.['index'] ?? groups?.['count'],
  );
  const [, label, inner] = SUBJECT.exec(text) ?? [];
  const subject = label ?? inner;
  if (subject === undefined || !numbers.some(Boolean) || numbers.every(Boolean) || text.includes('?'))
    return undefined;
  const rest = text
    .replace(subject, '')
    .replaceAll(LAST_ENTRY_NUMBER, '')
    .replaceAll(/commit\D*\d+/gi, '');
  return /\d|\[\s*\]/.test(rest) ? undefined : subject;
}

/** Returns the text before the entries, the entries, and the text after them. */
function splitEntries(text: string, hasColon: boolean): [string, string, string] {
  const labelled = LABELLED_LOG.exec(text);
  if (labelled)
    return [
      text.slice(0, labelled.index),
      labelled[1] ?? '',
      text.slice(labelled.index + labelled[0].length),
    ];
  const [before = ''] = LEADING_REMARK.exec(text) ?? [];
  const rest = text.slice(before.length);
  const ends = [
    BRACKETED_REMARK,
    ...(/\d/.test(rest) ? [STATUS] : []),
    ...(hasColon ? [TRAILING_REMARK] : []),
  ];
  const end = Math.min(...ends.map((pattern) => pattern.exec(rest)?.index ?? rest.length));
  return [before, rest.slice(0, end), rest.slice(end)];
}

function splitName(text: string): { label: string; hasColon: boolean; rest: string } {
  const [ended, label = ''] =
    DEBUG_NAME.exec(text) ?? CELL_NAME.exec(text) ?? COLON_NAME.exec(text) ?? ARROW_NAME.exec(text) ?? [];
  if (ended !== undefined)
    return { label: label.replace('=', ' '), hasColon: true, rest: text.slice(ended.length) };
  // The number in "Server 1 has" must not end the name.
  const joined = text.trimStart().replace(NUMBERED_NAME, (name) => name.replace(' ', '_'));
  const { length } = (LIST_NUMBER.exec(joined) ?? WORDS.exec(joined))?.[0] ?? '';
  return { label: text.trimStart().slice(0, length), hasColon: false, rest: joined.slice(length) };
}

function cleanName(label: string): string {
  const name = label
    .replaceAll(/[|{}"“”]|(?<![\p{L}\d])'|'(?!s\b)/gu, '')
    .replaceAll(/\s+/g, ' ')
    .replace(/^[ ,]*(?:(?:the )?log (?:of|on|at) )?/i, '')
    .replace(/(?:['’]s|[ .](?:is|has|holds|contains|the|an|a(?= .)|log|entries|with|terms))*[ .]*$/i, '')
    .replace(/^[([]?(\d+)[)\]]?$/, 'Node $1')
    .replace(/^([^(]*)\)$/, '($1)');
  return NO_ENTRY.test(name) ? '' : name;
}

/** True if the row has at least one number, and no word that cannot be an entry. */
export function hasOnlyEntries({ words }: Row): boolean {
  return (
    words.some((word) => ENTRY.test(word)) && words.every((word) => ENTRY.test(word) || NO_ENTRY.test(word))
  );
}

/** True if the row says that it has no entries, as `-` and `[]` do. */
export function isMarkedEmpty({ words }: Row): boolean {
  return words.length > 0 && words.every((word) => NO_ENTRY.test(word));
}

/** True if the name is that of a heading or a variable, and not that of a node. */
export function isKnownText(row: Row): boolean {
  const { name } = row;
  // Q starts a question, unless a log follows.
  if (
    /^q\d*(?: \(.*\))?$/i.test(name) &&
    row.hasColon &&
    (hasOnlyEntries(row) || isMarkedEmpty(row) || row.lacksLog)
  )
    return false;
  return HEADING.test(name) || VARIABLE.test(name) || INDEX_TITLE.test(name);
}
