import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, PersistRequest, StorageRow } from '../../consensus/replica.ts';
import type { DurableStateSummary } from '../host/ports.ts';
import { RaftDiskSummaryTracker } from './raft-disk-summary-tracker.ts';

/** Tracks a summary of a disk's contents as it is written. */
export interface DiskSummaryTracker extends DurableStateSummary {
  /** The index of the latest snapshot, or 0 if there is none. */
  readonly snapshotIndex: LogIndex;
  load(rows: readonly StorageRow[]): void;
  /** Updates the summary with a write that has become durable. */
  absorb(persist: PersistRequest): void;
  copy(): DurableStateSummary;
}

/** For each protocol, a factory for the object that summarizes the contents of a node's disk. */
export const DISK_SUMMARY_TRACKER_FACTORIES: Readonly<Record<ProtocolId, () => DiskSummaryTracker>> = {
  raft: () => new RaftDiskSummaryTracker(),
  // Paxos can reuse the Raft implementation: it stores its promise in the row where Raft stores the term and
  // vote, and the other relevant rows have the same names.
  paxos: () => new RaftDiskSummaryTracker(),
  'basic-paxos': () => new RaftDiskSummaryTracker(),
};
