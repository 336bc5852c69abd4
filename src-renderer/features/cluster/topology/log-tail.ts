/** The last entries of a node's log, and how they fit into its box. */
import { findLogRangeAtIndex, isNodeDown, measureColumns } from '../../../../src-main/api/index.ts';
import type {
  ActiveFault,
  LogIndex,
  NodeLogsSlice,
  NodeState,
  ProtocolVocabulary,
} from '../../../../src-main/api/index.ts';
import {
  cutValue,
  getShownValue,
  VALUE_COLUMNS_MAX,
} from '../../../../src-main/explain/wording/entry-values.ts';
import { formatCount } from '../../../../src-main/explain/wording/format.ts';

export interface LogCell {
  readonly index: LogIndex;
  /** Null for a gap in a Paxos log. */
  readonly term: number | null;
  readonly isCommitted: boolean;
  /** Such as `lamp=red`. Null if the cell shows only its term. */
  readonly value: string | null;
}

export interface LogTail {
  /** Oldest first. */
  readonly cells: readonly LogCell[];
  readonly lastIndex: LogIndex;
}

export interface PlacedCell {
  readonly cell: LogCell;
  readonly x: number;
  readonly width: number;
  /** The term and the value, as far as they fit. */
  readonly term: string;
  readonly value: string;
}

const CELLS_MAX = 6;
const CHARACTER_PX = 7.2;
const GAP_PX = 3;
const PADDING_PX = 4;
/** The width of a cell that shows only its term, and of one that is too low for any text. */
const WIDTH_PX = { term: 18, blank: 11 };
/** A value is never cut to fewer columns. */
const VALUE_COLUMNS_MIN = 6;
const OMITTED = '…';

/**
 * Returns the end of a node's log. If `logs` has values, the terms come from it too. It can be a moment older than
 * `node`, and a value must never appear on an entry that has replaced its own.
 *
 * @param logs The logs from index 1.
 */
export function readLogTail(node: NodeState, logs: NodeLogsSlice | null, namesNoOps = false): LogTail {
  const own = logs?.nodes.find((each) => each.node === node.id);
  if (own?.labels === undefined) {
    return listCells(node.compacted, node.lastIndex, (index) => {
      const range = findLogRangeAtIndex(node, index);
      return {
        term: range ? (range.ballot ?? range.term) : null,
        isCommitted: index <= node.commit,
        value: null,
      };
    });
  }
  const { cells, ballots, known, labels, commit, compacted } = own;
  const lastIndex = Math.max(compacted, cells.findLastIndex((term) => term !== null) + 1);
  return listCells(compacted, lastIndex, (index) => ({
    term: ballots?.[index - 1] ?? cells[index - 1] ?? null,
    isCommitted: known?.[index - 1] ?? index <= commit,
    value: getShownValue(labels[index - 1], namesNoOps),
  }));
}

/**
 * Removes the entries that a node had only in memory when it lost power. Returns null if only its restart will show
 * what has survived: on a disk that skips fsyncs, or if the fault keeps a part of the unsynced data.
 */
export function dropLostEntries(
  log: LogTail,
  node: NodeState,
  faults: readonly ActiveFault[],
): LogTail | null {
  const own = faults.filter(({ targets }) => targets.includes(node.id));
  const loss = own.find(({ type }) => type === 'power-loss');
  if (loss === undefined || !isNodeDown(node)) return log;
  if (own.some(({ type }) => type === 'lying-disk')) return null;
  if (log.lastIndex <= node.durableIndex) return log;
  if (!('kept' in loss.parameters) || loss.parameters.kept !== 0) return null;
  return { cells: log.cells.filter(({ index }) => index <= node.durableIndex), lastIndex: node.durableIndex };
}

function listCells(
  compacted: LogIndex,
  lastIndex: LogIndex,
  read: (index: LogIndex) => Omit<LogCell, 'index'>,
): LogTail {
  const cells: LogCell[] = [];
  for (let index = Math.max(compacted, lastIndex - CELLS_MAX) + 1; index <= lastIndex; index++)
    cells.push({ index, ...read(index) });
  return { cells, lastIndex };
}

/** Describes where a log ends: `log ends at entry 7`. */
export function describeLogEnd({ lastIndex }: LogTail, words: ProtocolVocabulary): string {
  return lastIndex === 0 ? 'empty log' : `log ends at ${words.entry} ${formatCount(lastIndex)}`;
}

/** Describes the entries that have a value: `entry 2 of term 1: lamp=red (committed)`. */
export function describeValues({ cells }: LogTail, words: ProtocolVocabulary): string[] {
  return cells.flatMap(({ index, term, value, isCommitted }) =>
    value === null || term === null
      ? []
      : `${words.entry} ${index} of ${words.named(term)}: ${value} (${isCommitted ? '' : 'not known to be '}${words.committed})`,
  );
}

/** Places as many of the last cells as fit into `width`. If earlier entries are left out, `label` gives the last index. */
export function layoutLogTail(
  { cells, lastIndex }: LogTail,
  width: number,
  hasText: boolean,
  words: ProtocolVocabulary,
): { cells: PlacedCell[]; label: string; labelX: number } {
  let label = hasText && lastIndex === 0 ? 'empty log' : '';
  let fitted = fitCells(cells, width, hasText, words);
  if (hasText && fitted.length < lastIndex) {
    label = `#${formatCount(lastIndex)}`;
    fitted = fitCells(cells, width - label.length * CHARACTER_PX, hasText, words);
  }
  let x = 0;
  const placed = fitted.map((one) => {
    x += one.width + GAP_PX;
    return { ...one, x: x - one.width - GAP_PX };
  });
  return { cells: placed, label, labelX: x + 1 };
}

/** Takes cells from the newest on. Ballots are shortened to their round if that leaves room for more values. */
function fitCells(
  cells: readonly LogCell[],
  width: number,
  hasText: boolean,
  words: ProtocolVocabulary,
): Omit<PlacedCell, 'x'>[] {
  const fit = (format: (term: number) => string): Omit<PlacedCell, 'x'>[] => {
    const fitted: Omit<PlacedCell, 'x'>[] = [];
    let room = width;
    for (const cell of cells.toReversed()) {
      // Term 0 means that the trace does not record the term.
      const term = cell.term ? format(cell.term) : '';
      // Only the newest value is cut to fit. An older one is shown whole, or as an ellipsis.
      const isNewest = fitted.every(({ value }) => value === '');
      let one = hasText
        ? labelCell(cell, term, isNewest ? room : Infinity)
        : { cell, width: WIDTH_PX.blank, term: '', value: '' };
      if (!isNewest && one.value !== '' && one.width > room)
        one = labelCell({ ...cell, value: OMITTED }, toRound(term), Infinity);
      if (one.width > room && fitted.length > 0) break;
      fitted.unshift(one);
      room -= one.width + GAP_PX;
    }
    return fitted;
  };
  const countValues = (fitted: readonly { value: string }[]): number =>
    fitted.filter(({ value }) => value !== '' && value !== OMITTED).length;
  const [whole, short] = [fit((term) => words.number(term)), fit((term) => toRound(words.number(term)))];
  return countValues(short) > countValues(whole) ? short : whole;
}

/** Shortens a ballot such as `12.n3` to its round. A term stays as it is. */
function toRound(ballot: string): string {
  return ballot.replace(/\..*/, '');
}

function labelCell(cell: LogCell, whole: string, room: number): Omit<PlacedCell, 'x'> {
  const round = toRound(whole);
  if (cell.value === null)
    return { cell, width: WIDTH_PX.term, term: round.length <= 2 ? round : '', value: '' };
  const countColumns = (term: string): number =>
    Math.min(VALUE_COLUMNS_MAX, Math.floor((room - 2 * PADDING_PX) / CHARACTER_PX) - term.length - 1);
  const term = countColumns(whole) >= Math.min(VALUE_COLUMNS_MAX, measureColumns(cell.value)) ? whole : round;
  const value = cutValue(cell.value, Math.max(VALUE_COLUMNS_MIN, countColumns(term)));
  return { cell, width: measureColumns(`${term} ${value}`) * CHARACTER_PX + 2 * PADDING_PX, term, value };
}
