/**
 * Tracks the cluster state during recording and periodically stores it as a keyframe, so that the state at
 * any time can be computed by replaying a few events.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../model/events.ts';
import {
  STATE_CHANGING_EVENT_KINDS,
  createInitialClusterState,
  reduceClusterState,
} from '../model/state/reducer.ts';
import type { ClusterState } from '../model/state/state.ts';
import { getDiscardedRangeEndNs } from '../reader/discarded-range.ts';
import { compareEvents, readKeyframe, readStateChangingEvents } from '../reader/rows.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { ThrottledTask } from './throttled-task.ts';

/**
 * The maximum number of state-changing events between two keyframes (stored copies of the cluster state).
 * `EVENTS_MAX` is the corresponding limit for events of all kinds.
 */
const STATE_EVENTS_MAX = 2_000;
const EVENTS_MAX = 10_000;

type Position = Pick<TraceEvent, 'atNs' | 'source' | 'incarnation' | 'seq'>;

/** A position that sorts before every event, because no event source has an empty name. */
const START: Position = { atNs: 0, source: '', incarnation: 0, seq: 0 };

export class KeyframeWriter {
  #state: ClusterState;
  #last: Position;
  #stateEvents = 0;
  #events = 0;
  /** True if an event arrived out of order, so the state must be recomputed. */
  #stale = false;
  readonly #folding = new ThrottledTask(() => this.#fold());
  readonly #isMade: boolean;
  readonly #beforeReading: () => void;
  readonly #database: SqliteDatabase;
  readonly #nodes: NodeId[];
  readonly #insert: SqliteStatement;
  readonly #removeFrom: SqliteStatement;

  /**
   * Resumes from the state that an earlier recorder left in the same file.
   *
   * @param isMade True if the trace is built after its run has ended. Recomputing after out-of-order events
   *   is then deferred until the end.
   * @param beforeReading Flushes the events that are still waiting to be inserted.
   */
  constructor(
    database: SqliteDatabase,
    { isMade, beforeReading }: { readonly isMade: boolean; readonly beforeReading: () => void },
  ) {
    this.#database = database;
    this.#isMade = isMade;
    this.#beforeReading = beforeReading;
    this.#nodes = JSON.parse(database.prepare('SELECT nodes FROM run').pluck().get() as string) as NodeId[];
    this.#insert = database.prepare(
      'INSERT OR REPLACE INTO keyframe (at_ns, source, incarnation, seq, state) VALUES (?, ?, ?, ?, ?)',
    );
    this.#removeFrom = database.prepare(
      'DELETE FROM keyframe WHERE (at_ns, source, incarnation, seq) > (?, ?, ?, ?)',
    );
    this.#state = createInitialClusterState(this.#nodes);
    this.#last = START;
    this.#folding.run();
  }

  /** The state after all recorded events. */
  get state(): ClusterState {
    if (this.#stale && this.#folding.due) this.#folding.run();
    return this.#state;
  }

  feed(event: TraceEvent): void {
    if (compareEvents(event, this.#last) < 0) {
      if (STATE_CHANGING_EVENT_KINDS.has(event.kind)) this.#late(event);
      return;
    }
    const { atNs, source, incarnation, seq } = event;
    this.#last = { atNs, source, incarnation, seq };
    this.#events++;
    if (STATE_CHANGING_EVENT_KINDS.has(event.kind)) {
      reduceClusterState(this.#state, event);
      this.#stateEvents++;
    } else this.#state.atNs = atNs;
    if (this.#stateEvents < STATE_EVENTS_MAX && this.#events < EVENTS_MAX) return;
    if (this.#stale && this.#isMade) return;
    if (this.#stale) this.#folding.run();
    this.#insert.run(atNs, source, incarnation, seq, JSON.stringify(this.#state));
    this.#stateEvents = 0;
    this.#events = 0;
  }

  /** Recomputes the cluster state if an event arrived out of order. Call it before closing the trace. */
  finish(): void {
    if (this.#stale) this.#folding.run();
  }

  #late(event: TraceEvent): void {
    const { atNs, source, incarnation, seq } = event;
    reduceClusterState(this.#state, event);
    // Ignore the late event if the events needed to recompute the state have been discarded.
    if (!this.#isMade && atNs < getDiscardedRangeEndNs(this.#database)) return;
    this.#removeFrom.run(atNs, source, incarnation, seq);
    this.#stale = true;
  }

  /** Recomputes the state from the latest keyframe, adding new keyframes if many events follow it. */
  #fold(): void {
    this.#beforeReading();
    const keyframe = readKeyframe(this.#database, Number.MAX_SAFE_INTEGER);
    this.#state = keyframe?.state ?? createInitialClusterState(this.#nodes);
    this.#last = keyframe ?? START;
    this.#stateEvents = 0;
    this.#events = 0;
    const keyframes: [Nanoseconds, string, number, number, string][] = [];
    for (const event of readStateChangingEvents(this.#database, this.#last, Number.MAX_SAFE_INTEGER)) {
      const { atNs, source, incarnation, seq } = event;
      this.#last = { atNs, source, incarnation, seq };
      reduceClusterState(this.#state, event);
      if (++this.#stateEvents < STATE_EVENTS_MAX) continue;
      keyframes.push([atNs, source, incarnation, seq, JSON.stringify(this.#state)]);
      this.#stateEvents = 0;
    }
    for (const keyframe of keyframes) this.#insert.run(...keyframe);
    this.#stale = false;
  }
}
