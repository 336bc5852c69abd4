import type { ActingFault, DiskFault } from '../../trace/model/faults/fault.ts';

/** What is to go wrong at the next writes. */
export interface DiskFaults {
  /** Nothing is synced, though the node believes so. */
  readonly lying: boolean;
  /** Nothing is moved out of the write-ahead log meanwhile. */
  readonly checkpointsOff: boolean;
  /** No more than this can be written; undefined: as much as there is room for. */
  readonly bytesLeft: number | undefined;
  /** A write was committed, and is about to count as synced: what becomes of it? */
  committed(): 'synced' | 'sync-failed' | 'power-lost';
}

export const soundDisk: DiskFaults = {
  lying: false,
  checkpointsOff: false,
  bytesLeft: undefined,
  committed: () => 'synced',
};

interface Countdown {
  readonly id: string;
  readonly outcome: 'sync-failed' | 'power-lost';
  left: number;
}

/** The faults that act on a node's disk, as far as its log heeds them. */
export class InjectedDiskFaults implements DiskFaults {
  lying = false;
  checkpointsOff = false;
  bytesLeft: number | undefined;
  #countdowns: readonly Countdown[] = [];

  /** Replaces the faults before; what counts down goes on counting. */
  set(faults: readonly ActingFault[]): void {
    const of = <T extends DiskFault['type']>(type: T) =>
      faults.find(({ fault }) => fault.type === type)?.fault as
        | Extract<DiskFault, { readonly type: T }>
        | undefined;
    this.lying = of('lying-disk') !== undefined;
    this.bytesLeft = of('full-disk')?.bytesLeft;
    this.#countdowns = faults.flatMap(({ id, fault }) => {
      if (fault.type !== 'failing-sync' && fault.type !== 'power-loss') return [];
      const outcome = fault.type === 'power-loss' ? 'power-lost' : 'sync-failed';
      const known = this.#countdowns.find((countdown) => countdown.id === id);
      return [known ?? { id, outcome, left: fault.nth ?? 1 }];
    });
    this.checkpointsOff = this.lying || of('power-loss') !== undefined;
  }

  committed(): 'synced' | 'sync-failed' | 'power-lost' {
    for (const countdown of this.#countdowns) {
      if (--countdown.left <= 0) return countdown.outcome;
    }
    return 'synced';
  }
}
