import type { Milliseconds, PersistRequest } from '../../consensus/replica.ts';
import type { InjectedFault, FaultOf } from '../../trace/model/faults/fault.ts';
import type { Disk, DurableStateSummary } from '../host/ports.ts';
import { getQuantileForZScore, sampleStandardNormal } from '../../trace/model/faults/distribution.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';

/** Returns the time by which a `slow-restore` fault delays the write that installs a snapshot, or 0. */
export function getRestoreDelayMs(faults: readonly InjectedFault[]): Milliseconds {
  return Math.max(0, ...faults.map(({ fault }) => (fault.type === 'slow-restore' ? fault.byMs : 0)));
}

/** Returns how often a `slow-disk` fault delays a batch. The writes in a batch share their syncs. */
export function countSyncs(batch: readonly PersistRequest[]): number {
  return batch.reduce((most, { syncs = 1 }) => Math.max(most, syncs), 1);
}

/**
 * Delays disk writes (the `slow-disk` and `slow-restore` faults). A write starts only after its delay, so it is
 * lost if the node dies in the meantime. The node continues any work that needs no write: it answers heartbeats
 * and reads, and a leader keeps replicating.
 */
export class SlowDisk implements Disk {
  readonly #disk: Disk;
  readonly #random: () => number;
  #fault: FaultOf<'slow-disk'> | undefined;
  #restoreMs: Milliseconds = 0;
  #waiting: AwakeTimer | undefined;

  constructor(disk: Disk, random: () => number) {
    this.#disk = disk;
    this.#random = random;
  }

  /** Replaces the active faults. A pending sync keeps its delay. */
  set(faults: readonly InjectedFault[]): void {
    this.#restoreMs = getRestoreDelayMs(faults);
    this.#fault = undefined;
    for (const { fault } of faults) if (fault.type === 'slow-disk') this.#fault = fault;
  }

  write(batch: readonly PersistRequest[], done: () => void, isRestore = false): void {
    this.#delay(countSyncs(batch), isRestore ? this.#restoreMs : 0, () => this.#disk.write(batch, done));
  }

  #delay(syncs: number, restoreMs: Milliseconds, write: () => void): void {
    if (syncs === 0 || (this.#fault === undefined && restoreMs === 0)) {
      write();
      return;
    }
    const ms = this.#fault ? getQuantileForZScore(this.#fault.write, sampleStandardNormal(this.#random)) : 0;
    this.#waiting = new AwakeTimer(() => this.#delay(syncs - 1, 0, write), ms + restoreMs);
  }

  durable(): DurableStateSummary {
    return this.#disk.durable();
  }

  /** Cancels any write that has not started. */
  stop(): void {
    this.#waiting?.cancel();
  }
}
