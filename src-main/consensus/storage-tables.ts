/**
 * The tables ("row spaces") that each protocol stores on disk. With this list, code can read a node's disk
 * without loading the protocol.
 */
import type { ProtocolId } from './protocols.ts';

interface StorageTable {
  readonly name: string;
  /**
   * If true, the table's keys must be consecutive, starting from the log start recorded in row `snapshot/0`.
   * A missing key then means that the disk is corrupt.
   */
  readonly isContiguous: boolean;
}

/** The tables that Paxos stores on disk. `paxos/persistence.ts` documents their contents. */
const PAXOS_SPACES: readonly StorageTable[] = [
  { name: 'meta', isContiguous: false },
  { name: 'log', isContiguous: false },
  { name: 'chosen', isContiguous: false },
  { name: 'snapshot', isContiguous: false },
];

export const STORAGE_TABLES_BY_PROTOCOL: Readonly<Record<ProtocolId, readonly StorageTable[]>> = {
  raft: [
    { name: 'meta', isContiguous: false },
    { name: 'log', isContiguous: true },
    { name: 'snapshot', isContiguous: false },
  ],
  paxos: PAXOS_SPACES,
  'basic-paxos': [...PAXOS_SPACES, { name: 'promise', isContiguous: false }],
};
