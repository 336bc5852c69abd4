/** Converts between timestamps and x positions in the Timeline, for both time order and causal order. */
import type { NodeId } from '../../consensus/replica.ts';
import type { MessageRow } from '../../trace/model/queries/rows.ts';
import type { Viewport } from './viewport.ts';
import { timeToX, xToTime } from './viewport.ts';

/**
 * How the Timeline arranges events horizontally. In `time` order, the x position is proportional to time. In
 * `causal` order, each column is one tick of a Lamport clock (Lamport 1978).
 */
export type TimelineOrder = 'time' | 'causal';

/**
 * The horizontal axis that positions everything in the Timeline. x is in pixels from the left edge of the
 * plot.
 */
export interface TimelineAxis {
  readonly arrangement: TimelineOrder;
  readonly widthPx: number;
  /**
   * Returns the x position of a timestamp in a node's lane (its row in the Timeline). Omit `node` for items
   * that belong to no node.
   */
  x(atNs: number, node?: NodeId): number;
  /**
   * Returns the timestamp at an x position in a node's row of the Timeline. Omit `node` for a position that
   * is in no node's row.
   */
  timeAt(x: number, node?: NodeId): number;
  /** Returns the x position at which a message starts in its sender's row. */
  sentX(row: MessageRow): number;
  /** Returns the x position at which a message ends in its receiver's row, given its end time. */
  endX(row: MessageRow, endNs: number): number;
}

export function createTimeAxis(view: Viewport, widthPx: number): TimelineAxis {
  return {
    arrangement: 'time',
    widthPx,
    x: (atNs) => timeToX(view, widthPx, atNs),
    timeAt: (x) => xToTime(view, widthPx, x),
    sentX: (row) => timeToX(view, widthPx, row.sentNs),
    endX: (_row, endNs) => timeToX(view, widthPx, endNs),
  };
}
