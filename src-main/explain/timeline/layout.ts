/** The vertical layout of the Timeline, in pixels from the top of the canvas. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';

/** The width of the left column that holds the row labels. */
export const ROW_LABEL_WIDTH_PX = 124;
export const RULER_HEIGHT_PX = 32;
/**
 * The row of the ruler that holds the tick labels and the cursor's time. Bookmark flags have their own row
 * below it.
 */
export const RULER_LABEL_ROW = { topPx: 1, heightPx: 17 } as const;
const BOOKMARK_PX = 14;
export const SPAN_ROW_HEIGHT_PX = 20;
export const SPAN_BAR_HEIGHT_PX = 16;
export const FAULT_ROWS_MAX = 4;
const LANE_PITCH_MAX = 112;
/** The heights of the rows. Below `lanePitchMin` the labels would overlap, so the Timeline scrolls instead. */
const REGULAR = { lanePitchMin: 24, clientsPx: 44, bottomPx: 8 } as const;
/** A lane that is lower than the regular minimum has no band for log activity. */
const COMPACT = { lanePitchMin: 16, clientsPx: 32, bottomPx: 0 } as const;

export interface NodeLaneLayout {
  readonly node: NodeId;
  readonly topPx: number;
  readonly pitchPx: number;
  /** The vertical centre of the bars. */
  readonly centerPx: number;
  readonly leaderPx: number;
  readonly followerPx: number;
  /** The vertical centre of the thin band that shows the node's log activity. */
  readonly stripPx: number;
}

export interface TimelineLayout {
  readonly widthPx: number;
  /** The height of the whole drawing. It exceeds the visible height if the lanes do not fit. */
  readonly heightPx: number;
  /** The smallest height at which all rows are visible. */
  readonly minHeightPx: number;
  readonly gutterPx: number;
  /** The width of the plot area, excluding the column of row labels on the left. */
  readonly plotPx: number;
  readonly bookmarksPx: number;
  readonly electionsPx: number;
  readonly faultsPx: number;
  readonly faultRows: number;
  readonly lanesPx: number;
  readonly lanes: readonly NodeLaneLayout[];
  /** False if the lanes have no band for log activity, because they are compact or the trace has no logs. */
  readonly hasLogActivity: boolean;
  /** The height is 0 if the trace does not record clients. */
  readonly clients: { readonly topPx: number; readonly heightPx: number };
}

/**
 * Computes the layout. `faultRows` should be the number of rows that the whole run's faults need, so that the
 * layout stays fixed while the view moves.
 */
export function layoutTimeline(size: {
  widthPx: number;
  heightPx: number;
  nodes: readonly NodeId[];
  faultRows: number;
  /** What the trace records. Rows that would always be empty are left out. */
  coverage?: Coverage;
  /** Allows lower rows, for a view with two timelines. */
  isCompact?: boolean;
}): TimelineLayout {
  const rows = size.isCompact ? COMPACT : REGULAR;
  const clientsHeightPx = size.coverage?.clients === 'none' ? 0 : rows.clientsPx;
  const faultRows = Math.min(Math.max(size.faultRows, 1), FAULT_ROWS_MAX);
  const electionsPx = RULER_HEIGHT_PX;
  const faultsPx = electionsPx + SPAN_ROW_HEIGHT_PX;
  const lanesPx = faultsPx + faultRows * SPAN_ROW_HEIGHT_PX + 4;
  const count = Math.max(size.nodes.length, 1);
  const free = size.heightPx - lanesPx - clientsHeightPx - rows.bottomPx;
  const pitchPx = Math.floor(Math.min(Math.max(free / count, rows.lanePitchMin), LANE_PITCH_MAX));
  // Reserve space for the log activity band and its margins first. A leader's bar is twice as tall as a
  // follower's.
  const leaderPx =
    2 * Math.floor(Math.min(Math.max(pitchPx - 16, 16), Math.max(44, pitchPx / 2), pitchPx - 2) / 2);
  const followerPx = Math.max(leaderPx < 20 ? 12 : 14, leaderPx / 2);
  const lanes = size.nodes.map((node, position) => {
    const topPx = lanesPx + position * pitchPx;
    const centerPx = topPx + (pitchPx < 32 ? 1 : 4) + leaderPx / 2;
    return {
      node,
      topPx,
      pitchPx,
      centerPx,
      leaderPx,
      followerPx,
      stripPx: Math.round(centerPx + leaderPx / 2 + Math.min(9, (pitchPx - leaderPx) / 2 - 1)),
    };
  });
  const clientsPx = lanesPx + count * pitchPx;
  return {
    widthPx: size.widthPx,
    heightPx: Math.max(size.heightPx, clientsPx + clientsHeightPx + rows.bottomPx),
    minHeightPx: lanesPx + count * rows.lanePitchMin + clientsHeightPx + rows.bottomPx,
    gutterPx: ROW_LABEL_WIDTH_PX,
    plotPx: Math.max(1, size.widthPx - ROW_LABEL_WIDTH_PX),
    bookmarksPx: electionsPx - BOOKMARK_PX,
    electionsPx,
    faultsPx,
    faultRows,
    lanesPx,
    lanes,
    hasLogActivity: size.coverage?.logs !== 'none' && !size.isCompact,
    clients: { topPx: clientsPx, heightPx: clientsHeightPx },
  };
}

export function findLaneAtY(layout: TimelineLayout, y: number): NodeLaneLayout | undefined {
  return layout.lanes.find((lane) => y >= lane.topPx && y < lane.topPx + lane.pitchPx);
}
