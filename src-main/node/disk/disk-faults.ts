import type { InjectedFault, DiskFault } from '../../trace/model/faults/fault.ts';

/** The faults to inject into upcoming writes. */
export interface DiskFaults {
  /** If true, fsync does nothing, although the node believes that it succeeded. */
  readonly lying: boolean;
  /** If true, the write-ahead log is not checkpointed. */
  readonly checkpointsOff: boolean;
  /** The number of bytes that can still be written, or undefined for no injected limit. */
  readonly bytesLeft: number | undefined;
  /**
   * Called after a database transaction commits, just before it would count as synced. Returns whether the
   * fsync succeeds, fails or is interrupted by a power loss.
   */
  committed(): 'synced' | 'sync-failed' | 'power-lost';
}

export const NO_DISK_FAULTS: DiskFaults = {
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

/** The active disk faults that affect a node's log. */
export class InjectedDiskFaults implements DiskFaults {
  lying = false;
  checkpointsOff = false;
  bytesLeft: number | undefined;
  #countdowns: readonly Countdown[] = [];

  /**
   * Replaces the active faults. A fault that triggers after a number of writes keeps its count if it remains
   * active.
   */
  set(faults: readonly InjectedFault[]): void {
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
