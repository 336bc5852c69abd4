/** The types of the `tablePage` query, which reads a run's rows in order, one page at a time. */
import type { Nanoseconds } from '../events.ts';
import type { BallotRow } from '../protocols/ballots.ts';
import type { EventDetail, MessageRow, OperationRow } from './rows.ts';

export const TABLE_NAMES = ['events', 'messages', 'operations', 'ballots'] as const;
export type TableName = (typeof TABLE_NAMES)[number];

/** The unique sort key of a row. Only events have a source and an incarnation; other rows have `''` and 0. */
export type RowPosition = [atNs: Nanoseconds, source: string, incarnation: number, seq: number];

export type TableItem = { position: RowPosition } & (
  | { detail: EventDetail }
  | { message: MessageRow }
  | { operation: OperationRow }
  | { ballot: BallotRow }
);

export interface TablePage {
  /** In the direction of reading. A search that reaches its time limit may return none. */
  items: TableItem[];
  /** The `start` of the next page in the same direction, or null at the end of the run. */
  next: RowPosition | null;
}

/** Returns the position before all rows that have this timestamp. */
export function getPositionAt(atNs: Nanoseconds): RowPosition {
  return [atNs, '', 0, 0];
}

/** Returns the position directly after a row. */
export function getPositionAfter([atNs, source, incarnation, seq]: RowPosition): RowPosition {
  return [atNs, source, incarnation, seq + 1];
}

export function compareRowPositions(a: RowPosition, b: RowPosition): number {
  return a[0] - b[0] || Number(a[1] > b[1]) - Number(a[1] < b[1]) || a[2] - b[2] || a[3] - b[3];
}
