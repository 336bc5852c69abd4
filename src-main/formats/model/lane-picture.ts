/** The data of a summary's picture, which has one lane per member. */
import type { NodeId } from '../../consensus/replica.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';

/** A time range. One whose end is null lasts until the end of the run. */
export interface Span {
  readonly fromNs: number;
  readonly toNs: number | null;
}

/** A burst of warnings that is the evidence of a cause, or an injected fault. */
export interface LaneMark extends Span {
  /** Null for a fault on links that singles out no member. */
  readonly node: NodeId | null;
  readonly text: string;
}

/** A measure of the writes over the whole run. */
export interface WritesCurve {
  readonly title: string;
  /** `x` is in seconds. A point without `y` is a gap. */
  readonly points: readonly { readonly x: number; readonly y: number | null }[];
  /** The value at the top of the chart, at which higher points are cut off. */
  readonly max: number;
  readonly maxText: string;
}

export interface LanePicture {
  readonly range: { readonly fromNs: number; readonly toNs: number };
  readonly nodes: readonly NodeId[];
  /** `text` names the fault that took a member down. */
  readonly segments: readonly (LaneSegment & { readonly text?: string })[];
  readonly marks: readonly LaneMark[];
  /** The times of the rows of the summary. */
  readonly effects: readonly Span[];
  readonly outages: readonly Span[];
  /** Set if a slowdown is the main result. */
  readonly writes?: WritesCurve;
}
