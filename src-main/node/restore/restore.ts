/** Recreates the disks of a run's nodes as they were at a given time, using only the trace. */
import { isMember } from '../../consensus/members.ts';
import { EMPTY_CONFIGURATION } from '../../consensus/configuration.ts';
import { parseOperationId } from '../../consensus/kv/sessions.ts';
import type { ChainHash, Configuration, LogIndex, NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { readForcedChanges } from '../../trace/forced-changes.ts';
import type { ClusterState, NodeState } from '../../trace/model/state/state.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { workloadRequestSchema, type WorkloadRequest } from '../../trace/model/commands/workload.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { getClusterStateAt } from '../../trace/reader/queries/state-at.ts';
import { getDiscardedRangeEndNs } from '../../trace/reader/discarded-range.ts';
import { usedClientSessions, readProtocol } from '../../trace/run-row.ts';
import { DISK_RECONSTRUCTORS } from './disks.ts';
import { createInheritedEntryEvents } from './inherited.ts';
import { describeUnrestoredState } from './unrestored-state.ts';
import { NotRestorableError, type ReconstructedNode } from './reconstructed-node.ts';
import type {
  InheritedEntriesEvent,
  RestoredClusterState,
  RestoredNode,
  RestoreRequest,
} from './restore-messages.ts';
import { writeDisks } from './write-disks.ts';

interface RestoreResult {
  readonly inherited: readonly InheritedEntriesEvent[];
  readonly restoration: RestoredClusterState;
}

/**
 * Writes the nodes' disks as of `atNs` and returns the state of the restored cluster.
 *
 * @throws NotRestorableError with a message that names the node.
 * @throws Error if the trace cannot be read or a disk cannot be written.
 */
export function restoreDisksFromTrace({ traceFile, atNs, folder }: RestoreRequest): RestoreResult {
  // Open the trace as untrusted, because it may come from someone else.
  const trace = new TraceConnection(traceFile, { foreign: true });
  try {
    assertWithinRun(trace, atNs);
    const state = getClusterStateAt(trace, atNs);
    const written = nodesWritten(trace);
    const members = state.nodes.filter((node) => isParticipant(node, state, written.has(node.id)));
    const protocol = readProtocol(trace.database);
    const disks = DISK_RECONSTRUCTORS[protocol](trace.database, atNs, written);
    const nodes = members.map((node) => {
      const before = written.get(node.id);
      if (before !== undefined && node.configuration === null)
        return disks.asWritten({ ...before, status: node.status === 'starting' ? 'running' : 'down' });
      assertStateKnown(trace, node, atNs);
      const known = before?.storageId === node.storageId ? before : undefined;
      return disks.of(node, known?.configuration ?? firstConfiguration(trace, node, atNs));
    });
    if (nodes.every(({ facts }) => facts.status === 'down'))
      throw new NotRestorableError(
        `No node was up at ${formatTimestamp(atNs, 3)}. Choose a time at which at least one node was up.`,
      );
    writeDisks(nodes, { folder, protocol, sessions: usedClientSessions(trace.database) });
    const leader = leaderOf(state);
    const committed = committedAt(trace, nodes, atNs);
    const restoration: RestoredClusterState = {
      nodes: nodes.map(({ facts }) => facts),
      leader,
      committed,
      workload: workloadAt(trace, atNs),
      operationsFrom: highestNumber(nodes) + 1,
      notRestored: [
        ...describeUnrestoredState(trace, state, nodes, leader),
        ...disks.describePendingWrites(members),
      ],
    };
    const settled = committed === null ? [] : disks.committedTo(committed);
    return { inherited: createInheritedEntryEvents(nodes, settled), restoration };
  } finally {
    trace.close();
  }
}

function assertWithinRun(trace: TraceConnection, atNs: Nanoseconds): void {
  const endNs = trace.statement('SELECT duration_ns FROM run').pluck().get() as number;
  if (atNs > endNs)
    throw new NotRestorableError(
      `${formatTimestamp(atNs, 3)} is after the end of the run, which lasts ${formatTimestamp(endNs, 3)}.`,
    );
  if (getDiscardedRangeEndNs(trace.database) > 0)
    throw new NotRestorableError(
      'Only parts of this run were kept, so the earlier log entries are missing. To fork a run, record it with --keep all.',
    );
}

/**
 * True if the node is still part of the cluster. A node counts as removed if it is down and no configuration
 * includes it.
 */
function isParticipant(node: NodeState, { nodes }: ClusterState, isWritten: boolean): boolean {
  const isUp = node.status === 'starting' || node.status === 'running' || node.status === 'paused';
  return (
    isUp ||
    node.status === 'absent' ||
    (isWritten && node.configuration === null) ||
    nodes.some(
      ({ configuration }) => configuration !== null && isMember(configuration.configuration, node.id),
    )
  );
}

/**
 * Checks that the node's state can be reconstructed: it must have recorded its disk contents at startup, and
 * none of its later events may be missing.
 */
function assertStateKnown(
  trace: TraceConnection,
  { id, incarnation, configuration, status }: NodeState,
  atNs: Nanoseconds,
): void {
  if (status === 'absent' || configuration === null) {
    const startedNs = trace
      .statement(
        "SELECT min(at_ns) FROM event INDEXED BY event_by_kind WHERE kind = 'node-started' AND source = ?",
      )
      .pluck()
      .get(id) as number | null;
    // The time is rounded up, so that a fork at the printed time succeeds.
    const when =
      startedNs === null
        ? 'and it never did'
        : `until ${formatTimestamp(Math.ceil(startedNs / 1e6) * 1e6, 3)}. Fork the run at that time or later`;
    throw new NotRestorableError(
      `${id} cannot be restored at ${formatTimestamp(atNs, 3)}: it ${startedNs === null ? 'had not started,' : 'did not start'} ${when}.`,
    );
  }
  const gap = trace
    .statement(
      `SELECT body ->> '$.fromSeq' AS first, body ->> '$.toSeq' AS last FROM event INDEXED BY event_by_kind
      WHERE kind = 'gap' AND at_ns <= ? AND body ->> '$.of' = ? AND body ->> '$.ofIncarnation' = ? LIMIT 1`,
    )
    .get(atNs, id, incarnation) as { first: number; last: number } | undefined;
  if (gap !== undefined)
    throw new NotRestorableError(
      `${id} cannot be restored: its events ${gap.first} to ${gap.last} are missing from the trace, so its log and vote at ${formatTimestamp(atNs, 3)} are unknown. Choose a time before the gap, or after the node's next start.`,
    );
}

/** Returns the nodes' initial states if this run was forked from another run. */
function nodesWritten(trace: TraceConnection): Map<NodeId, RestoredNode> {
  const nodes = trace
    .statement(
      `SELECT body -> '$.command.nodes' FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND source = 'lab' AND body ->> '$.command.kind' = 'fork' ORDER BY at_ns LIMIT 1`,
    )
    .pluck()
    .get() as string | null | undefined;
  const known = (JSON.parse(nodes ?? 'null') ?? []) as RestoredNode[];
  return new Map(known.map((node) => [node.id, node]));
}

/** Returns the configuration that the node started with when its disk was new. */
function firstConfiguration(
  trace: TraceConnection,
  { id, storageId }: NodeState,
  atNs: Nanoseconds,
): Configuration {
  const first = trace
    .statement(
      `SELECT body -> '$.configuration' FROM event INDEXED BY event_by_kind
      WHERE kind = 'node-started' AND source = ? AND at_ns <= ? AND body ->> '$.storageId' = ? ORDER BY at_ns LIMIT 1`,
    )
    .pluck()
    .get(id, atNs, storageId) as string | null | undefined;
  return first === null || first === undefined ? EMPTY_CONFIGURATION : (JSON.parse(first) as Configuration);
}

/** Returns the running node with the highest term that believes it is the leader. */
function leaderOf({ nodes }: ClusterState): NodeId | null {
  const leaders = nodes.filter(({ role, status }) => role === 'leader' && status === 'running');
  return leaders.sort((left, right) => right.term - left.term)[0]?.id ?? null;
}

/**
 * Returns the highest committed index and the cumulative hash of the log up to it.
 *
 * @throws NotRestorableError if a node that committed that index has a different entry there.
 */
function committedAt(
  trace: TraceConnection,
  nodes: readonly ReconstructedNode[],
  atNs: Nanoseconds,
): RestoredClusterState['committed'] {
  const fromNs = readForcedChanges(trace.database).findLast((change) => change.atNs <= atNs)?.atNs ?? 0;
  const reported = trace
    .statement(
      `SELECT CAST(body ->> '$.to' AS INTEGER) AS "index", CAST(body ->> '$.hash' AS INTEGER) AS hash
      FROM event INDEXED BY event_by_kind WHERE kind = 'commit' AND at_ns BETWEEN ? AND ? ORDER BY 1 DESC LIMIT 1`,
    )
    .get(fromNs, atNs) as { index: LogIndex; hash: ChainHash } | undefined;
  const [furthest] = [...nodes].sort((left, right) => right.facts.applied - left.facts.applied);
  const applied = { index: furthest?.facts.applied ?? 0, hash: furthest?.facts.appliedHash ?? 0 };
  const committed = (reported?.index ?? 0) >= applied.index && reported !== undefined ? reported : applied;
  if (committed.index === 0) return null;
  for (const { facts, log } of nodes)
    if (facts.commit >= committed.index && log[committed.index - 1]?.hash !== committed.hash)
      throw new NotRestorableError(
        `${facts.id} cannot be restored: entry ${committed.index} in its log differs from the entry that the trace shows as committed.`,
      );
  return committed;
}

/** Returns the most recently requested workload, or no workload if it cannot be parsed. */
function workloadAt(trace: TraceConnection, atNs: Nanoseconds): WorkloadRequest {
  const asked = trace
    .statement(
      `SELECT json_remove(body -> '$.command', '$.kind') FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND source = 'lab' AND at_ns <= ? AND body ->> '$.command.kind' = 'workload'
        AND body ->> '$.refused' IS NULL ORDER BY at_ns DESC, seq DESC LIMIT 1`,
    )
    .pluck()
    .get(atNs) as string | undefined;
  return workloadRequestSchema.catch({ clients: 0 }).parse(JSON.parse(asked ?? '{}'));
}

function highestNumber(nodes: readonly ReconstructedNode[]): number {
  let highest = 0;
  for (const { log, open } of nodes)
    for (const { id } of [...log, ...open])
      if (id !== undefined) highest = Math.max(highest, parseOperationId(id)?.number ?? 0);
  return highest;
}
