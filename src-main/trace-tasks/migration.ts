/**
 * Migrates external traces that an earlier version of the app recorded to the current format. Migration time
 * grows with the size of the trace.
 */
import { statSync } from 'node:fs';
import type { MessageFromTraceWriter, MessageToTraceWriter } from '../trace/trace-messages.ts';
import { SupervisedChildProcess } from '../processes/child.ts';
import { ProcessWatchdog, type ProcessLimits } from '../processes/process-watchdog.ts';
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
  const limits = getMigrationLimits(file);
  const answers: MessageFromTraceWriter[] = [];
  const child = new SupervisedChildProcess<MessageFromTraceWriter, MessageToTraceWriter>(
    'writer',
    reaper,
    (answer) => answers.push(answer),
    {
      heapMibMax: limits.heapMibMax,
    },
  );
  const watch = new ProcessWatchdog(child);
  watch.begin(limits, true);
  child.send({ kind: 'migrate', traceFile: file });
  const exit = await child.exited;
  watch.end();
  const [answer] = answers;
  if (answer?.kind === 'done') return;
  if (answer !== undefined) throw new Error(answer.error.replaceAll(file, name));
  const how =
    watch.exceeded === undefined
      ? `ended unexpectedly (${exit.signal ?? `code ${exit.code}`})`
      : `${watch.exceeded} and was stopped`;
  throw new Error(
    `${name} was recorded by an earlier version, and its migration ${how}. The file may be damaged or malicious, so get a fresh copy from its source.`,
  );
}
