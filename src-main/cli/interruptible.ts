/** Graceful shutdown on Ctrl+C, and progress reporting for long commands. */
import type { ExperimentProgress } from '../experiments/trials/run-experiment.ts';
import { formatEstimatedDuration } from '../text/time-format.ts';
import { printProgress, printNotice } from './output.ts';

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

const REPORT_MS = 1_000;

/** Returns a function that prints experiment progress at most once per second, and on completion. */
export function createProgressReporter(): (at: ExperimentProgress, what?: string) => void {
  let reportedMs = -Infinity;
  return ({ done, wanted, secondsLeft }, what) => {
    const nowMs = performance.now();
    if (nowMs - reportedMs < REPORT_MS && done < wanted) return;
    reportedMs = nowMs;
    const of = what === undefined ? '' : `${what}: `;
    printProgress(`${of}${done} of ${wanted} trials, ${formatEstimatedDuration(secondsLeft * 1e9)} left`);
  };
}
