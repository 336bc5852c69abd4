import type { ProtocolId } from '../../consensus/protocols.ts';
import { readConfiguration } from '../../consensus/configuration.ts';
import type { ConfigurationEntry } from '../../consensus/status.ts';
import type {
  LogIndex,
  PersistRequest,
  StorageRow,
  SnapshotMetadata,
  StorageId,
} from '../../consensus/replica.ts';
import {
  DISK_SUMMARY_TRACKER_FACTORIES,
  type DiskSummaryTracker,
} from '../../node/disk/disk-summary-tracker.ts';

/** A simulated disk and its durable contents, which survive restarts of the node. */
export class VirtualDisk {
  readonly storageId: StorageId;
  readonly #protocol: ProtocolId;
  #facts: DiskSummaryTracker;
  #spaces = new Map<string, Map<number, StorageRow>>();
  /**
   * While a fault makes fsync do nothing, the rows that had actually been synced before the fault started.
   * Undefined if no such fault is active.
   */
  #synced: readonly StorageRow[] | undefined;

  constructor(storageId: StorageId, protocol: ProtocolId) {
    this.storageId = storageId;
    this.#protocol = protocol;
    this.#facts = DISK_SUMMARY_TRACKER_FACTORIES[protocol]();
  }

  get facts(): DiskSummaryTracker {
    return this.#facts;
  }

  /** Starts the lying-disk fault: writes are no longer synced but are still reported as durable. */
  lie(): void {
    this.#synced ??= this.rows;
  }

  /** Syncs everything and ends the fault that made fsync do nothing. */
  sync(): void {
    this.#synced = undefined;
  }

  /** Discards the writes that were reported as durable but not synced. */
  losePower(): void {
    const rows = this.#synced;
    if (rows === undefined) return;
    this.#facts = DISK_SUMMARY_TRACKER_FACTORIES[this.#protocol]();
    this.#spaces = new Map();
    for (const row of rows) this.#space(row.space).set(row.key, row);
    this.#facts.load(rows);
  }

  /** All rows, ordered by table and key. */
  get rows(): StorageRow[] {
    const rows: StorageRow[] = [];
    for (const space of this.#spaces.values()) rows.push(...space.values());
    return rows.sort((left, right) => compare(left.space, right.space) || left.key - right.key);
  }

  /**
   * The index of the latest snapshot, which replaces the compacted part of the log, or 0 if there is no
   * snapshot.
   */
  get snapshotIndex(): LogIndex {
    return indexOfMark(this.#spaces.get('snapshot')?.get(0));
  }

  /** The index of the oldest snapshot that may still be needed, even after a power loss. */
  get oldestNeeded(): LogIndex {
    if (this.#synced === undefined) return this.snapshotIndex;
    return indexOfMark(this.#synced.find(({ space }) => space === 'snapshot'));
  }

  /** The latest configuration in the log or the snapshot, or undefined if there is none. */
  get configuration(): ConfigurationEntry | undefined {
    let newest: StorageRow | undefined;
    for (const row of this.#spaces.get('log')?.values() ?? []) {
      const { kind } = row.value as { readonly kind: string };
      if (kind === 'configuration' && row.key > (newest?.key ?? 0)) newest = row;
    }
    if (newest !== undefined) {
      const { data } = newest.value as { readonly data: string };
      return { index: newest.key, configuration: readConfiguration(data) };
    }
    const snapshot = this.#spaces.get('snapshot')?.get(0);
    if (snapshot === undefined) return undefined;
    const { index, configuration } = snapshot.value as SnapshotMetadata;
    return { index, configuration };
  }

  /** Makes a batch of writes durable atomically. */
  absorb(batch: readonly PersistRequest[]): void {
    for (const persist of batch) {
      for (const { space, from, to } of persist.deletes) this.#delete(space, from, to);
      for (const row of persist.puts) this.#space(row.space).set(row.key, row);
      this.#facts.absorb(persist);
    }
  }

  #delete(name: string, from: number, to: number): void {
    const space = this.#space(name);
    if (to - from < space.size) {
      for (let key = from; key <= to; key++) space.delete(key);
      return;
    }
    for (const key of space.keys()) if (key >= from && key <= to) space.delete(key);
  }

  #space(name: string): Map<number, StorageRow> {
    let space = this.#spaces.get(name);
    if (space === undefined) {
      space = new Map();
      this.#spaces.set(name, space);
    }
    return space;
  }
}

function indexOfMark(row: StorageRow | undefined): LogIndex {
  return row === undefined ? 0 : (row.value as { readonly index: LogIndex }).index;
}

function compare(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
