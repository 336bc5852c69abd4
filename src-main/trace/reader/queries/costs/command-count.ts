/**
 * Counts the commands in a run. The count is the denominator of cost metrics such as messages per command.
 */
import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

/**
 * The number of `commit` events to read when looking for the lowest commit index (from the start of the run)
 * or the highest (backwards from a given time). The result is assumed to be among these events.
 */
const COMMITS_READ = 1_000;

/** Counts the commands that completed in [fromNs, toNs). */
export type CommandCounter = (fromNs: Nanoseconds, toNs: Nanoseconds) => number;

/**
 * Counts the acknowledged client operations that went through the log or, in a trace without clients, the
 * committed entries.
 *
 * @param noOps The number of no-op entries, each of which costs as much as a command.
 */
export function countCommands(
  trace: QueryableTrace,
  startNs: Nanoseconds,
  endNs: Nanoseconds,
  noOps: number,
): { readonly commands: number; readonly done: CommandCounter } {
  const hasClients = trace
    .statement(`SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind = 'invoke' LIMIT 1`)
    .get();
  const done = hasClients === undefined ? entriesOf(trace) : acknowledged(trace);
  const all = done(startNs, endNs + 1);
  return { commands: hasClients === undefined || all === 0 ? all : all + noOps, done };
}

function acknowledged(trace: QueryableTrace): CommandCounter {
  // Search the JSON text instead of parsing it, because a long run has too many operations. User text cannot
  // cause a false match, because its quotes are escaped.
  const counted = trace
    .statement(
      `SELECT count(*) FROM event INDEXED BY event_by_kind WHERE kind = 'complete' AND at_ns >= ? AND at_ns < ?
        AND instr(body, '"outcome":"ok"') > 0 AND instr(body, '"read":') = 0`,
    )
    .pluck();
  return (fromNs, toNs) => counted.get(fromNs, toNs) as number;
}

function entriesOf(trace: QueryableTrace): CommandCounter {
  const inheritedTo = inherited(trace);
  const committedBefore = (ns: Nanoseconds): number => Math.max(inheritedTo, committed(trace, ns));
  return (fromNs, toNs) => committedBefore(toNs) - committedBefore(fromNs);
}

/**
 * Returns the highest log index that was already committed when the run started, as happens in a forked or
 * imported run. Those entries are not counted as commands of this run, even if a lagging node commits them
 * later.
 */
function inherited(trace: QueryableTrace): number {
  const applied = trace
    .statement(
      `SELECT max(body ->> '$.applied') FROM event INDEXED BY event_by_kind WHERE kind = 'node-started' AND incarnation = 1`,
    )
    .pluck()
    .get() as number | null;
  const lowest = trace
    .statement(
      `SELECT min(body ->> '$.from') FROM (
        SELECT body FROM event INDEXED BY event_by_kind WHERE kind = 'commit' ORDER BY at_ns LIMIT ${COMMITS_READ}
      )`,
    )
    .pluck()
    .get() as number | null;
  return Math.max(applied ?? 0, lowest ?? 0);
}

function committed(trace: QueryableTrace, beforeNs: Nanoseconds): number {
  const highest = trace
    .statement(
      `SELECT max(body ->> '$.to') FROM (
        SELECT body FROM event INDEXED BY event_by_kind WHERE kind = 'commit' AND at_ns < ?
        ORDER BY at_ns DESC LIMIT ${COMMITS_READ}
      )`,
    )
    .pluck()
    .get(beforeNs) as number | null;
  return highest ?? 0;
}
