/** Where the time of a Raft write went: the results of the `operationStory` and `latencyParts` queries. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { OperationRow } from '../queries/rows.ts';
import type { TimeInterval } from '../time-intervals.ts';

/** What a write can wait for, in the usual order. */
export const WRITE_PARTS = [
  /** A free client, because all clients were busy when the write was due. */
  'client-queue',
  /** A leader that could commit: the part of an outage in which the trace shows no work on the write. */
  'no-leader',
  /** A node that rejected the request or did not answer, and the next attempt of the client. */
  'retry',
  /** The request and the reply between client and leader, and any time that the client held the request. */
  'to-and-from-leader',
  /** The node of a real system that received the request and forwarded it to the leader. */
  'forwarder',
  /** The leader, outside its recorded syncs. */
  'leader',
  /** A sync on the leader: of this entry, or of others that had to finish first. */
  'leader-disk',
  /** A message to be sent. Flow control held it back, or an earlier copy was lost, rejected or overtaken. */
  'send-queue',
  /** A message between nodes, until the receiver read it. A busy receiver looks the same as a slow link. */
  'in-transit',
  /** The follower, outside its recorded syncs. */
  'follower',
  /** A sync on the follower: of this entry, or of others that had to finish first. */
  'follower-disk',
  /** The state machine of the leader, after the commit. */
  'apply',
  /** A node that was paused. */
  'paused',
  /** A node with the fault `cpu-stall`, or a message to it. The trace cannot separate the two. */
  'cpu-stall',
  /** Something that the trace does not show. */
  'unknown',
] as const;
export type WritePart = (typeof WRITE_PARTS)[number];

/** How far a write has come. Its part says what it waits for there. */
export type WriteStep =
  /** The write is due, but all clients are busy. */
  | 'queue'
  /** A node has the request, and will not answer it in time. */
  | 'attempt'
  /** A node has the request, and will answer that its outcome is unknown. */
  | 'abandon'
  /** A node is about to reject the request, or has done so and the next one has not read it yet. */
  | 'redirect'
  | 'request'
  | 'forward'
  | 'append'
  /** The entry or its acknowledgement was sent, but a later message takes effect instead. */
  | 'resend'
  | 'replicate'
  | 'store'
  | 'acknowledge'
  | 'commit'
  /** The leader informs the member that forwarded the request. */
  | 'notify'
  | 'apply'
  | 'reply'
  | 'unknown';

/** One interval of a write's path. */
export interface WriteLeg extends TimeInterval {
  readonly step: WriteStep;
  readonly part: WritePart;
  /** The node that the write waited for. For a message, this is the receiver. */
  readonly node: NodeId | null;
  /** The sender, while a message waits to be sent. */
  readonly peer?: NodeId;
  /** For a disk, which entries it was syncing. */
  readonly sync?: 'earlier' | 'this' | 'later';
}

/** The leader's sync or a follower's round trip, if it did not delay the write. */
export interface ParallelWork extends TimeInterval {
  readonly node: NodeId;
  readonly part: 'leader-disk' | 'follower';
  /**
   * `early`: it counted towards the quorum. `late`: it ended after the commit. `unfinished`: its end was not found.
   * `down`, `paused`: the node did not count, and was in that state for this interval of the wait for the quorum.
   */
  readonly outcome: 'early' | 'late' | 'unfinished' | 'down' | 'paused';
  /** True if the node was down or paused for only a part of the wait for the quorum. */
  readonly isPartial?: boolean;
}

/** A write whose client has an answer, or has stopped waiting. */
export interface CompletedWrite extends OperationRow {
  readonly completedNs: Nanoseconds;
  readonly attempts: number | null;
}

export interface WritePath {
  /** They cover a completed write without gaps or overlaps. Empty for a read, and if the trace cannot show paths. */
  readonly legs: readonly WriteLeg[];
  readonly meanwhile: readonly ParallelWork[];
}

/** The mean time that a sample of writes spent in one part. */
export interface PartTime {
  readonly part: WritePart;
  readonly ns: Nanoseconds;
  /** The nodes at which the time was spent. */
  readonly nodes: readonly NodeId[];
}

/** A sample of acknowledged writes with similar latencies. */
export interface WriteSample {
  readonly count: number;
  readonly meanNs: Nanoseconds;
  /** In the order of `WRITE_PARTS`. They add up to `meanNs`. Empty if the trace cannot show the paths of writes. */
  readonly parts: readonly PartTime[];
  /** The write in the middle of the sample. */
  readonly example: OperationRow;
}

/** The writes that were invoked in a time range. */
export interface LatencyParts {
  readonly acknowledged: number;
  /** From p45 to p55. Null if no write was acknowledged. */
  readonly typical: WriteSample | null;
  /** Above p99. Null if no write was acknowledged. */
  readonly slowest: WriteSample | null;
  /** The few slowest acknowledged writes, the slowest first. */
  readonly slowestWrites: readonly OperationRow[];
  /** The writes that failed or got no answer, and the few of them that waited longest. */
  readonly unacknowledged: { readonly count: number; readonly writes: readonly OperationRow[] };
}
