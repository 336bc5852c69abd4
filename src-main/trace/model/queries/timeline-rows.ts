/** The data that timelines and charts draw: time ranges, event markers and counts per time bucket. */
import type { NodeId, Role, Term } from '../../../consensus/replica.ts';
import type { EventId, Nanoseconds } from '../events.ts';
import type { NodeStatus } from '../state/state.ts';

/** A period in which a node's status, role and term did not change. */
export interface LaneSegment {
  node: NodeId;
  fromNs: Nanoseconds;
  /** Null if the segment is still open at the end of the trace. */
  toNs: Nanoseconds | null;
  status: NodeStatus;
  role: Role;
  term: Term;
}

/** A period in which a leader held its lease. */
export interface LeasePeriod {
  node: NodeId;
  fromNs: Nanoseconds;
  /** Null if the lease is still held at the end of the trace. */
  toNs: Nanoseconds | null;
}

/**
 * The classes into which the timeline groups messages, most important first. `entries` includes snapshots and
 * reads.
 */
export type MessageClass = 'elections' | 'entries' | 'heartbeats';

/** Message counts per bucket, for one message class on one directed link. */
export interface LinkTrafficCounts {
  from: NodeId;
  to: NodeId;
  class: MessageClass;
  /**
   * The number of messages sent in each time bucket. A negative number -N stands for N consecutive empty
   * buckets. The counts are estimated from a sample if there are very many messages and the buckets are
   * narrower than those of the trace's precomputed counts.
   */
  counts: number[];
  /** The indexes of the buckets that contain undelivered messages, in ascending order. */
  lost: number[];
}

/** Statistics of the client operations in a time range. */
export interface OperationBucket {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  invoked: number;
  acknowledged: number;
  failed: number;
  unknown: number;
  /** The median latency of the operations acknowledged in the bucket, from when they were due. Null if there were none. */
  p50Ms: number | null;
  p99Ms: number | null;
  maxMs: number | null;
}

export interface EventDensityBucket {
  fromNs: Nanoseconds;
  events: number;
  messages: number;
  operations: number;
}

/** The kinds of event markers in a node's row of the timeline. Roles and messages are drawn separately. */
export type TimelineMarkerKind =
  | 'configuration-adopted'
  | 'configuration-committed'
  | 'configuration-rolled-back'
  | 'snapshot-saved'
  | 'snapshot-installed'
  | 'snapshot-abandoned'
  | 'transfer-started'
  | 'transfer-ended'
  | 'lease-lost'
  | 'sleep'
  | 'wake'
  | 'output'
  | 'mistake'
  | 'notice';

/** A slow fsync, or a burst of them that a server logged. */
export interface SlowSync {
  node: NodeId;
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  /** The event that records its duration. */
  id: EventId;
  count: number;
  /** Null if the server logged no duration. */
  longestNs: Nanoseconds | null;
}

export interface TimelineMarker {
  node: NodeId;
  kind: TimelineMarkerKind;
  /** The time of the first event, if the marker represents several. */
  atNs: Nanoseconds;
  id: EventId;
  /** The description of the event. */
  text: string;
  /**
   * The number of events that the marker represents, that is, the events of this kind on this node in the
   * same time bucket.
   */
  count: number;
}
