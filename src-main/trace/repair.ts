/**
 * Recovers a trace that its recorder never closed, using the run's spools (the files to which each process
 * writes its events).
 */
import { markCaughtUp, markRecovering } from './catch-up.ts';
import { convertStoredEvents } from './migrate/convert-events.ts';
import { convertRun } from './migrate/convert-run.ts';
import { RECORDER_EXITED_REASON } from './reader/status.ts';
import { TraceRecording } from './recorder/recording.ts';
import { openDatabase } from './sqlite.ts';

/**
 * Copies the events that are missing from the trace out of the spools (per-process event files), then closes
 * the trace and marks it as truncated. All of the run's processes must have exited. A complete trace is left
 * unchanged. `progress` is called periodically with the number of bytes still to be read.
 *
 * @throws If the file is missing, is not a trace, or is still being recorded.
 */
export async function recoverFromSpools(
  traceFile: string,
  spoolFolder: string,
  reason: string = RECORDER_EXITED_REASON,
  progress: (backlogBytes: number) => void = () => undefined,
): Promise<{ events: number; gaps: number }> {
  const recording = TraceRecording.resume(traceFile, spoolFolder);
  try {
    markRecovering(traceFile);
    await recording.drain(progress);
    // An earlier version may have written the spools, even if the trace has been migrated since.
    recording.change((database) => {
      convertStoredEvents(database);
      convertRun(database);
    });
    await recording.close('truncated', reason);
  } finally {
    markCaughtUp(traceFile);
  }
  return { events: recording.events, gaps: recording.gaps };
}

/** Marks a closed copy as an unfinished recording, so that it reports missing events as its original does. */
export function markMissingEvents(traceFile: string): void {
  const database = openDatabase(traceFile);
  try {
    database.exec("UPDATE run SET status = 'recording', status_reason = NULL");
  } finally {
    database.close();
  }
}
