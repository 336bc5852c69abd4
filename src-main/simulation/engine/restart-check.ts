import type { NodeId } from '../../consensus/replica.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { EventHeader, EventPayload } from '../../trace/model/events.ts';
import type { SimNode } from './sim-node.ts';

/** A check reads the whole disk, so the next one waits for a number of writes that grows with the disk. */
const SKIPPED_WRITES_MIN = 2;
const ROWS_PER_SKIPPED_WRITE = 16;

/**
 * Checks that a node could restart after a write. A later write often repairs an inconsistent disk, so a real restart
 * would have to hit a brief moment.
 */
export class RestartCheck {
  readonly #nodes: ReadonlyMap<NodeId, SimNode>;
  #writesToSkip = 0;

  constructor(nodes: ReadonlyMap<NodeId, SimNode>) {
    this.#nodes = nodes;
  }

  /** Returns a sentence if the event is a write after which the node could not restart. */
  check(event: EventPayload, { source }: EventHeader): string | undefined {
    if (event.kind !== 'persist-completed' || this.#writesToSkip-- > 0) return undefined;
    try {
      const rows = this.#nodes.get(source)?.rehearseRestart() ?? 0;
      this.#writesToSkip = SKIPPED_WRITES_MIN + Math.floor(rows / ROWS_PER_SKIPPED_WRITE);
      return undefined;
    } catch (error) {
      return `${source} could not restart after this write: ${getErrorMessage(error)}`;
    }
  }
}
