/**
 * Incrementally folds the events since a wait started. Each event is visited once per condition, because the
 * grader evaluates conditions after every event.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import type { TraceEvent } from '../../trace/model/events.ts';

/** The cached result of folding the events between two positions. */
interface Folded {
  readonly from: number;
  to: number;
  readonly value: unknown;
}

export class EventFoldCache {
  readonly #recording: Pick<ClusterObserver, 'position' | 'eventsSince'>;
  readonly #folded = new WeakMap<object, Folded>();

  constructor(recording: Pick<ClusterObserver, 'position' | 'eventsSince'>) {
    this.#recording = recording;
  }

  /**
   * Folds the events from position `from` onwards with `take`. A given condition must always be passed with
   * the same `begin` and `take`.
   */
  fold<T>(condition: object, from: number, begin: () => T, take: (value: T, event: TraceEvent) => void): T {
    let known = this.#folded.get(condition);
    if (known?.from !== from) this.#folded.set(condition, (known = { from, to: from, value: begin() }));
    const value = known.value as T;
    const { position } = this.#recording;
    if (known.to < position) {
      for (const event of this.#recording.eventsSince(known.to)) take(value, event);
      known.to = position;
    }
    return value;
  }

  /**
   * Returns the nodes affected by a matching event.
   *
   * @param toWhom Returns the affected node, or undefined if the event does not match.
   */
  nodes(
    condition: object,
    from: number,
    toWhom: (event: TraceEvent) => NodeId | undefined,
  ): ReadonlySet<NodeId> {
    return this.fold(
      condition,
      from,
      () => new Set<NodeId>(),
      (nodes, event) => {
        const node = toWhom(event);
        if (node !== undefined) nodes.add(node);
      },
    );
  }
}
