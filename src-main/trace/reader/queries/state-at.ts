/**
 * Computes the cluster state at a point in time by replaying events from the nearest keyframe (a stored copy
 * of the state).
 */
import type { NodeId } from '../../../consensus/replica.ts';
import { isNode } from '../../model/events.ts';
import type { EventKind, Nanoseconds } from '../../model/events.ts';
import { compareNodeIds, createInitialClusterState, reduceClusterState } from '../../model/state/reducer.ts';
import type { ClusterState } from '../../model/state/state.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readKeyframe, readStateChangingEvents } from '../rows.ts';

/**
 * Returns the cluster state after all events up to and including `atNs`.
 *
 * @param kinds The events to replay, if the caller needs only the fields that these change.
 */
export function getClusterStateAt(
  trace: QueryableTrace,
  atNs: Nanoseconds,
  kinds?: readonly EventKind[],
): ClusterState {
  const keyframe = readKeyframe(trace.database, atNs);
  const state = keyframe?.state ?? createInitialClusterState(readInitialNodes(trace));
  const from = keyframe ?? { atNs: 0, source: '', incarnation: 0, seq: 0 };
  for (const event of readStateChangingEvents(trace.database, from, atNs, kinds))
    reduceClusterState(state, event);
  state.atNs = atNs;
  return state;
}

/** Returns the run's initial nodes. */
export function readInitialNodes(trace: QueryableTrace): NodeId[] {
  return JSON.parse(trace.statement('SELECT nodes FROM run').pluck().get() as string) as NodeId[];
}

/** Returns all nodes of the run, including those that joined later. */
export function readAllNodes(trace: QueryableTrace): NodeId[] {
  const nodes = new Set(readInitialNodes(trace));
  const started = trace
    .statement("SELECT DISTINCT source FROM event INDEXED BY event_by_kind WHERE kind = 'node-started'")
    .pluck()
    .all() as NodeId[];
  const spawned = trace
    .statement(
      "SELECT DISTINCT body ->> '$.node' FROM event INDEXED BY event_by_kind WHERE kind = 'process-spawned'",
    )
    .pluck()
    .all() as NodeId[];
  for (const node of [...started, ...spawned]) if (isNode(node)) nodes.add(node);
  return [...nodes].sort(compareNodeIds);
}

/** Returns the time of the latest event. */
export function getTraceEndNs(trace: QueryableTrace): Nanoseconds {
  return trace.statement('SELECT duration_ns FROM run').pluck().get() as number;
}
