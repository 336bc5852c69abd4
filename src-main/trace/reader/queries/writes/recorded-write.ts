/** Follows a write through the lab's own nodes, which record every request, sync and commit. */
import type { LogIndex, NodeId } from '../../../../consensus/replica.ts';
import {
  splitEventId,
  type EventId,
  type EventOf,
  type Nanoseconds,
  type TraceEvent,
} from '../../../model/events.ts';
import type { LegPart, PathBuilder } from '../../../model/writes/path-builder.ts';
import type { CompletedWrite, WriteStep } from '../../../model/writes/write-path.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow, type EventRow } from '../../rows.ts';
import { findNodeEvent, readNodeEvents, type NodeSpan } from '../events/node-events.ts';
import type { WriteQuorum } from './quorum.ts';
import {
  addRoundTrip,
  findAcknowledgements,
  findWriteEntry,
  type Acknowledgement,
  type WriteEntry,
} from './replication.ts';
import { findEvent } from '../events/event-rows.ts';

type DiskPart = 'leader-disk' | 'follower-disk';

/** The limit on the earlier round trips that are examined for one queued message. */
const ROUND_TRIPS_MAX = 50;

/** Adds the legs of a write to `path`, and returns its quorum if the trace shows one. */
export function followRecordedWrite(
  trace: QueryableTrace,
  path: PathBuilder,
  write: CompletedWrite,
  events: readonly TraceEvent[],
): WriteQuorum | undefined {
  const answer = events.findLast(
    (event) => event.kind === 'answer' && event.source === write.node && event.outcome === write.outcome,
  );
  const before = answer
    ? events.slice(0, events.indexOf(answer)).filter(({ source }) => source === answer.source)
    : events;
  const entry = findWriteEntry(before, write.id, write.completedNs);
  const endNs = answer?.atNs ?? write.completedNs;
  const commit = entry && findCommit(trace, entry, endNs);
  // Without an answer, the path follows the entry only if that was committed.
  const next = answer || commit ? (entry?.created ?? answer) : undefined;
  const request =
    next &&
    events
      .slice(0, events.indexOf(next))
      .findLast(({ kind, source }) => kind === 'request' && source === next.source);
  addAttempts(path, write, events, request);
  const quorum = entry && commit && addCommit(trace, path, entry, commit, endNs);
  if (quorum) addApply(trace, path, quorum, answer);
  path.addUnknown(endNs);
  path.add(Infinity, 'reply', 'to-and-from-leader', null);
  return quorum;
}

/** Returns the leader's commit of its entry, unless its term had ended by then. */
function findCommit(
  trace: QueryableTrace,
  { leader, index, fromNs }: WriteEntry,
  endNs: Nanoseconds,
): TraceEvent | undefined {
  const span = { node: leader, fromNs, toNs: endNs + 1 };
  const commit = findNodeEvent(trace, span, 'commit', "body ->> '$.to' >= ?", [index]);
  return commit && !findNodeEvent(trace, { ...span, toNs: commit.atNs + 1 }, 'term', '1', [])
    ? commit
    : undefined;
}

/** Returns the acknowledgements that the leader read before its commit, in that order. */
function findCountedReplies(trace: QueryableTrace, entry: WriteEntry, commit: TraceEvent): Acknowledgement[] {
  const { source: node, atNs, seq } = commit;
  const replies = findAcknowledgements(trace, { ...entry, toNs: atNs });
  // A simulated node reads all waiting messages at the same time, and can commit between two of them.
  const simultaneous = readNodeEvents(trace, { node, fromNs: atNs, toNs: atNs + 1 }, 'deliver')
    .filter((delivery) => delivery.seq < seq)
    .flatMap(({ message }) =>
      replies.filter(({ id, deliveredNs }) => id === message && deliveredNs === atNs),
    );
  return [...replies.filter(({ deliveredNs }) => deliveredNs < atNs), ...simultaneous];
}

/** Adds the legs up to the request that succeeded or, without one, up to the end of the write. */
function addAttempts(
  path: PathBuilder,
  write: CompletedWrite,
  events: readonly TraceEvent[],
  last: TraceEvent | undefined,
): void {
  const requests = events.filter(({ kind }) => kind === 'request');
  const [first] = requests;
  if (first === undefined) return;
  // An attempt that reached no node has no time, so it may have come first.
  if ((write.attempts ?? 1) > requests.length) path.add(first.atNs, 'unknown', 'unknown', first.source);
  else path.add(first.atNs, 'request', first === last ? 'to-and-from-leader' : 'retry', first.source);
  /** The nodes that have the request and have not answered yet, each with what it will do. */
  const waiting = new Map<NodeId, WriteStep>();
  const wait = (untilNs: Nanoseconds, next: NodeId | null): void => {
    const [node, step] = [...waiting].at(-1) ?? [next, 'redirect'];
    path.add(untilNs, step, 'retry', node);
  };
  const exchange = events.filter(({ kind }) => kind === 'request' || kind === 'answer');
  for (const [at, event] of exchange.entries()) {
    wait(event.atNs, event.source);
    if (event === last) return;
    const reply = exchange.slice(at + 1).find(({ source }) => source === event.source);
    if (event.kind === 'request') waiting.set(event.source, nameAttempt(reply, write));
    else waiting.delete(event.source);
  }
  if (write.outcome !== 'ok') wait(Infinity, null);
}

/** @param next The node's next request or answer for the same write. */
function nameAttempt(next: TraceEvent | undefined, { completedNs }: CompletedWrite): WriteStep {
  if (next?.kind !== 'answer' || next.atNs > completedNs) return 'attempt';
  return next.outcome === 'refused' ? 'redirect' : 'abandon';
}

/** Adds the legs until the leader could apply the entry. */
function addCommit(
  trace: QueryableTrace,
  path: PathBuilder,
  entry: WriteEntry,
  commit: TraceEvent,
  endNs: Nanoseconds,
): WriteQuorum | undefined {
  const { leader, index, fromNs } = entry;
  const commitNs = commit.atNs;
  path.add(fromNs, 'append', 'leader', leader);
  const span = { node: leader, fromNs, toNs: endNs + 1 };
  const syncs = readSyncs(trace, span, 'leader-disk', index);
  const durableNs = syncs.find(({ sync }) => sync === 'this')?.toNs;
  // The leader commits as soon as it has a quorum, so the last reply before that completed it, in any configuration.
  const replies = findCountedReplies(trace, entry, commit);
  const reply = replies.at(-1);
  const quorum = { entry, atNs: commitNs, durableNs, counted: replies.map(({ sender }) => sender) };
  // Even if its followers form a quorum, the leader applies only entries that are on its own disk.
  if (durableNs !== undefined && durableNs > (reply?.deliveredNs ?? 0)) {
    path.add(durableNs, 'store', 'leader', leader, { parts: syncs });
    path.add(commitNs, 'commit', 'leader', leader);
    return { ...quorum, decider: leader };
  }
  if (reply === undefined) return undefined;
  const node = reply.sender;
  addRoundTrip(trace, path, entry, reply, {
    chooseCarrier: (carriers) => {
      if (carriers.length === 1) return carriers[0];
      const holds = "? BETWEEN body ->> '$.first' AND body ->> '$.last'";
      const appended = findNodeEvent(trace, { ...span, node }, 'append', holds, [index]);
      return appended && carriers.findLast(({ deliveredNs }) => deliveredNs <= appended.atNs);
    },
    splitQueue: (carrier) => splitQueue(trace, carrier.id, { ...span, node }, syncs),
    splitStore: ({ deliveredNs }, { sentNs }) =>
      readSyncs(trace, { node, fromNs: deliveredNs, toNs: sentNs + 1 }, 'follower-disk', index),
  });
  path.add(commitNs, 'commit', 'leader', leader);
  return { ...quorum, decider: node };
}

/** Adds the wait for the state machine, which first waits for every disk write that was already requested. */
function addApply(
  trace: QueryableTrace,
  path: PathBuilder,
  { entry, atNs, durableNs }: WriteQuorum,
  answer: TraceEvent | undefined,
): void {
  const { leader: node, index, fromNs, toNs } = entry;
  const end =
    answer ??
    findNodeEvent(trace, { node: 'lab', fromNs, toNs }, 'process-exited', "body ->> '$.node' = ?", [node]) ??
    findNodeEvent(trace, { node, fromNs, toNs }, 'apply', "body ->> '$.to' >= ?", [index]);
  if (end?.kind === 'process-exited') return;
  const untilNs = end?.atNs ?? toNs;
  const readyNs = Math.max(atNs, durableNs ?? Infinity);
  if (readyNs >= untilNs) return;
  const lastIndex =
    readNodeEvents(trace, { node, fromNs, toNs: readyNs + 1 }, 'append').at(-1)?.last ?? index;
  const syncs = readSyncs(trace, { node, fromNs, toNs: untilNs + 1 }, 'leader-disk', lastIndex);
  // The client may have stopped waiting before those writes had ended.
  if (!answer && !syncs.some(({ sync }) => sync === 'this')) return;
  const parts = syncs
    .filter(({ sync }) => sync !== 'later')
    .map((sync): LegPart => ({ ...sync, sync: 'later' }));
  path.add(untilNs, 'apply', 'apply', node, { parts });
}

/**
 * Returns the syncs that held back a message to a follower. If flow control made it wait for a reply, these are the
 * syncs that held back that reply and its request.
 */
function splitQueue(
  trace: QueryableTrace,
  id: EventId,
  follower: NodeSpan,
  leaderSyncs: readonly LegPart[],
  depth = 0,
): LegPart[] {
  const input = findLastInput(trace, id);
  if (input === undefined || input.atNs <= follower.fromNs || depth === ROUND_TRIPS_MAX) return [];
  if (input.kind === 'persist-completed') {
    const ended = leaderSyncs.filter(({ toNs }) => toNs <= input.atNs);
    return ended.at(-1)?.sync === 'later' ? ended.slice(-1) : ended;
  }
  if (input.kind !== 'deliver' || input.from !== follower.node) return [];
  const sync = findLastInput(trace, input.message);
  const request = findEvent(trace, findEvent(trace, input.message)?.event.cause ?? '')?.event;
  return [
    ...(sync?.kind === 'persist-completed' ? [toLegPart(sync, 'follower-disk', 'earlier')] : []),
    ...(request?.kind === 'deliver'
      ? splitQueue(trace, request.message, follower, leaderSyncs, depth + 1)
      : []),
  ];
}

/** Returns the last input that a node handled before an event. The `cause` of a held message is an earlier one. */
function findLastInput(trace: QueryableTrace, id: EventId): TraceEvent | undefined {
  const row = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_id WHERE source = ? AND incarnation = ? AND seq < ?
      AND kind IN ('request', 'deliver', 'timer-fired', 'persist-completed') ORDER BY seq DESC LIMIT 1`,
    )
    .get(...splitEventId(id)) as EventRow | undefined;
  return row && parseEventRow(row);
}

/** Returns the syncs that ended in a time range. */
function readSyncs(trace: QueryableTrace, span: NodeSpan, part: DiskPart, index: LogIndex): LegPart[] {
  const syncs = readNodeEvents(trace, span, 'persist-completed');
  const own = syncs.findIndex(({ lastIndex }) => lastIndex >= index);
  return syncs.map((sync, at) =>
    toLegPart(sync, part, at === own ? 'this' : own === -1 || at < own ? 'earlier' : 'later'),
  );
}

function toLegPart(
  { source, atNs, tookNs }: EventOf<'persist-completed'>,
  part: DiskPart,
  sync: NonNullable<LegPart['sync']>,
): LegPart {
  return { part, node: source, sync, fromNs: atNs - tookNs, toNs: atNs };
}
