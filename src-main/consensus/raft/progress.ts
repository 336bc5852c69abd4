/**
 * Tracks a follower's replication progress and flow control on the leader, like `tracker` in etcd-io/raft. A
 * follower is in the probe, replicate or snapshot state, and has a window of unacknowledged messages.
 */
import type { OutgoingSnapshot } from '../snapshot-chunks.ts';
import type { LogIndex, Milliseconds, NodeId, FollowerProgressState, SnapshotMetadata } from '../replica.ts';

/** The number of a leader's first round of heartbeats in its term. */
export const FIRST_ROUND = 1;

/** An AppendEntries message that carries entries and has not been acknowledged yet. */
export interface InFlightMessage {
  readonly last: LogIndex;
  readonly bytes: number;
}

export interface ReplicationProgress {
  readonly peer: NodeId;
  state: FollowerProgressState;
  /** The follower's durable log matches the leader's up to this index (matchIndex in Figure 2). */
  match: LogIndex;
  /** The next entry to send (nextIndex in Figure 2). */
  next: LogIndex;
  /** True in the probe state while a probe is waiting for its reply. */
  probeSent: boolean;
  /** Unacknowledged messages with entries, oldest first. */
  readonly inFlight: InFlightMessage[];
  inFlightBytes: number;
  /** When the follower last replied in this term. */
  heardAt: Milliseconds;
  /** The latest heartbeat round that the follower acknowledged. */
  answeredRound: number;
  /**
   * The first heartbeat round whose replies count. A reply with round 0 answers a message of an earlier term.
   * Other early replies may acknowledge data on a disk that has since been replaced.
   */
  readonly sinceRound: number;
  /** The snapshot that is being sent to the follower. */
  sending: OutgoingSnapshot | null;
}

/**
 * Creates the initial progress of a follower (Figure 2: nextIndex is the last log index + 1, and matchIndex
 * is 0).
 */
export function createReplicationProgress(
  peer: NodeId,
  next: LogIndex,
  now: Milliseconds,
  sinceRound = FIRST_ROUND,
): ReplicationProgress {
  return {
    peer,
    state: 'probe',
    match: 0,
    next,
    probeSent: false,
    inFlight: [],
    inFlightBytes: 0,
    heardAt: now,
    answeredRound: 0,
    sinceRound,
    sending: null,
  };
}

export function enterProbeState(progress: ReplicationProgress): void {
  progress.state = 'probe';
  progress.next = Math.max(progress.match + 1, progress.next);
  progress.probeSent = false;
  progress.sending = null;
  clearInFlight(progress);
}

export function enterReplicateState(progress: ReplicationProgress): void {
  progress.state = 'replicate';
  progress.next = Math.max(progress.match + 1, progress.next);
  progress.probeSent = false;
  progress.sending = null;
  clearInFlight(progress);
}

export function enterSnapshotState(progress: ReplicationProgress, mark: SnapshotMetadata): void {
  progress.state = 'snapshot';
  progress.probeSent = false;
  progress.sending = { mark, offset: 0, busySince: null };
  clearInFlight(progress);
}

export function addInFlightMessage(progress: ReplicationProgress, last: LogIndex, bytes: number): void {
  progress.inFlight.push({ last, bytes });
  progress.inFlightBytes += bytes;
}

/** Removes the messages acknowledged up to `match` from the in-flight window. */
export function removeAcknowledgedMessages(progress: ReplicationProgress, match: LogIndex): void {
  const { inFlight } = progress;
  let answered = 0;
  while (answered < inFlight.length && inFlight[answered]!.last <= match) {
    progress.inFlightBytes -= inFlight[answered]!.bytes;
    answered++;
  }
  if (answered > 0) inFlight.splice(0, answered);
}

/** True if flow control currently prevents sending more entries. */
export function isPausedByFlowControl(
  progress: ReplicationProgress,
  maxMessages: number,
  maxBytes: number,
): boolean {
  switch (progress.state) {
    case 'probe':
      return progress.probeSent;
    case 'replicate':
      return progress.inFlight.length >= maxMessages || progress.inFlightBytes >= maxBytes;
    case 'snapshot':
      return true;
  }
}

function clearInFlight(progress: ReplicationProgress): void {
  progress.inFlight.length = 0;
  progress.inFlightBytes = 0;
}
