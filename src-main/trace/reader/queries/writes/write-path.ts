/** Reads the path of a Raft write from a trace. */
import type { TraceEvent } from '../../../model/events.ts';
import type { OperationLifecycle } from '../../../model/queries/lifecycles.ts';
import { recordsDecisions } from '../../../model/rounds/attempt-tracker.ts';
import {
  applyInterruptions,
  omitRareStalls,
  type Interruptions,
} from '../../../model/writes/interruptions.ts';
import { PathBuilder } from '../../../model/writes/path-builder.ts';
import type { CompletedWrite, WriteLeg, WritePath } from '../../../model/writes/write-path.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readOperationEvents } from '../clients/operation-events.ts';
import { queryFaults } from '../faults.ts';
import { queryLeaderlessPeriods } from '../outages.ts';
import { readAllNodes } from '../state-at.ts';
import { buildEventSelectionSql, hasAtMostRows, overlapsDiscardedRange } from '../timeline/time-slots.ts';
import { followObservedWrite } from './observed-write.ts';
import { listParallelWork, type WriteQuorum } from './quorum.ts';
import { followRecordedWrite } from './recorded-write.ts';

/** A write during which more messages were sent is not followed, and its time is unknown. */
const MESSAGES_MAX = 100_000;
/** Each attempt adds two events. */
const OPERATION_EVENTS_MAX = 5_000;

export function readWritePath(trace: QueryableTrace, operation: OperationLifecycle['operation']): WritePath {
  const { call, completedNs } = operation;
  if (call === 'get' || completedNs === null || !showsWritePaths(trace)) return { legs: [], meanwhile: [] };
  const { legs, quorum } = followWrite(trace, { ...operation, completedNs }, readInterruptions(trace));
  // The write also waited for a leader that syncs before it sends, and for the member that forwarded it.
  const awaited = legs
    .filter(({ part, sync }) => sync === 'this' || part === 'forwarder')
    .map(({ node }) => node);
  const meanwhile = quorum ? listParallelWork(trace, quorum) : [];
  return { legs, meanwhile: meanwhile.filter(({ node }) => !awaited.includes(node)) };
}

/**
 * Returns the legs of each write, or no lists if the trace cannot show them.
 *
 * @param typicalNs Their latency, if they are several typical writes.
 */
export function readWriteLegs(
  trace: QueryableTrace,
  writes: readonly CompletedWrite[],
  typicalNs = Infinity,
): WriteLeg[][] {
  if (!showsWritePaths(trace)) return [];
  const interruptions = omitRareStalls(readInterruptions(trace), typicalNs);
  return writes.map((write) => followWrite(trace, write, interruptions).legs);
}

function showsWritePaths({ protocol, coverage }: QueryableTrace): boolean {
  const { messages, logs, times, subject } = coverage;
  return (
    protocol === 'raft' &&
    messages === 'full' &&
    logs !== 'none' &&
    times === 'exact' &&
    subject !== 'program'
  );
}

function followWrite(
  trace: QueryableTrace,
  write: CompletedWrite,
  interruptions: Interruptions,
): { legs: WriteLeg[]; quorum: WriteQuorum | undefined } {
  const path = new PathBuilder({ fromNs: write.invokedNs, toNs: write.completedNs });
  const follow = recordsDecisions(trace.coverage) ? followRecordedWrite : followObservedWrite;
  const quorum = follow(trace, path, write, readCompleteEvents(trace, write));
  return { legs: applyInterruptions(path.finish(), interruptions), quorum };
}

/** Returns the events of a write, or none if some may be missing or there are too many to search. */
function readCompleteEvents(
  trace: QueryableTrace,
  { id, invokedNs: fromNs, completedNs: toNs }: CompletedWrite,
): TraceEvent[] {
  const isSearchable =
    !overlapsDiscardedRange(trace, { fromNs, toNs }) &&
    hasAtMostRows(trace, buildEventSelectionSql(['gap']), [fromNs, toNs], 0) &&
    hasAtMostRows(trace, buildEventSelectionSql(['send']), [fromNs, toNs], MESSAGES_MAX);
  const events = isSearchable ? readOperationEvents(trace, id, fromNs, toNs, OPERATION_EVENTS_MAX) : [];
  return events.length < OPERATION_EVENTS_MAX ? events : [];
}

function readInterruptions(trace: QueryableTrace): Interruptions {
  const pauses = trace.statement(
    `SELECT node, from_ns AS fromNs, coalesce(to_ns, ${Number.MAX_SAFE_INTEGER}) AS toNs FROM lane WHERE node = ? AND status = 'paused'`,
  );
  const stalls = queryFaults(trace).faults.filter(({ type }) => type === 'cpu-stall');
  return {
    pauses: readAllNodes(trace).flatMap((node) => pauses.all(node) as Interruptions['pauses']),
    leaderless: queryLeaderlessPeriods(trace).leaderless.map(({ fromNs, toNs }) => ({
      fromNs,
      toNs: toNs ?? Infinity,
    })),
    stalls: stalls.flatMap(({ targets, parameters, fromNs, toNs }) => {
      const { busyMs, everyMs } = parameters as Record<string, unknown>;
      const [busyNs, everyNs] = [Number(busyMs) * 1e6, Number(everyMs) * 1e6];
      // A stall that has begun outlasts its fault.
      return targets.map((node) => ({ node, fromNs, toNs: (toNs ?? Infinity) + busyNs, busyNs, everyNs }));
    }),
  };
}
