import type { PersistRequest } from '../../consensus/replica.ts';
import type { InjectedFault, FaultOf } from '../../trace/model/faults/fault.ts';
import type { Disk, DurableStateSummary } from '../host/ports.ts';
import { getQuantileForZScore, sampleStandardNormal } from './distribution.ts';

/**
 * Delays disk writes (the `slow-disk` fault). A write starts only after its delay, so it is lost if the node
 * dies in the meantime. The node continues any work that needs no write: it answers heartbeats and reads, and
 * a leader keeps replicating.
 */
export class SlowDisk implements Disk {
  readonly #disk: Disk;
  readonly #random: () => number;
  #fault: FaultOf<'slow-disk'> | undefined;
  #waiting: NodeJS.Timeout | undefined;

  constructor(disk: Disk, random: () => number) {
    this.#disk = disk;
    this.#random = random;
  }

  /** Replaces the active faults. A pending write keeps its delay. */
  set(faults: readonly InjectedFault[]): void {
    this.#fault = undefined;
    for (const { fault } of faults) if (fault.type === 'slow-disk') this.#fault = fault;
  }

  write(batch: readonly PersistRequest[], done: () => void): void {
    if (this.#fault === undefined) {
      this.#disk.write(batch, done);
      return;
    }
    const ms = getQuantileForZScore(this.#fault.write, sampleStandardNormal(this.#random));
    this.#waiting = setTimeout(() => this.#disk.write(batch, done), ms);
  }

  durable(): DurableStateSummary {
    return this.#disk.durable();
  }

  /** Cancels any write that has not started. */
  stop(): void {
    clearTimeout(this.#waiting);
  }
}
