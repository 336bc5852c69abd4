/** Follows one log entry as each node appends, replicates, commits and applies it. */
import {
  describeCommand,
  readInternalEntryName,
  readOutsideEntry,
  readProgramEntry,
} from '../../../../consensus/kv/command.ts';
import { getBallotProposer } from '../../../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId, OperationId, Term } from '../../../../consensus/replica.ts';
import { formatEventId } from '../../../model/events.ts';
import type { MessageId, Nanoseconds, TraceEvent } from '../../../model/events.ts';
import { judgeEntry } from '../../../model/fates/judge-fate.ts';
import { describeConfigurationEntry } from '../../../model/state/members.ts';
import type { QueryParams } from '../../../model/queries/queries.ts';
import type { EntryLifecycle, LifecycleStep, LifecycleStage } from '../../../model/queries/lifecycles.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { findDiskWriteAfterEvent } from '../events/durable.ts';
import { findMessagesCarryingEntry } from './entry-carriers.ts';
import { findMissingLifecycleSteps } from './entry-missing.ts';
import { toEventDetail, findEvent } from '../events/event-rows.ts';
import { findMessageById } from '../timeline/messages.ts';
import { findRevealedEntries } from './revealed-entries.ts';
import { readIndexHistories } from '../fates/index-histories.ts';
import { readLogEvidence } from '../fates/log-evidence.ts';
import { getTraceEndNs, readAllNodes } from '../state-at.ts';
import { findNodeEvent, type NodeSpan } from '../events/node-events.ts';

/** A period during which one node held the entry. */
interface EntryHoldingPeriod {
  readonly node: NodeId;
  readonly term: Term;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds | null;
}

interface StoredRange {
  node: NodeId;
  first: LogIndex;
  term: Term;
  from_ns: Nanoseconds;
  to_ns: Nanoseconds | null;
  commands: string | null;
}

/**
 * Implements the `entryStory` query. Returns null if no node ever held an entry at the index. If no term is
 * given, the query selects the committed entry at that index or, if none was committed, the latest one.
 *
 * @param operation Selects the entry if a faulty node has created several with that index and term.
 */
export function queryEntryLifecycle(
  trace: QueryableTrace,
  { index, term: wanted }: QueryParams<'entryStory'>,
  operation?: OperationId,
): EntryLifecycle | null {
  const ranges = rangesAt(trace, index);
  const terms = [...new Set(ranges.map(({ term }) => term))].sort((a, b) => b - a);
  const endNs = getTraceEndNs(trace);
  const history = readIndexHistories(trace, [index], endNs).get(index);
  const term = wanted ?? history?.committed.at(-1)?.value.term ?? terms[0];
  const held = ranges.filter((range) => range.term === term).map(heldOf);
  if (term === undefined || held.length === 0) return null;
  const moments = held.flatMap((one) => momentsOf(trace, index, one));
  for (const node of readAllNodes(trace)) {
    if (!held.some((one) => one.node === node)) moments.push(...restoredMoment(trace, node, index, held));
  }
  // The sort is stable, so simultaneous stages on one node keep their order.
  moments.sort((a, b) => a.atNs - b.atNs);
  const messages = findMessagesCarryingEntry(trace, index, term, moments);
  const created = ranges.find((range) => range.term === term && range.commands !== null);
  const revealed = findRevealedEntries(trace, index, index).find((entry) => entry.term === term);
  const command =
    revealed?.data ?? (JSON.parse(created?.commands ?? '[]') as string[])[index - (created?.first ?? index)];
  const hasNoOperation = [readInternalEntryName, readOutsideEntry, readProgramEntry].some(
    (read) => read(command ?? '') !== undefined,
  );
  const candidates = history?.entries.filter(({ value }) => value.term === term) ?? [];
  const entry = candidates.find(({ value }) => value.operation === operation) ?? candidates[0];
  const fate =
    history && entry
      ? judgeEntry(entry, history, readLogEvidence(trace, endNs)(entry.appendedNs))
      : 'unknown';
  return {
    index,
    term,
    fate,
    committedNs: entry?.committedNs ?? null,
    otherTerms: terms.filter((other) => other !== term),
    command: command === undefined ? null : (describeConfigurationEntry(command) ?? describeCommand(command)),
    operation: hasNoOperation ? null : (revealed?.id ?? operationOf(trace, index, moments)),
    moments,
    messages,
    replies: moments
      .filter(({ stage }) => stage === 'acknowledged')
      .map(({ event }) => findMessageById(trace, event))
      .filter((row) => row !== null),
    missing: findMissingLifecycleSteps(trace, index, moments, messages, fate),
  };
}

function rangesAt(trace: QueryableTrace, index: LogIndex): StoredRange[] {
  const statement = trace.statement(
    `SELECT node, first, term, from_ns, to_ns, commands FROM entry INDEXED BY entry_by_end
    WHERE node = ? AND last >= ? AND first <= ? ORDER BY from_ns`,
  );
  return readAllNodes(trace).flatMap((node) => statement.all(node, index, index) as StoredRange[]);
}

function heldOf({ node, term, from_ns: fromNs, to_ns: toNs }: StoredRange): EntryHoldingPeriod {
  return { node, term, fromNs, toNs };
}

/**
 * Finds the commit event that covers the entry. Returns undefined if the node's commit index had passed the
 * entry before the node held it.
 */
function commitOf(trace: QueryableTrace, index: LogIndex, held: EntryHoldingPeriod): TraceEvent | undefined {
  const event = findNodeEvent(trace, held, 'commit', "body ->> '$.to' >= ?", [index]);
  return event?.kind === 'commit' && event.from < index ? event : undefined;
}

/** Finds when a Paxos node learned that the slot was chosen while an earlier slot was still missing. */
function chosenBefore(
  trace: QueryableTrace,
  index: LogIndex,
  held: EntryHoldingPeriod,
  commit: TraceEvent | undefined,
): TraceEvent | undefined {
  const where = "body ->> '$.peer' IS NULL AND body ->> '$.first' <= ? AND body ->> '$.last' >= ?";
  return findNodeEvent(trace, { ...held, toNs: commit?.atNs ?? held.toNs }, 'choose', where, [index, index]);
}

function applyOf(trace: QueryableTrace, index: LogIndex, held: EntryHoldingPeriod): TraceEvent | undefined {
  const event = findNodeEvent(trace, held, 'apply', "body ->> '$.to' >= ?", [index]);
  return event?.kind === 'apply' && event.from <= index ? event : undefined;
}

/**
 * Lists the lifecycle stages that the log entry went through on one node, starting when the node obtained it.
 */
function momentsOf(trace: QueryableTrace, index: LogIndex, held: EntryHoldingPeriod): LifecycleStep[] {
  const moments: LifecycleStep[] = [];
  const add = (stage: LifecycleStage, event: TraceEvent | undefined, message?: MessageId | null): void => {
    if (event !== undefined) moments.push(toLifecycleStep(trace, stage, event, message ?? null));
  };
  const begun = beginning(trace, index, held);
  const commit = commitOf(trace, index, held);
  add(stageOf(begun), begun, begun && triggeringMessage(trace, begun));
  const written = isWritten(begun) ? findDiskWriteAfterEvent(trace, begun, index) : undefined;
  add('durable', written && written.atNs < (held.toNs ?? Infinity) ? written : undefined);
  // Search for an acknowledgement only if a follower appended the entry, because the search is expensive. A
  // leader does not acknowledge its own entries, and an entry loaded from disk was acknowledged earlier.
  const sendsAcknowledgement = stageOf(begun) === 'appended';
  const acknowledged = sendsAcknowledgement ? acknowledgedAt(trace, index, held) : undefined;
  add('acknowledged', acknowledged, acknowledged && formatEventId(acknowledged));
  add('committed', chosenBefore(trace, index, held, commit) ?? commit);
  const applied = applyOf(trace, index, held);
  if (applied?.kind === 'apply')
    moments.push({
      ...toLifecycleStep(trace, 'applied', applied, null),
      ...(applied.skipped?.includes(index) === true ? { isRepeated: true } : {}),
    });
  if (held.toNs !== null) {
    const ended = endOf(trace, index, held, held.toNs);
    if (ended !== undefined) add(...ended);
  }
  return moments;
}

export function toLifecycleStep(
  trace: QueryableTrace,
  stage: LifecycleStage,
  event: TraceEvent,
  message: MessageId | null,
): LifecycleStep {
  const { id, text } = toEventDetail(trace, event);
  const outcome = event.kind === 'answer' || event.kind === 'complete' ? event.outcome : null;
  return {
    where: event.source,
    stage,
    atNs: event.atNs,
    event: id,
    message,
    outcome,
    ...(event.kind === 'accept' || event.kind === 'choose' ? { ballot: event.ballot } : {}),
    text,
  };
}

/**
 * Finds the event in which the node obtained the log entry: either an append, or the node's startup if it
 * loaded the entry from disk.
 */
function beginning(trace: QueryableTrace, index: LogIndex, held: EntryHoldingPeriod): TraceEvent | undefined {
  const at = momentAt(held.node, held.fromNs);
  return (
    writtenAt(trace, at, index) ??
    findNodeEvent(trace, at, 'node-started', "body ->> '$.lastIndex' >= ?", [index])
  );
}

type Written = Extract<TraceEvent, { kind: 'append' | 'accept' | 'choose' }>;

/** Finds the event that wrote to this log index on the given node and in the given time range. */
function writtenAt(trace: QueryableTrace, span: NodeSpan, index: LogIndex): TraceEvent | undefined {
  for (const kind of ['append', 'accept', 'choose'] as const) {
    const where = "body ->> '$.first' <= ? AND body ->> '$.last' >= ?";
    const event = findNodeEvent(trace, span, kind, where, [index, index]);
    if (event !== undefined) return event;
  }
  return undefined;
}

function isWritten(event: TraceEvent | undefined): event is Written {
  return event?.kind === 'append' || event?.kind === 'accept' || event?.kind === 'choose';
}

function stageOf(begun: TraceEvent | undefined): LifecycleStage {
  if (!isWritten(begun)) return 'found';
  if (begun.kind === 'choose') return 'taught';
  if (begun.entries !== undefined) return 'created';
  return begun.kind === 'accept' && getBallotProposer(begun.ballot) === begun.source ? 'adopted' : 'appended';
}

/** Returns the message that the node was processing when it recorded the event. */
function triggeringMessage(trace: QueryableTrace, event: TraceEvent): MessageId | null {
  const cause = event.cause === undefined ? undefined : findEvent(trace, event.cause)?.event;
  return cause?.kind === 'deliver' ? cause.message : null;
}

function acknowledgedAt(
  trace: QueryableTrace,
  index: LogIndex,
  held: EntryHoldingPeriod,
): TraceEvent | undefined {
  return findNodeEvent(
    trace,
    held,
    'send',
    `(body ->> '$.type' = 'AppendEntriesReply' AND body ->> '$.body.success' = 1
      AND body ->> '$.body.matchIndex' >= ?
      OR body ->> '$.type' = 'Accepted' AND EXISTS (SELECT 1 FROM json_each(body, '$.body.slots') AS slots
        WHERE slots.value ->> '$[0]' <= ? AND slots.value ->> '$[1]' >= ?))`,
    [index, index, index],
  );
}

/** Finds the event that removed the entry from a node's log. */
function endOf(
  trace: QueryableTrace,
  index: LogIndex,
  { node, term }: EntryHoldingPeriod,
  atNs: Nanoseconds,
): [LifecycleStage, TraceEvent] | undefined {
  const at = momentAt(node, atNs);
  const truncated = findNodeEvent(trace, at, 'truncate', "body ->> '$.first' <= ?", [index]);
  if (truncated !== undefined) return ['truncated', truncated];
  const compacted =
    findNodeEvent(trace, at, 'compact', "body ->> '$.to' >= ?", [index]) ??
    findNodeEvent(trace, at, 'snapshot', "body ->> '$.stage' = 'installed'", []);
  if (compacted !== undefined) return ['compacted', compacted];
  // Check whether another value replaced the entry. Accepting the same value in a higher ballot does not
  // count as a removal.
  const replaced = writtenAt(trace, at, index);
  if (isWritten(replaced) && replaced.kind !== 'append')
    return replaced.term === term ? undefined : ['truncated', replaced];
  const started = findNodeEvent(trace, at, 'node-started', '1', []);
  return started === undefined
    ? undefined
    : [started.kind === 'node-started' && started.lastIndex >= index ? 'compacted' : 'lost', started];
}

/**
 * For a node that never held the log entry, finds when it installed a snapshot from the leader that covers
 * the entry.
 */
function restoredMoment(
  trace: QueryableTrace,
  node: NodeId,
  index: LogIndex,
  held: readonly EntryHoldingPeriod[],
): LifecycleStep[] {
  const fromNs = Math.min(...held.map((one) => one.fromNs));
  const where = "body ->> '$.stage' = 'installed' AND body ->> '$.index' >= ?";
  const event = findNodeEvent(trace, { node, fromNs, toNs: null }, 'snapshot', where, [index]);
  return event === undefined
    ? []
    : [toLifecycleStep(trace, 'restored', event, triggeringMessage(trace, event))];
}

/** Returns the client operation that the entry carries, as recorded by the node that created it. */
function operationOf(
  trace: QueryableTrace,
  index: LogIndex,
  moments: readonly LifecycleStep[],
): OperationId | null {
  const created = moments.find(({ stage }) => stage === 'created');
  const event = created && findEvent(trace, created.event)?.event;
  return event?.kind === 'append' || event?.kind === 'accept'
    ? (event.entries?.[index - event.first]?.id ?? null)
    : null;
}

function momentAt(node: NodeId, atNs: Nanoseconds): NodeSpan {
  return { node, fromNs: atNs, toNs: atNs + 1 };
}
