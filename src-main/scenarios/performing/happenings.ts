/** The events since a wait began, folded. Each event is looked at once for each condition: a grader asks after every event of a run. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Watched } from '../../control/live-state.ts';
import type { TraceEvent } from '../../trace/model/events.ts';

/** The fold of the events between two positions. */
interface Folded {
  readonly from: number;
  to: number;
  readonly value: unknown;
}

export class Happenings {
  readonly #recording: Pick<Watched, 'position' | 'eventsSince'>;
  readonly #folded = new WeakMap<object, Folded>();

  constructor(recording: Pick<Watched, 'position' | 'eventsSince'>) {
    this.#recording = recording;
  }

  /** Folds the events from the position `from` on with `take`. One condition always comes with the same `begin` and `take`. */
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

  /** The nodes to which it has happened. @param toWhom undefined for an event that shows nothing */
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
