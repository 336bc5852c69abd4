/** Reads logs as people type or paste them, and says what was read. */
import { shortenMiddle, spellCount, spellNumber } from '../../../text/words.ts';
import { findBrokenRules } from '../broken-rules.ts';
import { GIVEN_ENTRIES_MAX, GIVEN_LOGS_MAX, toNodeId, type GivenLogs } from '../given-logs.ts';
import type { GivenNode, LogsQuestion } from '../given-nodes.ts';
import { checkLogs } from './check-logs.ts';
import { checkWhole } from './check-whole.ts';
import { refuseFact } from './cluster-size.ts';
import { checkSize, describeSkipped, PasteError, quote, readPasted } from './lines.ts';
import { continueNames } from './mentioned-names.ts';
import { RAFT_GRAMMAR, readNodes, type ListedNode } from './read-nodes.ts';
import { readFirstIndex, readLastEntries, readTerms, type ReadTerms } from './read-terms.ts';
import { readRemarks, type Fact } from './remarks.ts';
import { listRemarks, splitLabel } from './row-remarks.ts';
import { readRows, type Row } from './rows.ts';
import { selectLogs, type Selection } from './select-logs.ts';
import { splitStatements } from './statements.ts';
import { flattenTables } from './tables.ts';
import { countsUp, NAME_CHARS_MAX } from './words.ts';

export interface PastedLogs extends LogsQuestion {
  /** Says how many logs were read, and what was skipped. Empty if the text is blank. */
  readonly account: string;
}

const LIMITS = `It can have up to ${GIVEN_LOGS_MAX} logs of ${GIVEN_ENTRIES_MAX} entries.`;

/** Returns the question, or sentences that name the first problem. A text without a log has no nodes. */
export function parsePastedLogs(text: string): PastedLogs | { readonly problem: string } {
  return readPasted(text, LIMITS, (lines) => {
    const flat = flattenTables(lines);
    const selection = selectLogs(checkSize(readRows(checkSize(splitStatements(flat.lines), LIMITS)), LIMITS));
    const pasted = readQuestion(selection);
    const data = [...selection.logs, ...selection.indexes].flatMap(({ name, body, remark }) => [
      name,
      body,
      remark,
    ]);
    checkWhole(
      lines,
      [...flat.titles, ...data, ...selection.skipped.map((row) => row.text)],
      RAFT_GRAMMAR.examples,
    );
    return pasted;
  });
}

/** Returns the text with a line for each further node, up to `size` nodes. */
export function appendEmptyLogs(text: string, { names }: PastedLogs, size: number): string {
  const lines = continueNames(names, size - names.length, 'n').map((name) =>
    names.every(Boolean) ? `${name}: []` : '[]',
  );
  return [text.replace(/[\r\n]+$/, ''), ...lines].join('\n');
}

function readQuestion(selection: Selection): PastedLogs {
  checkLogs(selection);
  const [first, second] = selection.skipped;
  // One line without a log may be a name that is still being typed.
  if (selection.logs.length === 0 && first && second)
    throw new PasteError(
      first.number,
      'no log was found here or below. Write the term of each entry, as in “S1: 1 1 2”.',
    );
  if (selection.logs.length === 0)
    return {
      nodes: [],
      names: [],
      firstIndex: 1,
      account: first ? `No log was found. ${describeSkipped([first.text])}` : '',
    };
  const tooMany = selection.logs[GIVEN_LOGS_MAX];
  if (tooMany)
    throw new PasteError(
      tooMany.number,
      `there are ${selection.logs.length} logs, but a cluster has at most ${GIVEN_LOGS_MAX} nodes.`,
    );
  // Logs that are named after the lab's nodes belong to those nodes, whatever their order.
  const byNode = selection.logs.flatMap(
    (_, at) => selection.logs.find(({ name }) => splitLabel(name).name === toNodeId(at)) ?? [],
  );
  const rows = byNode.length === selection.logs.length ? byNode : selection.logs;
  const names = listNames(rows);
  const { facts, skipped } = readRemarks(listRemarks(rows, selection), names, RAFT_GRAMMAR);
  const { listed, pairs } = readListed(rows, selection.indexes.length > 0, facts);
  const firstIndex = readFirstIndex(selection.indexes) ?? pairs?.firstIndex;
  const doubt = rows.some(({ name }) => name !== '')
    ? ''
    : checkUnnamed(
        rows,
        listed.map(({ log = [] }) => log),
        firstIndex === undefined,
      );
  const pairDoubt = checkSinglePairs(rows, listed);
  const question = readNodes(listed, { names, firstIndex: firstIndex ?? 1 }, facts);
  const reading = describeReading(question, pairs, selection.indexes[0]);
  return {
    ...question,
    account: [reading, describeSkipped(skipped), doubt, pairDoubt].filter(Boolean).join(' '),
  };
}

/** A remark such as `(index, term)` says that the entries are pairs. */
function readListed(
  rows: readonly Row[],
  hasIndexes: boolean,
  facts: readonly Fact[],
): { listed: ListedNode[]; pairs: ReadTerms['pairs'] } {
  const [order, ...others] = facts.filter(({ kind }) => kind === 'order');
  const other = others.find(({ value }) => value.toLowerCase() !== order?.value.toLowerCase());
  if (other) refuseFact(other, 'contradicts another remark.');
  const isIndexFirst = order && /index/i.test(order.value);
  const isLast = facts.some(({ kind }) => kind === 'onlyLast') || /last/i.test(order?.source.text ?? '');
  // Without brackets, two numbers can be a log of two entries.
  const mayBePairs = isLast || rows.every(({ body }) => !/^[\s\d,|]*\d[\s,|]*$/.test(body));
  const ends = isIndexFirst === undefined || !mayBePairs ? undefined : readLastEntries(rows, isIndexFirst);
  const { logs, pairs } = readTerms(ends ? [] : rows, hasIndexes, isIndexFirst);
  if (order && !ends && !pairs && !hasIndexes && logs.some(({ length }) => length > 0))
    refuseFact(order, 'announces pairs, but the logs do not consist of pairs.');
  const listed = rows.map(({ lacksLog }, at): ListedNode => {
    const last = ends?.[at];
    if (last) return { last };
    return lacksLog ? {} : { log: logs[at] ?? [] };
  });
  return { listed, pairs };
}

/** Returns names that can be used in a sentence. A name that several logs have is left out. */
function listNames(rows: readonly Row[]): string[] {
  const names = rows.map(({ name }) =>
    shortenMiddle(splitLabel(name).name.replace(/^[a-z]$/, '($&)'), NAME_CHARS_MAX),
  );
  return names.map((name) => (names.indexOf(name) === names.lastIndexOf(name) ? name : ''));
}

/**
 * Without names, a first row or column that counts up may hold indexes or the numbers of the servers. This refuses
 * the text if only those numbers make the logs impossible, and otherwise returns a sentence about the first row.
 */
function checkUnnamed(rows: readonly Row[], logs: GivenLogs, lacksIndexes: boolean): string {
  const [top = [], ...below] = logs;
  const line = rows[0]?.number ?? 1;
  const isOnlyObstacle = (without: GivenLogs): boolean =>
    findBrokenRules(logs).length > 0 && findBrokenRules(without).length === 0;
  const firsts = logs.map(([first = 0]) => first);
  if (
    firsts[0] === 1 &&
    countsUp(firsts) &&
    logs.length > 2 &&
    isOnlyObstacle(logs.map((log) => log.slice(1)))
  )
    throw new PasteError(
      line,
      'the first number of each line may be a term or the number of a node. Start each log with a name, as in “S1: 1 1 2”.',
    );
  if (!lacksIndexes || !countsUp(top) || below.length < 2 || below.some(({ length }) => length > top.length))
    return '';
  if (top.length > 2 && isOnlyObstacle(below))
    throw new PasteError(
      line,
      'these numbers may be terms or indexes. Start each log with a name, as in “S1: 1 1 2”.',
    );
  const isLikeIndexes = top[0] === 1 ? top.length > 2 : !firsts.slice(1).includes(top[0] ?? 0);
  return isLikeIndexes ? `Line ${line} counts as a log, not as indexes.` : '';
}

/** `(6, 2)` may be a log of two entries, or the last entry of a log. This refuses impossible logs of that form, and otherwise returns a sentence. */
function checkSinglePairs(rows: readonly Row[], listed: readonly ListedNode[]): string {
  const filled = rows.filter((_, at) => listed[at]?.log?.length);
  const [first] = filled;
  if (!first || !filled.every(({ body }) => /^[\s|]*[(<]\s*\d+\s*,\s*\d+\s*[)>][\s|]*$/.test(body)))
    return '';
  if (findBrokenRules(listed.map(({ log = [] }) => log)).length === 0)
    return 'Each pair counts as a log of two entries.';
  throw new PasteError(
    first.number,
    `${quote(first.body.trim())} may be two terms or a last entry. Write two terms without brackets, or add “Last entries as (index, term)”.`,
  );
}

function describeReading(
  { nodes, commitIndex }: LogsQuestion,
  pairs: ReadTerms['pairs'],
  indexes: Row | undefined,
): string {
  const count = (matches: (node: GivenNode) => boolean | undefined, what: string): string | false => {
    const { length } = nodes.filter(matches);
    if (length === 0) return false;
    return nodes.length === 1
      ? `which is ${what}`
      : `${length === nodes.length ? 'all' : spellNumber(length)} of them ${what}`;
  };
  const details = [
    `Read as ${spellCount(nodes.length, 'log')}`,
    count(({ log }) => log?.length === 0, 'empty'),
    count(({ log, last }) => last && !log, 'given by the last entry'),
    count(({ last }) => !last, 'unknown'),
    pairs && `with the term as the ${pairs.isIndexFirst ? 'second' : 'first'} number of each pair`,
    indexes && `with the indexes from line ${indexes.number}`,
    commitIndex !== undefined && `with index ${commitIndex} committed`,
  ];
  return `${details.filter(Boolean).join(', ')}.`;
}
