import type { PersistRequest } from '../../consensus/replica.ts';
import { countSyncs } from '../../node/faults/slow-disk.ts';
import type { Failpoints } from '../../node/host/failpoints.ts';
import type { Disk, DurableStateSummary } from '../../node/host/ports.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { SimulatedProcessLifecycle } from './lifetime.ts';
import type { RandomStream } from './streams.ts';
import type { SimulationTask, VirtualTimeline } from './timeline.ts';
import type { VirtualDisk } from './virtual-disk.ts';

/**
 * A power loss during the commit of a disk transaction. `kept` is true if the transaction had already reached
 * the disk.
 */
export interface SimulatedPowerLoss {
  readonly kept: boolean;
  readonly die: () => void;
}

interface WriteLatencyRange {
  readonly min: Nanoseconds;
  readonly max: Nanoseconds;
}

/** Calls `done` when a write that takes `takesNs` on an idle disk has become durable. */
export type DiskSync = (takesNs: Nanoseconds, done: SimulationTask) => void;
/** Like {@link DiskSync}, for a write of this many consecutive syncs. */
type BatchSync = (takesNs: Nanoseconds, syncs: number, done: SimulationTask) => void;

/**
 * Performs the disk writes of one simulated process. A write takes time and then becomes durable, even if the
 * process is paused in the meantime.
 */
export class VirtualDiskWriter implements Disk {
  readonly #timeline: VirtualTimeline;
  readonly #disk: VirtualDisk;
  readonly #lifetime: SimulatedProcessLifecycle;
  readonly #random: RandomStream;
  readonly #time: WriteLatencyRange;
  readonly #delayNs: (isRestore: boolean) => Nanoseconds;
  readonly #failpoints: Failpoints;
  readonly #loses: () => SimulatedPowerLoss | undefined;
  readonly #sync: BatchSync;
  #inFlight: readonly PersistRequest[] | undefined;

  constructor(
    timeline: VirtualTimeline,
    disk: VirtualDisk,
    lifetime: SimulatedProcessLifecycle,
    random: RandomStream,
    time: WriteLatencyRange,
    delayNs: (isRestore: boolean) => Nanoseconds,
    failpoints: Failpoints,
    loses: () => SimulatedPowerLoss | undefined,
    sync: BatchSync = (takesNs, _syncs, done) => timeline.after(takesNs, done),
  ) {
    this.#timeline = timeline;
    this.#disk = disk;
    this.#lifetime = lifetime;
    this.#random = random;
    this.#time = time;
    this.#delayNs = delayNs;
    this.#failpoints = failpoints;
    this.#loses = loses;
    this.#sync = sync;
  }

  /** A delayed write starts only after its delay, so it is lost if the process dies in the meantime. */
  write(batch: readonly PersistRequest[], done: () => void, isRestore = false): void {
    this.#delay(countSyncs(batch), isRestore, () => this.#begin(batch, done));
  }

  /** Each sync gets its delay when it starts, so the end of a fault spares the remaining ones. */
  #delay(syncs: number, isRestore: boolean, begin: () => void): void {
    const delayNs = this.#delayNs(isRestore);
    const next = syncs === 1 ? begin : () => this.#delay(syncs - 1, false, begin);
    if (delayNs === 0) next();
    else this.#timeline.after(delayNs, () => this.#lifetime.run(next));
  }

  #begin(batch: readonly PersistRequest[], done: () => void): void {
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-begin', batch });
    const { min, max } = this.#time;
    const takes = min + this.#random() * (max - min);
    if (takes === 0) {
      this.#commit(batch);
      this.#written(batch, done);
      return;
    }
    this.#inFlight = batch;
    this.#sync(takes, countSyncs(batch), () => {
      if (this.#inFlight !== batch) return;
      this.#inFlight = undefined;
      // The write completes even if the process is paused, because the operating system already has the data.
      if (this.#lifetime.paused) this.#disk.absorb(batch);
      else this.#lifetime.run(() => this.#commit(batch));
      this.#lifetime.run(() => this.#written(batch, done));
    });
  }

  #commit(batch: readonly PersistRequest[]): void {
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-open', batch });
    this.#losePower(batch);
    this.#disk.absorb(batch);
  }

  #losePower(batch: readonly PersistRequest[]): void {
    const loss = this.#loses();
    if (loss === undefined) return;
    if (loss.kept) this.#disk.absorb(batch);
    this.#lifetime.dieNow(loss.die);
  }

  #written(batch: readonly PersistRequest[], done: () => void): void {
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-durable', batch });
    done();
  }

  durable(): DurableStateSummary {
    return this.#disk.facts.copy();
  }

  /**
   * Called when the process dies. A write in flight may or may not have reached the page cache, and a power
   * loss always discards it.
   */
  end(power: boolean): void {
    const batch = this.#inFlight;
    this.#inFlight = undefined;
    if (batch !== undefined && !power && this.#random() < 0.5) this.#disk.absorb(batch);
  }
}
