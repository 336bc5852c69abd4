import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, Persist, Row } from '../../consensus/replica.ts';
import type { DurableFacts } from '../host/ports.ts';
import { RaftFacts } from './raft-facts.ts';

/** Tracks a summary of a disk's contents as it is written. */
export interface DiskFacts extends DurableFacts {
  /** The index of the latest snapshot, or 0 if there is none. */
  readonly snapshotIndex: LogIndex;
  load(rows: readonly Row[]): void;
  /** Updates the summary with a write that has become durable. */
  absorb(persist: Persist): void;
  copy(): DurableFacts;
}

/** Creates the tracker that understands each protocol's rows. */
export const DISK_FACTS: Readonly<Record<ProtocolId, () => DiskFacts>> = {
  raft: () => new RaftFacts(),
  // Paxos stores its promise where Raft stores the vote, and the relevant rows have the same names.
  paxos: () => new RaftFacts(),
  'basic-paxos': () => new RaftFacts(),
};
