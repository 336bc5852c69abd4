/**
 * Migrates external traces that an earlier version of the app recorded to the current format. Migration time
 * grows with the size of the trace.
 */
import { statSync } from 'node:fs';
import type { MessageFromTraceWriter, MessageToTraceWriter } from '../trace/trace-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ProcessLimits } from '../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

export interface MigrationLimits extends ProcessLimits {
  readonly heapMibMax: number;
}

const MS_MAX_AT_LEAST = 10_000;
const MS_PER_MIB_MAX = 200;

/** Returns the resource limits for the process that migrates a file. */
export function getMigrationLimits(file: string): MigrationLimits {
  const bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  const msMax = Math.max(MS_MAX_AT_LEAST, Math.round((bytes / 2 ** 20) * MS_PER_MIB_MAX));
  return { heapMibMax: 1_024, rssBytesMax: 1_536 * 2 ** 20, cpuMsMax: msMax, wallMsMax: 20 * msMax };
}

/**
 * Migrates a trace file to the current format in place, in a separate process. The file is modified, so pass
 * a copy if the original must be kept. Rejects with a user-facing message that refers to the file as `name`.
 */
export async function migrateTrace(file: string, name: string, reaper: ChildProcessReaper): Promise<void> {
  const { replies, exceeded, signal, code } = await runChildTask<
    MessageFromTraceWriter,
    MessageToTraceWriter
  >('writer', { kind: 'migrate', traceFile: file }, reaper, { limits: getMigrationLimits(file) });
  if (replies.done) return;
  if (replies.refused) throw new Error(replies.refused.error.replaceAll(file, name));
  const how =
    exceeded === undefined
      ? `ended unexpectedly (${signal ?? `code ${code}`})`
      : `${exceeded} and was stopped`;
  throw new Error(
    `${name} was recorded by an earlier version, and its migration ${how}. The file may be damaged or malicious, so get a fresh copy from its source.`,
  );
}
