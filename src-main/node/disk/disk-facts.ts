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

/** For each protocol, a factory for the object that summarizes the contents of a node's disk. */
export const DISK_FACTS_FACTORIES: Readonly<Record<ProtocolId, () => DiskFacts>> = {
  raft: () => new RaftDiskFacts(),
  // Paxos can reuse the Raft implementation: it stores its promise in the row where Raft stores the term and
  // vote, and the other relevant rows have the same names.
  paxos: () => new RaftDiskFacts(),
  'basic-paxos': () => new RaftDiskFacts(),
};
