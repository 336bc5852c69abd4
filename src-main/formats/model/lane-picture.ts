/** The data of a summary's picture, which has one lane per member. */
import type { NodeId } from '../../consensus/replica.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';

/** A time range. One whose end is null lasts until the end of the run. */
export interface Span {
  readonly fromNs: number;
  readonly toNs: number | null;
}

/** A burst of warnings that is the evidence of a cause, or a fault that was injected into a member. */
export interface LaneMark extends Span {
  readonly node: NodeId;
  readonly text: string;
}

export interface LanePicture {
  readonly range: { readonly fromNs: number; readonly toNs: number };
  readonly nodes: readonly NodeId[];
  readonly segments: readonly LaneSegment[];
  readonly marks: readonly LaneMark[];
  /** In the order in which they were given. */
  readonly incidents: readonly (Span & { readonly number: number })[];
  readonly outages: readonly Span[];
}
