/** Chooses the range of log indexes to show in the log matrix, the grid that displays all nodes' logs. */
import { RAFT_VOCABULARY } from '../../../src-main/api/index.ts';
import type { LogIndex, NodeLogsSlice, ProtocolVocabulary } from '../../../src-main/api/index.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';

/**
 * Returns the first log index to display so that the newest entries fit within `count` columns, followed by
 * some empty columns. The result changes in steps of `count / 4`, so that the cells do not shift with every
 * appended entry. Logs that fit are shown whole.
 */
export function getPageStartForLogTail(lastIndex: LogIndex, count: number): LogIndex {
  if (lastIndex <= count) return 1;
  const step = Math.max(1, Math.floor(count / 4));
  const room = Math.max(2, Math.floor(count / 4));
  const wanted = lastIndex + room - count + 1;
  return Math.max(1, Math.ceil((wanted - 1) / step) * step + 1);
}

/**
 * Returns the first log index to display so that `index` is visible. If `index` is among the newest entries,
 * the ends of the logs are shown. Otherwise `index` is placed near the left edge.
 */
export function getPageStartForIndex(index: LogIndex | null, lastIndex: LogIndex, count: number): LogIndex {
  const first = getPageStartForLogTail(lastIndex, count);
  if (index === null || (index >= first && index < first + count)) return first;
  return Math.max(1, index - Math.floor(count / 4));
}

/** Returns the first index after moving by `pages` pages, clamped to the log. */
export function getPageStartAfterPaging(
  first: LogIndex,
  count: number,
  pages: number,
  lastIndex: LogIndex,
): LogIndex {
  const move = Math.max(1, count - 2) * pages;
  return Math.min(Math.max(1, first + move), Math.max(1, lastIndex));
}

/** The visible entries of a log that have been compacted into a snapshot. They are drawn as one block. */
export interface SnapshotBlock {
  /** The number of columns that the block spans, starting from the first. */
  readonly columns: number;
  readonly text: string;
  readonly title: string;
}

/** Returns the snapshot block of a node, or undefined if none of the visible entries has been compacted. */
export function getSnapshotBlock(
  { node, compacted, snapshot }: Pick<NodeLogsSlice['nodes'][number], 'node' | 'compacted' | 'snapshot'>,
  indexes: readonly LogIndex[],
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): SnapshotBlock | undefined {
  const columns = indexes.filter((index) => index <= compacted).length;
  if (columns === 0) return undefined;
  const entries = compacted === 1 ? `${words.entry} 1` : `${words.entries} 1 to ${formatCount(compacted)}`;
  const of = snapshot === null ? 'a snapshot' : `its snapshot at ${words.entry} ${formatCount(snapshot)}`;
  const span = compacted === 1 ? '1' : `1–${formatCount(compacted)}`;
  return {
    columns,
    text: columns < 3 ? '…' : columns < 5 ? span : `${span} in a snapshot`,
    title: `${node}: ${entries} ${compacted === 1 ? 'was' : 'were'} compacted into ${of}`,
  };
}

/**
 * Returns the number of columns on a page, so that every page fits into `room`.
 *
 * @param widths The widths of the columns from index 1. Later columns have the width `least`.
 */
export function countPageColumns(widths: readonly number[], least: number, room: number): number {
  let count = Math.floor(room / least);
  for (let first = 0; first < widths.length; first++) {
    let used = 0;
    for (let at = 0; at < count; at++) {
      used += widths[first + at] ?? least;
      if (used > room) count = at;
    }
  }
  return Math.max(count, 1);
}
