/** Maps the names that steps give to faults (`as: cut`) to fault ids. */
import { RejectedError } from '../../trace/model/rejected-error.ts';
import type { FaultId } from '../../trace/model/events.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';

export class FaultNames {
  readonly #cluster: ControllableCluster;
  /** The faults that were most recently given each name. */
  readonly #ids = new Map<string, readonly FaultId[]>();
  /** All faults that have ever had each name. */
  readonly #ever = new Map<string, FaultId[]>();

  constructor(cluster: ControllableCluster) {
    this.#cluster = cluster;
  }

  give(name: string, ids: readonly FaultId[]): void {
    this.#ids.set(name, ids);
    this.#ever.set(name, [...(this.#ever.get(name) ?? []), ...ids]);
  }

  /** Returns the active faults with this name. Throws {@link RejectedError} if the name was never assigned. */
  acting(name: string): readonly FaultId[] {
    const ids = this.#ids.get(name);
    if (ids === undefined) throw new RejectedError(`No fault is named "${name}".`);
    return ids.filter((id) => this.#cluster.faults.some((fault) => fault.id === id));
  }

  areOver(name: string): boolean {
    return name === 'all' ? this.#cluster.faults.length === 0 : this.acting(name).length === 0;
  }

  /** All faults that have ever had each name, for evaluating expectations after the run. */
  get every(): Readonly<Record<string, readonly FaultId[]>> {
    return Object.fromEntries(this.#ever);
  }
}
