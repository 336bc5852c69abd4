/** Splits a line into a name, entries and a remark, without deciding whether it is a log. */
import type { Line } from './lines.ts';
import { EMPTY_LOG, NO_ENTRY, NODE_NAME, NUMBERED_NAME, STATUS } from './words.ts';

export interface Row extends Line {
  /** Empty if the row has none. */
  readonly name: string;
  /** True if a colon, an arrow or the border of a cell ends the name. */
  readonly hasColon: boolean;
  /** The text of the entries, and its words. */
  readonly body: string;
  readonly words: readonly string[];
  /** What follows the entries, such as `(leader)`, or the whole line if it is a comment. */
  readonly remark: string;
}

/** A number, or a pair of numbers such as `10.1`. */
export const ENTRY = /^\d+(?:[./:@]\d+)?$/;
const SEPARATORS = /[\s,;|()[\]{}<>"'“”、]+/;
const COMMENT = /(?:(?:^|\s)(?:#(?!\d)|\/\/|%|(?:<-+|←|--) (?=[\d ]*\p{L}{3}))).*/u;
const BRACKETED_REMARK = /(?<=[\d\]][\s|,;]*)[([]\p{L}(?!\d)[^()[\]]*[)\]][\s|,;]*$/u;

/** The name before the variables in a line of debug output, as in `node=1 term=3 log=[1 3]`. */
const DEBUG_NAME = /^\s*(?!term|commit)(\p{L}+[= ]?\d+),?\s+(?=\w+=)(?=.*\blog=\[)/iu;

/** The ways in which a name ends, in the order in which they are tried. */
const CELL_NAME = /^[\s|]*(\p{L}[^\d\t|:=[]*(?:\d+[^\d\t|:=[]*)?)(?:: *)?[\t|]/u;
const COLON_NAME = /^(?![\s|([]*\d+[\s,|]+[^\s:=])((?:[^:=[]|(?<=\p{L})\[[^\]]*\])*?)(?::=?|=>?)/u;
const ARROW_NAME = /^\s*(?!T\d)(\p{L}+ ?\d?) *(?:->|→)/u;
const LIST_NUMBER = /^\s*(\d+[.)](?=\s)|[([]\d+[)\]](?=\s+\d))/;
const WORDS =
  /^[\s,|({"']*(?!T\d+[\s,>→-]+T\d)\p{L}[\p{L}\d_#'’-]*(?:[.)]|(?<=[ (](?:for|of|in) term) \d+| \(\p{L}[^()]*\)| (?!T\d)\p{L}[\p{L}\d'’]*)*/u;

/** One line can hold several logs, as in `S1: 1 1, S2: 1` and `[[1, 1], [1]]`. */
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
        (row.words.length > 0 ? splitNames(row.name) : [row.name]).map((name) => ({ ...row, name })),
      );
  });
}

function splitLogs(text: string, isOnlyLine: boolean): string[] {
  const named = text.split(/(?<=[\d\]):-])[\s,;/|]+(?="?\p{L}+ ?\d"?\s*[:=])/u);
  if (named.length > 1 && named.every((part) => /^[\s{]*"?\p{L}+ ?\d"?\s*[:=]/u.test(part))) return named;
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
  const { label, hasColon, rest } = splitName(text.replace(EMPTY_LOG, '_'));
  const [remark = ''] = BRACKETED_REMARK.exec(rest) ?? (/\d/.test(rest) ? STATUS.exec(rest) : null) ?? [];
  // A line of debug output has other variables around the log.
  const [, listed] = /\b(?:log|terms|entries)["']?\s*[:=]?\s*(\[[\d\s,]*\])/i.exec(rest) ?? [];
  const body = (listed ?? rest.slice(0, rest.length - remark.length))
    .replaceAll(/(?<=\d)\.(?:0\b|\s*$)|(?<=^|[\s,|[(])T(?=\d+\b)/gi, '')
    .replaceAll(/(?<=\d),? (?:and|und|et|->|→) (?=\d)/g, (word) => (/[>→]/.test(word) ? ' ' : ', '));
  const words = body.split(SEPARATORS).filter(Boolean);
  return {
    name: cleanName(label),
    hasColon,
    body,
    words: words.length === 0 && /[[({]\s*[\])}]/.test(body) ? ['_'] : words,
    remark: remark.replaceAll('|', '').trim() || comment,
  };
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
