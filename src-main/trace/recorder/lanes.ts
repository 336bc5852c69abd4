/** Maintains the `lane` table: the periods in which a node's status, role, term and lease did not change. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../model/events.ts';
import { isLeaderlessProtocol } from '../model/protocols/protocols.ts';
import { createInitialClusterState, reduceClusterState } from '../model/state/reducer.ts';
import type { ClusterState, NodeState } from '../model/state/state.ts';
import { compareEvents, readEventsOfKinds } from '../reader/rows.ts';
import { readRunProtocol } from '../run-row.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { ThrottledTask } from './throttled-task.ts';

/** The kinds of events that can change a node's status, role, term or lease. */
const LANE_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'run-started',
  'process-spawned',
  'process-ready',
  'process-exited',
  'process-paused',
  'process-resumed',
  'node-started',
  'node-stopped',
  'role',
  'term',
  'vote',
  'lease',
]);

interface Segment {
  node: NodeId;
  fromNs: Nanoseconds;
  status: string;
  role: string;
  term: number;
  lease: number;
}

export class TimelineLaneWriter {
  readonly #database: SqliteDatabase;
  readonly #nodes: NodeId[];
  /**
   * Whether a term change starts a new row. False for basic Paxos, where the ballot changes with every
   * command.
   */
  readonly #hasTerms: boolean;
  readonly #write: SqliteStatement;
  #state: ClusterState;
  #last: TraceEvent | undefined;
  /** True if an event arrived out of order. */
  #stale = false;
  readonly #rebuilding = new ThrottledTask(() => this.#rebuild());
  readonly #current = new Map<NodeId, Segment>();
  readonly #changed = new Set<Segment>();
  readonly #ended: (Segment & { toNs: Nanoseconds })[] = [];

  /** Resumes from the events that an earlier recorder wrote to the same file. */
  constructor(database: SqliteDatabase) {
    this.#database = database;
    this.#nodes = JSON.parse(database.prepare('SELECT nodes FROM run').pluck().get() as string) as NodeId[];
    this.#hasTerms = !isLeaderlessProtocol(readRunProtocol(database));
    this.#write = database.prepare(
      'INSERT OR REPLACE INTO lane (node, from_ns, to_ns, status, role, term, lease) VALUES (?, ?, ?, ?, ?, ?, ?)',
    );
    this.#state = createInitialClusterState(this.#nodes);
    for (const event of readEventsOfKinds(database, LANE_KINDS)) this.#take(event);
    this.#forgetChanges();
  }

  feed(event: TraceEvent): void {
    if (!LANE_KINDS.has(event.kind)) return;
    if (this.#last !== undefined && compareEvents(event, this.#last) < 0) this.#stale = true;
    else this.#take(event);
  }

  /** Writes the rows that changed. */
  flush(): void {
    if (this.#stale && this.#rebuilding.due) this.#rebuilding.run();
    this.#writeChanges();
  }

  /** Rebuilds the whole table from the recorded events. */
  rewrite(): void {
    this.#rebuilding.run();
    this.#writeChanges();
  }

  /** Writes the final rows before the trace is closed. */
  finish(): void {
    if (this.#stale) this.#rebuilding.run();
    this.#writeChanges();
  }

  #take(event: TraceEvent): void {
    this.#last = event;
    reduceClusterState(this.#state, event);
    for (const node of this.#state.nodes) this.#follow(node, event.atNs);
  }

  #follow({ id, status, role, term: entered, lease: held }: NodeState, atNs: Nanoseconds): void {
    const term = this.#hasTerms ? entered : 0;
    const lease = held === null ? 0 : 1;
    const current = this.#current.get(id);
    if (
      current?.status === status &&
      current.role === role &&
      current.term === term &&
      current.lease === lease
    )
      return;
    if (current === undefined && status === 'absent') return;
    const next = { node: id, fromNs: atNs, status, role, term, lease };
    this.#current.set(id, next);
    this.#changed.add(next);
    if (current === undefined) return;
    this.#changed.delete(current);
    // If several changes have the same timestamp, the last row replaces the others.
    if (current.fromNs < atNs) this.#ended.push({ ...current, toNs: atNs });
  }

  #writeChanges(): void {
    for (const ended of this.#ended) this.#writeRow(ended, ended.toNs);
    for (const segment of this.#changed) this.#writeRow(segment, null);
    this.#forgetChanges();
  }

  #writeRow({ node, fromNs, status, role, term, lease }: Segment, toNs: Nanoseconds | null): void {
    this.#write.run(node, fromNs, toNs, status, role, term, lease);
  }

  #forgetChanges(): void {
    this.#ended.length = 0;
    this.#changed.clear();
  }

  #rebuild(): void {
    this.#database.exec('DELETE FROM lane');
    this.#state = createInitialClusterState(this.#nodes);
    this.#current.clear();
    this.#forgetChanges();
    for (const event of Array.from(readEventsOfKinds(this.#database, LANE_KINDS))) this.#take(event);
    this.#stale = false;
  }
}
