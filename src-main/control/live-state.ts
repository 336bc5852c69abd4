/** Tracks the recorded state of a running cluster, and lets callers wait for conditions on it. */
import type { LogIndex, NodeId } from '../consensus/replica.ts';
import type { EventId, Nanoseconds, TraceEvent } from '../trace/model/events.ts';
import type { LiveSnapshot } from '../trace/model/state/live-snapshot.ts';
import type { NodeState } from '../trace/model/state/state.ts';
import { findRunningLeader } from '../trace/model/state/state.ts';
import { realClock, type ControlClock } from './control-clock.ts';

/** Confirms that a node received an operator command, with the reason if the node rejected it. */
export interface CommandReceipt {
  readonly node: NodeId;
  readonly refusal: string | undefined;
}

/**
 * The fields that scenarios use from a `LiveSnapshot` (the recorded state of a running cluster at one point
 * in time).
 */
export type ObservedClusterState = Pick<LiveSnapshot, 'atNs' | 'state' | 'notable'> &
  Partial<Pick<LiveSnapshot, 'waits' | 'reachedNs'>> & {
    /** With many Raft groups, how many have no leader that can commit. The roles in `state` are those of group 0. */
    readonly unavailableGroups?: number;
  };

/** The number of recent commands for which the nodes' acknowledgements are kept. */
const COMMANDS_KEPT = 200;
/**
 * The number of recent significant ("notable") events that are kept, so that callers can wait for such an
 * event.
 */
const EVENTS_KEPT = 2_000;

/** The view of a cluster that scenario steps and commands use. */
export interface ClusterObserver {
  readonly clock: ControlClock;
  readonly latest: ObservedClusterState | undefined;
  /**
   * The number of significant ("notable") events received so far. Pass this value to `eventsSince` later to
   * get the events that arrived in the meantime.
   */
  readonly position: number;
  /** Returns the significant events that arrived since the `position` property had the given value. */
  eventsSince(position: number): TraceEvent[];
  /** Returns the running leader with the highest term, according to the events recorded so far. */
  leader(): NodeId | undefined;
  node(id: NodeId): NodeState | undefined;
  /**
   * Returns the nodes' acknowledgements of a command, oldest first. `cause` is the id of the command's trace
   * event.
   */
  receipts(cause: EventId): readonly CommandReceipt[];
  /**
   * Calls `look` on each new snapshot of the cluster's state, and resolves with the first result that is not
   * undefined. Resolves with undefined if `msMax` elapses first.
   */
  until<T>(
    look: (snapshot: ObservedClusterState) => T | undefined,
    msMax: number,
    signal?: AbortSignal,
  ): Promise<T | undefined>;
}

/**
 * Holds the latest recorded state of a running cluster, and lets callers wait until that state meets a
 * condition.
 */
export class AwaitableClusterState<
  S extends ObservedClusterState = ObservedClusterState,
> implements ClusterObserver {
  readonly clock: ControlClock;
  #snapshot: S | undefined;
  readonly #waiting = new Set<(snapshot: S) => boolean>();
  /** The nodes' acknowledgements of each command, keyed by the id of the command's trace event. */
  readonly #receipts = new Map<EventId, Map<EventId, CommandReceipt>>();
  /**
   * The most recent significant events, in order of arrival. `#forgotten` counts the older ones that were
   * discarded.
   */
  readonly #events = new Map<EventId, TraceEvent>();
  #forgotten = 0;

  constructor(clock: ControlClock = realClock) {
    this.clock = clock;
  }

  /**
   * Stores a new snapshot of the cluster's state. Returns true if it meets a condition that a caller is
   * waiting for.
   */
  take(snapshot: S): boolean {
    this.#snapshot = snapshot;
    this.#noteEvents(snapshot);
    this.#collectReceipts(snapshot);
    let found = false;
    for (const look of this.#waiting) if (look(snapshot)) found = true;
    return found;
  }

  get latest(): S | undefined {
    return this.#snapshot;
  }

  get waited(): boolean {
    return this.#waiting.size > 0;
  }

  get position(): number {
    return this.#forgotten + this.#events.size;
  }

  eventsSince(position: number): TraceEvent[] {
    return [...this.#events.values()].slice(Math.max(0, position - this.#forgotten));
  }

  leader(): NodeId | undefined {
    return findLeader(this.#snapshot);
  }

  node(id: NodeId): NodeState | undefined {
    return this.#snapshot?.state.nodes.find((node) => node.id === id);
  }

  receipts(cause: EventId): readonly CommandReceipt[] {
    return [...(this.#receipts.get(cause)?.values() ?? [])];
  }

  async until<T>(
    look: (snapshot: S) => T | undefined,
    msMax: number,
    signal?: AbortSignal,
  ): Promise<T | undefined> {
    const now = this.#snapshot && look(this.#snapshot);
    if (now !== undefined || signal?.aborted) return now;
    return new Promise((resolve) => {
      const finish = (answer: T | undefined) => {
        cancel();
        this.#waiting.delete(check);
        signal?.removeEventListener('abort', abort);
        resolve(answer);
      };
      const check = (snapshot: S) => {
        const answer = look(snapshot);
        if (answer !== undefined) finish(answer);
        return answer !== undefined;
      };
      const abort = () => finish(undefined);
      const cancel = this.clock.after(msMax, abort);
      signal?.addEventListener('abort', abort);
      this.#waiting.add(check);
    });
  }

  #noteEvents({ notable }: ObservedClusterState): void {
    for (const { id, event } of notable) this.#events.set(id, event);
    for (const id of this.#events.keys()) {
      if (this.#events.size <= EVENTS_KEPT) break;
      this.#events.delete(id);
      this.#forgotten++;
    }
  }

  /**
   * Collects the nodes' acknowledgements of commands. A node records a command and any rejection of it in the
   * same step and with the same timestamp, so they arrive in the same snapshot.
   */
  #collectReceipts({ notable }: ObservedClusterState): void {
    for (const { id, event } of notable) {
      if (event.kind !== 'operator' || event.cause === undefined || event.source === 'lab') continue;
      const answers = this.#receipts.get(event.cause) ?? new Map<EventId, CommandReceipt>();
      this.#receipts.set(event.cause, answers);
      if (answers.has(id)) continue;
      const refused = notable.find((other) => isRefusalIn(other.event, event));
      const refusal = refused?.event.kind === 'refuse' ? refused.event.reason : undefined;
      answers.set(id, { node: event.source, refusal });
    }
    for (const cause of this.#receipts.keys()) {
      if (this.#receipts.size <= COMMANDS_KEPT) break;
      this.#receipts.delete(cause);
    }
  }
}

function isRefusalIn(event: TraceEvent, command: TraceEvent): boolean {
  return (
    event.kind === 'refuse' &&
    event.source === command.source &&
    event.incarnation === command.incarnation &&
    event.step === command.step
  );
}

/**
 * Returns the leader's commit index or, in a leaderless protocol, the highest commit index of any proposer.
 * Returns undefined if the protocol uses a leader but there is currently none.
 */
export function findCommitIndex({ state }: Pick<ObservedClusterState, 'state'>): LogIndex | undefined {
  const leader = findLeader({ state });
  const knowing = state.nodes.filter(({ id, role, status }) =>
    leader === undefined ? role === 'proposer' && status === 'running' : id === leader,
  );
  return knowing.length === 0 ? undefined : Math.max(...knowing.map(({ commit }) => commit));
}

/** Returns the node's applied index, or its commit index if the trace does not record what it applies. */
export function getCaughtUpIndex({ applied, appliedUntold, commit }: NodeState): LogIndex {
  return appliedUntold === true ? commit : applied;
}

/** Returns the running leader with the highest term. */
export function findLeader(snapshot: Pick<ObservedClusterState, 'state'> | undefined): NodeId | undefined {
  return findRunningLeader(snapshot?.state.nodes ?? [])?.id;
}

/** True if there is a running leader or, with many groups, if each group has a leader that can commit. */
export function hasLeader(seen: ObservedClusterState): boolean {
  return seen.unavailableGroups === undefined ? findLeader(seen) !== undefined : seen.unavailableGroups === 0;
}

/** Returns the time up to which all events are recorded. In a silent cluster, that is long after the latest event. */
export function getRecordedNs(seen: ObservedClusterState | undefined): Nanoseconds {
  return Math.max(seen?.atNs ?? 0, seen?.reachedNs ?? 0);
}
