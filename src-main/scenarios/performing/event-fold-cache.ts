/**
 * Caches a running summary (a fold) of the events since a wait started. The exercise grader evaluates its
 * conditions after every event, and without the cache it would rescan all earlier events each time.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';

/** The point from which events count. */
export interface FoldStart {
  /** An index into the list of events recorded so far. */
  readonly position: number;
  /** If set, only later events count. The recording lags, so earlier ones may still arrive after `position`. */
  readonly afterNs?: Nanoseconds | undefined;
}

/** The cached result of folding the events between two positions. */
interface Folded {
  readonly from: FoldStart;
  to: number;
  readonly value: unknown;
}

export class IncrementalEventFoldCache {
  readonly #recording: Pick<ClusterObserver, 'position' | 'eventsSince'>;
  readonly #folded = new WeakMap<object, Folded>();

  constructor(recording: Pick<ClusterObserver, 'position' | 'eventsSince'>) {
    this.#recording = recording;
  }

  /**
   * Reduces the events since `from` to one value: `begin` creates the initial value and
   * `take` updates it for each event. The result is cached per condition, so always pass the same two
   * functions for a given condition.
   */
  fold<T>(
    condition: object,
    from: FoldStart,
    begin: () => T,
    take: (value: T, event: TraceEvent) => void,
  ): T {
    let known = this.#folded.get(condition);
    if (known?.from.position !== from.position || known.from.afterNs !== from.afterNs)
      this.#folded.set(condition, (known = { from, to: from.position, value: begin() }));
    const value = known.value as T;
    const { position } = this.#recording;
    if (known.to < position) {
      for (const event of this.#recording.eventsSince(known.to))
        if (from.afterNs === undefined || event.atNs > from.afterNs) take(value, event);
      known.to = position;
    }
    return value;
  }

  /**
   * Returns the nodes affected by the matching events since `from`.
   *
   * @param toWhom Returns the node that an event affects, or undefined if the event does not match.
   */
  nodes(
    condition: object,
    from: FoldStart,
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
