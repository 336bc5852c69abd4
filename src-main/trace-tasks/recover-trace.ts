/**
 * Recovers an interrupted run: a recorder process adds the events that remain in the run's spools
 * (per-process event files) to its trace.
 */
import { existsSync } from 'node:fs';
import type { MessageFromRecorder, MessageToRecorder } from '../trace/trace-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { removeSpools } from '../trace/spool/remove-spools.ts';

/** A callback that receives the number of bytes of recorded events that are still to be imported. */
export type RecoveryProgress = (backlogBytes: number) => void;

/**
 * The recorder is considered stuck after this long without a message. It normally reports every second, but
 * is silent while it opens or closes a large trace.
 */
const SILENCE_MS_MAX = 120_000;

/**
 * Adds the events left in the spools (per-process event files) to the trace, closes the trace as truncated,
 * and deletes the spools. A trace that is still being recorded or cannot be recovered is left unchanged, and
 * can still be opened. `reason` says why the run was interrupted, if that is known.
 */
export async function recoverInterruptedTrace(
  traceFile: string,
  spoolFolder: string,
  reaper: ChildProcessReaper,
  progress: RecoveryProgress = () => undefined,
  reason?: string,
): Promise<void> {
  if (!existsSync(spoolFolder)) return;
  const { replies } = await runChildTask<MessageFromRecorder, MessageToRecorder>(
    'recorder',
    { kind: 'fold', traceFile, spoolFolder, ...(reason === undefined ? {} : { reason }) },
    reaper,
    {
      timeoutMs: SILENCE_MS_MAX,
      onMessage: (message, extend) => {
        extend();
        if (message.kind === 'closing') progress(message.backlogBytes);
      },
    },
  );
  if (replies.closed) removeSpools(spoolFolder);
}
