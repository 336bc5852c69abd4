import { KeyValueStore, validateSnapshotImage } from '../../consensus/kv/store.ts';
import type { Entry, LogIndex } from '../../consensus/replica.ts';
import { selectObsoleteSnapshots } from '../../node/disk/obsolete-snapshots.ts';
import type { Failpoints } from '../../node/host/failpoints.ts';
import type { StateMachine, StateMachineResult } from '../../node/host/ports.ts';
import type { VirtualDisk } from './virtual-disk.ts';

/**
 * The part of a simulated state machine that survives a restart: the durable snapshots and the stored state.
 */
export class PersistentStateMachineData {
  readonly images = new Map<LogIndex, Uint8Array>();
  /**
   * The key-value data and the index of the last applied entry. They are not synced to disk, so a power loss
   * discards them.
   */
  store: KeyValueStore;
  readonly #sessions: boolean;

  constructor(sessions: boolean) {
    this.#sessions = sessions;
    this.store = new KeyValueStore(sessions);
  }

  /**
   * Restores the state from the snapshot at `index` if the state is older than that snapshot. This happens if
   * the process died after saving the snapshot but before restoring it.
   *
   * @throws Error if the snapshot is missing. A real node refuses to start then.
   */
  catchUp(index: LogIndex): void {
    if (index > 0 && !this.images.has(index))
      throw new Error(`the snapshot at entry ${index}, which the log depends on, is missing`);
    if (this.store.applied < index) this.loseStore(index);
  }

  /**
   * Resets the state to the snapshot at `index`, or to empty if that is 0. Later entries are applied again
   * from the log.
   */
  loseStore(index: LogIndex): void {
    this.store = new KeyValueStore(this.#sessions);
    const image = this.images.get(index);
    if (image !== undefined) this.store.restore([image]);
  }
}

/** The key-value state machine of a simulated node, with its snapshots kept in memory. */
export class VirtualStateMachine implements StateMachine {
  readonly #stored: PersistentStateMachineData;
  readonly #disk: VirtualDisk;
  readonly #isHeld: () => boolean;
  readonly #failpoints: Failpoints;

  /** @param isHeld Returns true while applying entries is suspended. */
  constructor(
    stored: PersistentStateMachineData,
    disk: VirtualDisk,
    isHeld: () => boolean,
    failpoints: Failpoints,
  ) {
    this.#stored = stored;
    this.#disk = disk;
    this.#isHeld = isHeld;
    this.#failpoints = failpoints;
  }

  get applied(): LogIndex {
    return this.#stored.store.applied;
  }

  get busy(): boolean {
    return this.#isHeld();
  }

  apply(entries: readonly Entry[]): readonly StateMachineResult[] {
    const { store } = this.#stored;
    const applied = entries[entries.length - 1]?.index ?? store.applied;
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'store-open', applied });
    const results = entries.map((entry) => {
      const { result, repeated } = store.apply(entry);
      return repeated === undefined ? result : { ...result, repeated };
    });
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'store-done', applied });
    return results;
  }

  read(data: string): StateMachineResult {
    return this.#stored.store.read(data);
  }

  saveSnapshot(index: LogIndex, sending: readonly LogIndex[] = []): number {
    const image = this.#stored.store.image();
    this.#keep(index, image, sending);
    return image.length;
  }

  readChunk(
    index: LogIndex,
    offset: number,
    bytesMax: number,
  ): { readonly data: Uint8Array; readonly total: number } | undefined {
    const image = this.#stored.images.get(index);
    if (image === undefined) return undefined;
    return { data: image.subarray(offset, offset + bytesMax), total: image.length };
  }

  keepSnapshot(index: LogIndex, parts: readonly Uint8Array[]): string | undefined {
    const flaw = validateSnapshotImage(index, parts);
    if (flaw === undefined) this.#keep(index, concatenate(parts));
    return flaw;
  }

  restoreSnapshot(index: LogIndex): number {
    const image = this.#stored.images.get(index);
    if (image === undefined) throw new Error(`this disk has no snapshot at entry ${index}`);
    const flaw = this.#stored.store.restore([image]);
    if (flaw !== undefined) throw new Error(`the snapshot at entry ${index} is damaged: ${flaw}`);
    return image.length;
  }

  /** Stores a snapshot image and deletes the obsolete ones. */
  #keep(index: LogIndex, image: Uint8Array, sending: readonly LogIndex[] = []): void {
    const { images, store } = this.#stored;
    images.set(index, image);
    const use = { oldestNeeded: this.#disk.oldestNeeded, applied: store.applied, sending };
    for (const old of selectObsoleteSnapshots(images.keys(), use)) images.delete(old);
  }
}

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((bytes, part) => bytes + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
