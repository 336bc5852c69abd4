/** Graceful shutdown on Ctrl+C, and progress reporting for long commands. */
import type { ExperimentProgress } from '../experiments/trials/run-experiment.ts';
import { formatEstimatedDuration } from '../text/time-format.ts';
import { isInteractive } from './colour.ts';
import { printProgress, printNotice, showStatus } from './output.ts';

/**
 * Signals within this interval count as one. A single Ctrl+C can arrive twice: from the terminal, which
 * signals the whole process group, and from npm, which forwards it.
 */
const SAME_MS = 500;

/**
 * Calls `end` on the first SIGINT or SIGTERM, and exits immediately on a second one. Returns a function that
 * removes the handlers.
 */
export function onInterrupt(end: () => void): () => void {
  let askedMs: number | undefined;
  const interrupt = (): void => {
    if (askedMs !== undefined) {
      if (performance.now() - askedMs > SAME_MS) process.exit(130);
      return;
    }
    printNotice('Stopping gracefully. Press Ctrl+C again to stop immediately.');
    end();
    askedMs = performance.now();
  };
  process.on('SIGINT', interrupt);
  process.on('SIGTERM', interrupt);
  return () => {
    process.off('SIGINT', interrupt);
    process.off('SIGTERM', interrupt);
  };
}

export async function runInterruptibly<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const ended = new AbortController();
  const stopListening = onInterrupt(() => ended.abort());
  try {
    return await work(ended.signal);
  } finally {
    stopListening();
  }
}

const REPORT_MS = { terminal: 250, redirected: 60_000 } as const;

/**
 * Returns a function that reports the progress of an experiment. A terminal shows one line, which the result replaces.
 * A redirected standard error gets a line at the start, once per minute, and on completion.
 */
export function createProgressReporter(): (at: ExperimentProgress, what?: string) => void {
  const [report, intervalMs] = isInteractive(process.stderr)
    ? [showStatus, REPORT_MS.terminal]
    : [printProgress, REPORT_MS.redirected];
  let reportedMs = -Infinity;
  return ({ done, wanted, secondsLeft }, what) => {
    const nowMs = performance.now();
    if (nowMs - reportedMs < intervalMs && done < wanted) return;
    // The first trials include the start of the workers, so they would give a far too long estimate.
    const left =
      reportedMs === -Infinity || done >= wanted
        ? ''
        : `, ${formatEstimatedDuration(secondsLeft * 1e9)} left`;
    reportedMs = nowMs;
    report(`${what === undefined ? '' : `${what}: `}Finished ${done} of ${wanted} trials${left}.`);
  };
}
