import { isDeepStrictEqual } from 'node:util';
import type { Configuration, LogIndex, NodeId } from '../../consensus/replica.ts';
import type { EventHeader, EventPayload } from '../../trace/model/events.ts';
import type { SimNode } from './sim-node.ts';

/**
 * Checks that each snapshot has the configuration that was committed at its index. A wrong one has no effect until a
 * node restores it, and the next snapshot usually replaces it before that.
 */
export class SnapshotCheck {
  readonly #nodes: ReadonlyMap<NodeId, SimNode>;
  readonly #committed = new Map<LogIndex, Configuration>();

  constructor(nodes: ReadonlyMap<NodeId, SimNode>) {
    this.#nodes = nodes;
  }

  /** Returns a sentence if the event is the saving of a wrong snapshot. */
  check(event: EventPayload, { source }: EventHeader): string | undefined {
    if (event.kind === 'node-started' && this.#committed.size === 0 && event.configuration !== undefined)
      this.#committed.set(0, event.configuration);
    if (event.kind === 'configuration' && event.stage === 'committed')
      this.#committed.set(event.index, event.configuration);
    if (event.kind !== 'snapshot' || event.stage !== 'saved') return undefined;
    const snapshot = this.#nodes.get(source)?.status?.snapshot;
    if (snapshot?.index !== event.index) return undefined;
    const latest = Math.max(...[...this.#committed.keys()].filter((index) => index <= snapshot.index));
    if (isDeepStrictEqual(snapshot.configuration, this.#committed.get(latest))) return undefined;
    return `${source} saved a snapshot at index ${snapshot.index} with a configuration other than the one committed there`;
  }
}
