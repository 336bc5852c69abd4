/** Runs a writer process that changes the bookmarks or findings of a saved trace. */
import type { BookmarkChange, NewFinding } from '../trace/model/queries/rows.ts';
import type { MessageFromTraceWriter, MessageToTraceWriter } from '../trace/trace-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { getMigrationLimits } from './migration.ts';

/**
 * Writes a bookmark change and resolves once it is on disk. Rejects with a user-facing message if that fails.
 * The process is killed if it takes too long.
 */
export function writeBookmark(
  traceFile: string,
  runId: string,
  change: BookmarkChange,
  reaper: ChildProcessReaper,
): Promise<void> {
  return write({ kind: 'bookmark', traceFile, runId, change }, 'The note was', reaper);
}

/** Writes findings to a saved trace, skipping those that it already has. */
export async function writeFindings(
  traceFile: string,
  runId: string,
  findings: readonly NewFinding[],
  reaper: ChildProcessReaper,
): Promise<void> {
  if (findings.length === 0) return;
  await write({ kind: 'findings', traceFile, runId, findings }, 'The violations were', reaper);
}

async function write(
  message: Exclude<MessageToTraceWriter, { kind: 'migrate' }>,
  what: string,
  reaper: ChildProcessReaper,
): Promise<void> {
  const { traceFile } = message;
  // The trace may have to be migrated first.
  const timeoutMs = getMigrationLimits(traceFile).cpuMsMax;
  const { replies, lastWords, timedOut, signal, code } = await runChildTask<
    MessageFromTraceWriter,
    MessageToTraceWriter
  >('writer', message, reaper, { timeoutMs });
  if (replies.done) return;
  if (replies.refused) throw new Error(replies.refused.error);
  const why = timedOut
    ? ` within ${Math.round(timeoutMs / 1000)} s`
    : `, because the process that writes the trace ended unexpectedly (${lastWords ?? signal ?? `code ${code}`})`;
  throw new Error(`${what} not written to ${traceFile}${why}. Try again.`);
}
