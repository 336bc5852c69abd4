import { mkdirSync } from 'node:fs';
import { KeyValueStore, validateSnapshotImage } from '../../consensus/kv/store.ts';
import type { AppliedEntry } from '../../consensus/kv/store.ts';
import type { SessionRecord } from '../../consensus/kv/sessions.ts';
import type { Entry, LogIndex } from '../../consensus/replica.ts';
import { NO_FAILPOINTS } from '../host/failpoints.ts';
import type { Failpoints } from '../host/failpoints.ts';
import type { StateMachine, StateMachineResult } from '../host/ports.ts';
import { DirtySet } from './dirty-set.ts';
import { SnapshotFolder, type LogSnapshots } from './snapshot-folder.ts';
import { StateFile } from './state-file.ts';

interface KeyValueStateMachineOptions {
  /** The node's data folder. It is created if missing. */
  readonly folder: string;
  /** If true, a retried operation is applied only once (dissertation §6.3). */
  readonly sessions: boolean;
  readonly log: LogSnapshots;
  /**
   * Enables a deliberately injected bug: the applied index is stored before the state, in a separate
   * transaction.
   */
  readonly storesApart?: boolean;
  readonly failpoints?: Failpoints;
}

/**
 * Applied entries are written to the file within this time. This keeps the file reasonably current at little
 * cost.
 */
const storeMsMax = 1000;

/**
 * A node's replicated key-value store. Reads and writes use an in-memory copy. Changes are written to
 * `state.db` in batches. Each batch shares one transaction with the applied index, so that the data and the
 * index are consistent after a restart.
 */
export class KeyValueStateMachine implements StateMachine {
  readonly #store: KeyValueStore;
  readonly #file: StateFile;
  readonly #snapshots: SnapshotFolder;
  readonly #failpoints: Failpoints;
  readonly #dirtyKeys = new DirtySet();
  readonly #dirtyClients = new DirtySet();
  /** While true, no committed entries are passed to this state machine. */
  busy = false;
  /** The timer for the next write. It is set while there are unsaved changes. */
  #storing: NodeJS.Timeout | undefined;

  /**
   * Opens `state.db`. If a crash left it older than the snapshot that the log starts from, the state is
   * restored from that snapshot.
   *
   * @throws DamagedDiskError if the file is corrupt or that snapshot is missing.
   */
  constructor({
    folder,
    sessions,
    log,
    storesApart = false,
    failpoints = NO_FAILPOINTS,
  }: KeyValueStateMachineOptions) {
    this.#failpoints = failpoints;
    mkdirSync(folder, { recursive: true });
    this.#store = new KeyValueStore(sessions);
    this.#snapshots = new SnapshotFolder(folder, log, () => this.applied);
    const snapshot = log.snapshotIndex;
    // Verify the snapshot at startup, so that damage is found now and not only when a follower needs it.
    const image = snapshot === 0 ? undefined : this.#snapshots.read(snapshot);
    this.#file = new StateFile(folder, storesApart);
    try {
      this.#store.load(this.#file.load());
      if (image !== undefined && this.#store.applied < snapshot) this.#replaceWith(snapshot, image);
    } catch (error) {
      this.#file.close();
      throw error;
    }
  }

  get applied(): LogIndex {
    return this.#store.applied;
  }

  apply(entries: readonly Entry[]): readonly StateMachineResult[] {
    const results: StateMachineResult[] = [];
    for (const entry of entries) results.push(this.#markDirty(this.#store.apply(entry)));
    this.#storing ??= setTimeout(() => this.store(), storeMsMax);
    return results;
  }

  /**
   * Writes all unsaved changes immediately.
   *
   * @throws Error if the write fails. Memory is then ahead of the disk, and the process must exit.
   */
  store(): void {
    if (this.#storing === undefined) return;
    this.#forgetStoring();
    const { applied } = this;
    this.#file.store(
      { applied, pairs: this.#changedPairs(), sessions: this.#changedSessions() },
      this.#failpoints,
    );
    this.#forgetChanges();
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'store-done', applied });
  }

  read(data: string): StateMachineResult {
    return this.#store.read(data);
  }

  saveSnapshot(index: LogIndex, sending: readonly LogIndex[] = []): number {
    if (index !== this.applied)
      throw new Error(
        `a snapshot at entry ${index} was requested, but the state machine is at entry ${this.applied}`,
      );
    return this.#snapshots.keep(index, [this.#store.image()], sending);
  }

  readChunk(
    index: LogIndex,
    offset: number,
    bytesMax: number,
  ): { readonly data: Uint8Array; readonly total: number } | undefined {
    return this.#snapshots.slice(index, offset, bytesMax);
  }

  keepSnapshot(index: LogIndex, parts: readonly Uint8Array[]): string | undefined {
    const flaw = validateSnapshotImage(index, parts);
    if (flaw === undefined) this.#snapshots.keep(index, parts);
    return flaw;
  }

  restoreSnapshot(index: LogIndex): number {
    const image = this.#snapshots.read(index);
    this.#replaceWith(index, image);
    return image.length;
  }

  close(): void {
    this.store();
    this.#file.close();
  }

  /** Closes the store as a crash would, losing unsaved changes. */
  abandon(): void {
    this.#forgetStoring();
    this.#file.close();
  }

  /**
   * Replaces the key-value pairs, client sessions and applied index with those of a snapshot, both in memory
   * and on disk.
   */
  #replaceWith(index: LogIndex, image: Uint8Array): void {
    const flaw = this.#store.restore([image]);
    if (flaw !== undefined) this.#snapshots.damaged(index, flaw);
    if (this.applied !== index)
      this.#snapshots.damaged(index, `it contains the state at entry ${this.applied}`);
    this.#forgetStoring();
    this.#forgetChanges();
    const { applied, pairs, sessions } = this.#store;
    this.#file.replace({ applied, pairs, sessions });
  }

  #markDirty({ result, repeated, writes, client, forgotten }: AppliedEntry): StateMachineResult {
    for (const { key } of writes) this.#dirtyKeys.add(key);
    if (client !== undefined) this.#dirtyClients.add(client);
    if (forgotten !== undefined) this.#dirtyClients.add(forgotten);
    return repeated === undefined ? result : { ...result, repeated };
  }

  *#changedPairs(): Iterable<readonly [string, string | null]> {
    for (const key of this.#dirtyKeys.all) yield [key, this.#store.pairs.get(key) ?? null];
  }

  *#changedSessions(): Iterable<readonly [string, SessionRecord | null]> {
    for (const client of this.#dirtyClients.all) yield [client, this.#store.sessionOf(client) ?? null];
  }

  #forgetStoring(): void {
    clearTimeout(this.#storing);
    this.#storing = undefined;
  }

  #forgetChanges(): void {
    this.#dirtyKeys.clear();
    this.#dirtyClients.clear();
  }
}
