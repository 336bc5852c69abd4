/**
 * Before trace version 13, two planted bugs changed a log without recording an event. This conversion infers those
 * changes, and lists them in the `node-started` event of the process that made them.
 */
import type { LogIndex } from '../../consensus/replica.ts';
import type { EventKind, EventOf, TraceEvent, UnrecordedChange } from '../model/events.ts';
import { expandUnrecordedChange } from '../model/fates/unrecorded-events.ts';
import { createInitialClusterState, reduceClusterState } from '../model/state/reducer.ts';
import { findLogRangeAtIndex, type NodeState } from '../model/state/state.ts';
import { readEventsOfKinds } from '../reader/rows.ts';
import { readRunOptions } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';

type LogChange = Pick<UnrecordedChange, 'kind' | 'first' | 'last'>;
/** Returns what the node did to its log together with the event. `node` is its state before the event. */
type Inference = (node: NodeState, event: TraceEvent) => LogChange[];

const KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'node-started',
  'role',
  'term',
  'append',
  'accept',
  'choose',
  'truncate',
  'commit',
  'snapshot',
  'compact',
]);

const INFERENCES: ReadonlyMap<unknown, Inference> = new Map([
  ['snapshot-drops-log', inferDroppedTail],
  ['gap-applied-over', inferFilledGaps],
]);

/** Leaves a trace as it is if its nodes recorded these changes. */
export function addUnrecordedChanges(database: SqliteDatabase): void {
  const infer = INFERENCES.get((readRunOptions(database) as { bug?: unknown }).bug);
  if (infer === undefined) return;
  const state = createInitialClusterState([]);
  const starts = new Map<string, EventOf<'node-started'>>();
  const changes = new Map<EventOf<'node-started'>, UnrecordedChange[]>();
  for (const event of readEventsOfKinds(database, KINDS)) {
    const { source, atNs, seq } = event;
    if (event.kind === 'node-started') {
      changes.set(event, []);
      starts.set(source, event);
    }
    const start = starts.get(source);
    const node = state.nodes.find(({ id }) => id === source);
    if (start !== undefined && node !== undefined)
      for (const found of infer(node, event)) {
        const change = { ...found, term: node.term, atNs, seq };
        if (!isRecorded(database, event, change)) changes.get(start)?.push(change);
        reduceClusterState(state, expandUnrecordedChange(start, change));
      }
    reduceClusterState(state, event);
  }
  const store = database.prepare(
    "UPDATE event SET body = json_set(body, '$.unrecorded', json(?)) WHERE (source, incarnation, seq) = (?, ?, ?)",
  );
  for (const [{ source, incarnation, seq }, own] of changes)
    if (own.length > 0) store.run(JSON.stringify(own), source, incarnation, seq);
}

/** A node other than the leader dropped its uncommitted entries whenever it saved or installed a snapshot. */
function inferDroppedTail({ role, commit, lastIndex }: NodeState, event: TraceEvent): LogChange[] {
  if (event.kind !== 'snapshot' || role === 'leader') return [];
  if (event.stage !== 'saved' && event.keepsBehind !== true) return [];
  const first = Math.max(event.index, commit) + 1;
  return first <= lastIndex ? [{ kind: 'truncate', first, last: lastIndex }] : [];
}

/** A node that learns of a choice without a peer must have the value, so any slot that it lacks was a gap. */
function inferFilledGaps(node: NodeState, event: TraceEvent): LogChange[] {
  const fill = (first: LogIndex, last: LogIndex): LogChange[] => {
    const filled: LogChange[] = [];
    // The bug filled no more than one slot past the end of the log.
    for (let slot = Math.max(first, node.commit + 1); slot <= Math.min(last, node.lastIndex + 1); slot++)
      if (findLogRangeAtIndex(node, slot) === undefined)
        filled.push({ kind: 'choose', first: slot, last: slot });
    return filled;
  };
  if (event.kind === 'commit') return fill(event.from + 1, event.to);
  const isOwn = event.kind === 'choose' && event.peer === undefined && event.entries === undefined;
  return isOwn ? fill(event.first, event.last) : [];
}

/** Today's nodes record the truncation right after the snapshot that they saved. */
function isRecorded(database: SqliteDatabase, event: TraceEvent, { kind }: LogChange): boolean {
  const next = database
    .prepare('SELECT kind FROM event WHERE (source, incarnation, seq, step) = (?, ?, ?, ?)')
    .pluck()
    .get(event.source, event.incarnation, event.seq + 1, event.step);
  return kind === 'truncate' && next === kind;
}
