import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, PersistRequest, Row } from '../../consensus/replica.ts';
import type { DurableFacts } from '../host/ports.ts';
import { RaftDiskFacts } from './raft-facts.ts';

/** Tracks a summary of a disk's contents as it is written. */
export interface DiskFacts extends DurableFacts {
  /** The index of the latest snapshot, or 0 if there is none. */
  readonly snapshotIndex: LogIndex;
  load(rows: readonly Row[]): void;
  /** Updates the summary with a write that has become durable. */
  absorb(persist: PersistRequest): void;
  copy(): DurableFacts;
}

/** Creates the tracker that understands each protocol's rows. */
export const DISK_FACTS_FACTORIES: Readonly<Record<ProtocolId, () => DiskFacts>> = {
  raft: () => new RaftDiskFacts(),
  // Paxos stores its promise where Raft stores the vote, and the relevant rows have the same names.
  paxos: () => new RaftDiskFacts(),
  'basic-paxos': () => new RaftDiskFacts(),
};
