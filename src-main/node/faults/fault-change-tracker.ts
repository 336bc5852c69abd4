import type { EventPayload, FaultId } from '../../trace/model/events.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';

/** Tracks which faults act on a node, so that the node can record when each one really starts and ends. */
export class FaultStartAndEndTracker {
  #acting: readonly FaultId[] = [];

  /** Takes the complete new list of faults, and returns an event for each change. */
  changeTo(faults: readonly InjectedFault[]): EventPayload[] {
    const before = this.#acting;
    const now = faults.map(({ id }) => id);
    this.#acting = now;
    return [
      ...now.filter((id) => !before.includes(id)).map((fault) => ({ kind: 'fault-applied', fault }) as const),
      ...before.filter((id) => !now.includes(id)).map((fault) => ({ kind: 'fault-lifted', fault }) as const),
    ];
  }
}
