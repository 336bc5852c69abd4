/** Writes disks that nodes can start from, with the log rows, the snapshot and the applied state. */
import path from 'node:path';
import { KeyValueStore } from '../../consensus/kv/store.ts';
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex } from '../../consensus/replica.ts';
import { LogStore } from '../disk/log-store.ts';
import { SnapshotFolder } from '../disk/snapshot-folder.ts';
import { StateFile } from '../disk/state-file.ts';
import type { ReconstructedNode } from './reconstructed-node.ts';

const ROWS_AT_ONCE = 10_000;

interface WriteDisksOptions {
  /** The folder in which a subfolder is created for each node. */
  readonly folder: string;
  readonly protocol: ProtocolId;
  /** If true, the state machine applies a retried operation only once. */
  readonly sessions: boolean;
}

/** Writes each node's log, snapshot and state. Throws if a disk cannot be written. */
export function writeDisks(
  nodes: readonly ReconstructedNode[],
  { folder, protocol, sessions }: WriteDisksOptions,
): void {
  for (const node of nodes) writeLog(node, path.join(folder, node.facts.id), protocol);
  writeStates(nodes, folder, sessions);
}

function writeLog(node: ReconstructedNode, folder: string, protocol: ProtocolId): void {
  const { id, storageId } = node.facts;
  const store = new LogStore({ folder, storageId, protocol, node: id, mayBeEmpty: true });
  try {
    const rows = node.rows();
    for (let at = 0; at < rows.length; at += ROWS_AT_ONCE)
      store.write([{ id: at, deletes: [], puts: rows.slice(at, at + ROWS_AT_ONCE) }], () => undefined);
  } finally {
    store.close();
  }
}

/**
 * Writes each node's key-value state and snapshot. The committed entries are the same in all logs, so they
 * are applied once and the result is used for all nodes.
 */
function writeStates(nodes: readonly ReconstructedNode[], folder: string, sessions: boolean): void {
  const longest = nodes.reduce<ReconstructedNode | undefined>(
    (best, node) => (best === undefined || node.facts.applied > best.facts.applied ? node : best),
    undefined,
  );
  if (longest === undefined) return;
  const alike = nodes.filter(
    ({ facts }) => facts.applied === 0 || longest.log[facts.applied - 1]?.hash === facts.appliedHash,
  );
  // Nodes whose committed entries differ from the rest are written separately. Such a difference occurs only
  // after a safety violation.
  for (const other of nodes) if (!alike.includes(other)) writeStates([other], folder, sessions);
  const store = new KeyValueStore(sessions);
  const stops = new Set(alike.flatMap(({ facts }) => [facts.snapshot ?? 0, facts.applied]));
  for (const index of [...stops].sort((left, right) => left - right)) {
    for (const entry of longest.log.slice(store.applied, index)) store.apply(entry);
    for (const { facts } of alike) {
      const own = path.join(folder, facts.id);
      if (facts.snapshot === index) keepSnapshot(own, index, store);
      if (facts.applied === index) writeState(own, store);
    }
  }
}

function keepSnapshot(folder: string, index: LogIndex, store: KeyValueStore): void {
  const log = { snapshotIndex: index, oldestNeeded: index };
  new SnapshotFolder(folder, log, () => index).keep(index, [store.image()]);
}

function writeState(folder: string, { applied, pairs, sessions }: KeyValueStore): void {
  const file = new StateFile(folder);
  try {
    file.replace({ applied, pairs, sessions });
  } finally {
    file.close();
  }
}
