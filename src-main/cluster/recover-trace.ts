/**
 * Recovers an interrupted run, by having a recorder process import the remaining spool data into its trace.
 */
import { existsSync, rmSync } from 'node:fs';
import type { FromRecorder, ToRecorder } from '../trace/trace-messages.ts';
import { LabChildProcess } from './child.ts';
import type { Reaper } from './reaper.ts';

/** Receives the number of bytes that remain in the spools. */
export type RecoveryProgress = (backlogBytes: number) => void;

/** The recorder reports progress every second, except while it opens or closes a large trace. */
const SILENCE_MS_MAX = 120_000;

/**
 * Imports the remaining spools into the trace, closes it as truncated and removes the spools. A trace that is
 * still being recorded or cannot be recovered is left unchanged, and can still be opened. `reason` says why
 * it was not closed, if that is known.
 */
export async function recoverInterruptedTrace(
  traceFile: string,
  spoolFolder: string,
  reaper: Reaper,
  progress: RecoveryProgress = () => undefined,
  reason?: string,
): Promise<void> {
  if (!existsSync(spoolFolder)) return;
  let folded = false;
  let timer: NodeJS.Timeout | undefined;
  const child = new LabChildProcess<FromRecorder, ToRecorder>('recorder', reaper, (message) => {
    resetWatchdog();
    if (message.kind === 'closed') folded = true;
    else if (message.kind === 'closing') progress(message.backlogBytes);
  });
  const resetWatchdog = () => {
    clearTimeout(timer);
    timer = setTimeout(() => child.signal('SIGKILL'), SILENCE_MS_MAX).unref();
  };
  resetWatchdog();
  child.send({ kind: 'fold', traceFile, spoolFolder, ...(reason === undefined ? {} : { reason }) });
  await child.exited;
  clearTimeout(timer);
  if (folded) rmSync(spoolFolder, { recursive: true, force: true });
}
