/** Reads logs as people type or paste them, with commas, brackets, tabs or a name in front. */
import { shortenMiddle } from '../../text/words.ts';
import {
  GIVEN_ENTRIES_MAX,
  GIVEN_LOGS_MAX,
  GIVEN_TERM_MAX,
  toNodeId,
  type GivenLogs,
  type LogTerms,
} from './given-logs.ts';

export interface PastedLogs {
  readonly logs: GivenLogs;
  /** The name that the text gives to each log, or an empty string. */
  readonly names: readonly string[];
  /** Says which line was not read as a log. */
  readonly note?: string;
  /** Names a line that may have been misread. It matters only if the logs have no history. */
  readonly doubt?: string;
}

interface Row {
  readonly line: number;
  readonly name: string;
  readonly words: readonly string[];
}

export const PASTED_CHARS_MAX = 10_000;
const NAME_CHARS_MAX = 20;
const SEPARATORS = /[\s,;|()[\]{}<>"'`]+/;
const INDEX_NAME = /^(?:(?:log|entry)[ _]?)?(?:index(?:es)?|indices|idx|slot|position)$/i;
const COLUMN_NAME = /^(?:server|node|peer|replica|log|entry)s?(?:[ /]+(?:id|index))?$/i;
/** Stands for an empty log, or for an empty cell of a table. */
const NO_ENTRY = /^(?:\p{Pd}+|[_.∅]+|empty|none)$/iu;

/** Returns the logs, or a sentence that names the first problem. A text without a log has no logs. */
export function parsePastedLogs(text: string): PastedLogs | { readonly problem: string } {
  if (text.length > PASTED_CHARS_MAX)
    return {
      problem: `The text is too long. It can have up to ${GIVEN_LOGS_MAX} logs of ${GIVEN_ENTRIES_MAX} entries.`,
    };
  const lines = text
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .split(/\r\n|[\n\r]/)
    .flatMap((line, at) => readLine(line, at + 1));
  const heads = lines.filter((row) => isRowOfIndexes(row, lines));
  const rows = lines.filter((row) => !heads.includes(row));
  if (rows.length > GIVEN_LOGS_MAX)
    return { problem: `There are ${rows.length} logs, but a cluster has at most ${GIVEN_LOGS_MAX} nodes.` };
  for (const row of rows) {
    const problem = findProblem(row.words);
    if (problem !== undefined) return { problem: `Line ${row.line}: ${problem}` };
  }
  // Logs that are named after the lab's nodes belong to those nodes, whatever their order.
  const byNode = rows.flatMap((_, at) => rows.find(({ name }) => name === toNodeId(at)) ?? []);
  const ordered = byNode.length === rows.length ? byNode : rows;
  return {
    logs: ordered.map(({ words }): LogTerms => words.map(Number)),
    names: ordered.map(({ name }) => shortenMiddle(name, NAME_CHARS_MAX)),
    ...describeHead(heads[0], rows),
  };
}

/** The head of a table has a name such as `Index`, or counts up and lacks the name that each log has. */
function isRowOfIndexes(row: Row, all: readonly Row[]): boolean {
  if (INDEX_NAME.test(row.name)) return true;
  const isUnlike =
    row.name === '' ? all.slice(1).every(({ name }) => name !== '') : COLUMN_NAME.test(row.name);
  return row === all[0] && isUnlike && mayBeIndexes(all);
}

function mayBeIndexes([first, ...others]: readonly Row[]): boolean {
  const words = first?.words ?? [];
  return (
    words.length > 1 &&
    others.length > 0 &&
    words.every((word, at) => Number(word) === Number(words[0]) + at) &&
    others.every((row) => row.words.length <= words.length)
  );
}

function describeHead(head: Row | undefined, rows: readonly Row[]): Pick<PastedLogs, 'note' | 'doubt'> {
  if (head === undefined)
    return mayBeIndexes(rows) && rows[0]?.name === ''
      ? {
          doubt: `Line ${rows[0].line} was read as a log. If it holds the indexes of the entries, delete it.`,
        }
      : {};
  const first = Number(head.words[0]);
  const shift = first > 1 ? ` The entries before index ${first} are left out, so that index is now 1.` : '';
  return { note: `Line ${head.line} was read as the indexes of the entries.${shift}` };
}

function readLine(text: string, line: number): Row[] {
  const plain = text
    .replace(/#(?!\d).*/, '')
    .replace(/^\s*(?:[-*•]\s+(?=\S))?(?:logs\s*[:=])?/i, '')
    .replace(/^\s*\[(?=\s*(?:\[|$))/, '');
  // These are blank lines, the brackets around all logs, and the rule below the head of a Markdown table.
  if (/^[\s,{}\]`]*$|^[\s:|]*-{3}[\s:|-]*$/.test(plain)) return [];
  // One line can hold several lists, as in `{ n1: [1, 1], n2: [1] }`. But `[1][1][2]` is one log.
  const lists = plain.match(/[^[\]]*\[[^[\]]*\]/g) ?? [];
  const isSeveral = lists.slice(1).some((list) => !/^\s*\[\s*\d+\s*\]$/.test(list));
  return (isSeveral ? lists : [plain]).map((part) => ({ line, ...splitName(part) }));
}

function splitName(text: string): Omit<Row, 'line'> {
  const [label = ''] =
    /^(?!\s*\d+[\s,]+[^\s:=])[^:=[]*[:=]/.exec(text) ??
    /^[\s|]*(?:server|node|peer|replica) #?\d+\b/i.exec(text) ??
    /^\s*\d+[.)](?=\s)/.exec(text) ??
    /^[\s,|({"']*\p{L}[\p{L}\d_.#-]*(?:[ (]+\p{L}[\p{L}\d]*)*/u.exec(text) ??
    [];
  const toWords = (part: string): string[] => part.split(SEPARATORS).filter((word) => word !== '');
  const words = toWords(text.slice(label.length));
  const name = toWords(label.replace(/[:=.]$/, '')).join(' ');
  // An entry after an empty cell would be a gap, which `findProblem` reports.
  return {
    name: NO_ENTRY.test(name) ? '' : name,
    words: words.slice(0, words.findLastIndex((word) => !NO_ENTRY.test(word)) + 1),
  };
}

function findProblem(words: readonly string[]): string | undefined {
  if (words.length > GIVEN_ENTRIES_MAX)
    return `this log has ${words.length} entries, but the limit is ${GIVEN_ENTRIES_MAX}.`;
  const wrong = words.find(
    (word) => !/^\d+$/.test(word) || Number(word) < 1 || Number(word) > GIVEN_TERM_MAX,
  );
  if (wrong === undefined) return undefined;
  const quoted = `“${shortenMiddle(wrong, NAME_CHARS_MAX)}”`;
  if (NO_ENTRY.test(wrong)) return `${quoted} leaves a gap before a later entry, but a Raft log has no gaps.`;
  if (!/^\d+$/.test(wrong))
    return `${quoted} is not a term. Write only the term of each entry, as in “1 1 2”.`;
  if (Number(wrong) === 0) return 'the first term is 1, so no entry has term 0.';
  return `term ${quoted} is above the limit of ${GIVEN_TERM_MAX}. If these are several terms, put spaces between them.`;
}
