/** Lets a command read a trace that the user named, whether or not it is compressed. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { openDataRoot, type DataRoot } from '../../lab/files/data-root.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import { waitForCatchUp } from '../../trace/catch-up.ts';
import { isCompressedTrace } from '../../trace/reader/compressed-header.ts';
import { printProgress, UsageError, printWarning, printNotice } from '../output.ts';
import { resolveRealPath } from '../../runtime/real-path.ts';
import {
  MISSING_EVENTS_NOTE,
  pickMissingEventsFlag,
  type MissingEventsFlag,
} from '../../trace/model/missing-events.ts';
import { withInputFile } from './piped-inputs.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { pickChangedRules, type ChangedRulesField } from '../../trace/model/run-rules.ts';

/**
 * Calls `work` with the absolute path of an ordinary trace file. For a compressed trace or `-`, that is a temporary
 * file, which is removed afterwards; errors from `work` then name the user's file instead.
 */
export async function withTraceFile<T>(given: string, work: (traceFile: string) => Promise<T>): Promise<T> {
  if (given === '-') return withInputFile(given, (copy) => withTraceFile(copy, work));
  const file = path.resolve(given);
  await finishRecording(file);
  const scratch = isCompressedTrace(file) ? createScratchFolder('unpacked') : undefined;
  // The write-ahead log is next to the target of a symbolic link.
  const traceFile = scratch ? path.join(scratch.folder, 'run.qlab') : resolveRealPath(file);
  try {
    if (scratch) {
      const { unpackTraceFile } = await import('../../trace-tasks/exchange-process.ts');
      const reaper = new ChildProcessReaper();
      await unpackTraceFile({ file, name: file, out: traceFile }, reaper).finally(() => reaper.close());
    }
    return await work(traceFile);
  } catch (error) {
    if (error instanceof Error && traceFile !== file)
      error.message = error.message.replaceAll(traceFile, () => file);
    throw error;
  } finally {
    scratch?.remove();
  }
}

type TraceCaveats = MissingEventsFlag & ChangedRulesField;

/** Says on standard error if an answer's trace lacks events or has changed rules. Returns the fields for `--json`. */
export function reportTraceCaveats(answer: TraceCaveats): TraceCaveats {
  if (answer.isMissingEvents) printWarning(MISSING_EVENTS_NOTE);
  for (const note of listChangedRuleNotes(answer)) printNotice(note);
  return { ...pickMissingEventsFlag(answer), ...pickChangedRules(answer) };
}

/** Calls `use` with a reader of the trace, and closes the reader afterwards. */
export async function withTraceReader<T>(
  file: string,
  use: (reader: TraceReaderProcess, reaper: ChildProcessReaper, traceFile: string) => Promise<T>,
): Promise<T> {
  const reaper = new ChildProcessReaper();
  try {
    return await withTraceFile(file, async (traceFile) => {
      const reader = await TraceReaderProcess.open(traceFile, reaper, { foreign: true });
      try {
        return await use(reader, reaper, traceFile);
      } catch (error) {
        // A failed query is an input error: the file is damaged or too large to scan.
        throw new UsageError(getErrorMessage(error), { cause: error });
      } finally {
        await reader.close();
      }
    });
  } finally {
    reaper.close();
  }
}

/**
 * Brings the trace up to date with the run's spool files, which are ahead of it if the lab was killed or if the
 * recorder is postponing its work.
 */
async function finishRecording(file: string): Promise<void> {
  const onWaiting = (): void =>
    printProgress('Waiting for another process to write the remaining events to the trace.');
  await waitForCatchUp(file, onWaiting);
  let root: DataRoot;
  try {
    root = openDataRoot();
  } catch {
    return; // Without a data folder there is no registry of interrupted recordings, so there is nothing to recover.
  }
  if (!existsSync(root.recordings) || readdirSync(root.recordings).length === 0) return;
  const { RecordingRegistry } = await import('../../lab/runs/recording-registry.ts');
  const reaper = new ChildProcessReaper();
  await new RecordingRegistry(root.recordings)
    .finish(
      file,
      reaper,
      (backlogBytes) =>
        printProgress(`Recovering unrecorded events: ${Math.ceil(backlogBytes / 2 ** 20)} MiB left.`),
      onWaiting,
    )
    .finally(() => reaper.close());
}
