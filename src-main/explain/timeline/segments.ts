/**
 * Lays out and labels the bars in the nodes' rows of the Timeline. Colour shows the term, and shape shows the
 * role and status.
 */
import type { Role } from '../../consensus/replica.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { getRoleOrStatusLabel } from '../wording/nodes.ts';
import type { NodeLaneLayout, TimelineLayout } from './layout.ts';

type LaneSegmentStyle = Role | 'paused' | 'dead' | 'absent';

export interface LaneRect {
  readonly segment: LaneSegment;
  readonly form: LaneSegmentStyle;
  /** The position in pixels from the left edge of the plot, clipped to the plot. */
  readonly x: number;
  readonly width: number;
  readonly y: number;
  readonly height: number;
  /** True if the segment starts inside the view. The cross that marks a crash is drawn only in that case. */
  readonly startsHere: boolean;
}

export function getLaneSegmentStyle(segment: LaneSegment): LaneSegmentStyle {
  switch (segment.status) {
    case 'absent':
    case 'starting':
      return 'absent';
    case 'killed':
    case 'stopped':
    case 'failed':
      return 'dead';
    case 'paused':
      return 'paused';
    case 'running':
      return segment.role;
  }
}

/** Returns the label of a bar: its term, preceded by the role or status unless the node is a follower. */
export function formatSegmentLabel(
  segment: LaneSegment,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  const form = getLaneSegmentStyle(segment);
  const term = `${words.named(segment.term)}`;
  if (form === 'absent') return '';
  if (form === 'dead') return getRoleOrStatusLabel(segment, words);
  if (!words.isLed) return form === 'proposer' || form === 'follower' ? '' : form;
  if (form === 'follower') return term;
  if (term === '') return form;
  return `${form === 'paused' ? words.paused : words.roles[form]} · ${term}`;
}

/** Describes a node's role and status during the period that one bar covers, for the tooltip. */
export function describeSegment(segment: LaneSegment, words: ProtocolVocabulary = RAFT_VOCABULARY): string {
  const term = `${words.named(segment.term)}`;
  const form = getLaneSegmentStyle(segment);
  const status = segment.status === 'running' ? 'running' : getRoleOrStatusLabel(segment, words);
  if (form === 'absent') return `${segment.node} is starting`;
  if (term === '') return `${segment.node} ${status}`;
  if (!words.isLed) return `${segment.node} ${form === 'dead' ? status : form}`;
  if (form === 'dead') return `${segment.node} ${status}, last in ${term}`;
  if (form === 'paused')
    return `${segment.node} ${words.paused} as ${words.roleIn(segment.role, segment.term)}`;
  return `${segment.node} ${words.roles[segment.role]} in ${term}`;
}

/** The priority of each shape when several bars fall on the same pixel. The higher one is drawn. */
const SHAPE_PRIORITY: Record<LaneSegmentStyle, number> = {
  absent: 0,
  follower: 1,
  learner: 1,
  proposer: 1,
  'pre-candidate': 2,
  candidate: 3,
  paused: 4,
  dead: 5,
  leader: 6,
};

/**
 * Returns the rectangles of the visible segments, lane by lane in time order. Each is at least one pixel
 * wide. If several fall on one pixel, only the most important is kept, so there are never more rectangles
 * than pixels.
 */
export function layoutLaneSegments(
  segments: readonly LaneSegment[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
): LaneRect[] {
  const rows = new Map(layout.lanes.map((lane) => [lane.node, lane]));
  const rects: LaneRect[] = [];
  /** For each lane, the index in `rects` of its latest one-pixel rectangle. */
  const narrow = new Map<string, number>();
  for (const segment of segments) {
    const lane = rows.get(segment.node);
    if (!lane) continue;
    const left = axis.x(segment.fromNs, segment.node);
    const right = axis.x(segment.toNs ?? Math.max(edgeNs, segment.fromNs), segment.node);
    if (right < 0 || left > layout.plotPx) continue;
    const rect = rectOf(segment, lane, left, right, layout.plotPx);
    const at = narrow.get(segment.node);
    const before = at === undefined ? undefined : rects[at];
    if (rect.width > 1) narrow.delete(segment.node);
    else if (at !== undefined && before && rect.x < before.x + 1) {
      if (SHAPE_PRIORITY[rect.form] > SHAPE_PRIORITY[before.form]) rects[at] = { ...rect, x: before.x };
      continue;
    } else narrow.set(segment.node, rects.length);
    rects.push(rect);
  }
  return rects;
}

function rectOf(
  segment: LaneSegment,
  lane: NodeLaneLayout,
  left: number,
  right: number,
  plotPx: number,
): LaneRect {
  const x = Math.max(left, 0);
  const form = getLaneSegmentStyle(segment);
  const height = form === 'leader' ? lane.leaderPx : lane.followerPx;
  return {
    segment,
    form,
    x,
    width: Math.max(Math.min(right, plotPx) - x, 1),
    y: lane.centerPx - height / 2,
    height,
    startsHere: left >= 0,
  };
}

/** Returns the segment (a period of constant role, term and status) of a node's row that contains `atNs`. */
export function findSegmentAtTime(
  segments: readonly LaneSegment[],
  lane: NodeLaneLayout,
  atNs: number,
): LaneSegment | undefined {
  return segments.find(
    ({ node, fromNs, toNs }) => node === lane.node && atNs >= fromNs && (toNs === null || atNs < toNs),
  );
}
