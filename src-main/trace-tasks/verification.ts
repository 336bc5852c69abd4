/** Verifies the integrity of an external trace in background processes, while its reader answers queries. */
import { statSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import type { MessageFromReader, MessageToReader, VerificationScope } from '../trace/trace-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ProcessLimits } from '../processes/process-watchdog.ts';
import { readProcessUsage } from '../processes/process-usage.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

interface VerificationProgress {
  /** The fraction that is done, from 0 to 1. */
  share: number;
  bytes: number;
  ofBytes: number;
}

const PROGRESS_MS = 100;
const HEAP_MIB_MAX = 64;
/**
 * The verification time limit per MiB. A valid file is read at hundreds of megabytes per second, so one that
 * takes a hundred times as long is assumed to be malicious.
 */
const MS_PER_MIB_MAX = 200;
const MS_MAX_AT_LEAST = 10_000;
const PROBLEMS_MAX = 8;
/** The share of each verification step in the overall progress, based on how long the step takes. */
const WEIGHTS: Readonly<Record<VerificationScope, number>> = { pages: 0.4, forms: 0.6 };

/**
 * Verifies a trace's SQLite pages and its row formats. The two checks run in parallel processes, because a
 * second CPU is usually available.
 */
export class TraceVerifier {
  /**
   * Resolves with a description of each problem, most serious first. The list is empty for a valid file, and
   * undefined if verification was stopped.
   */
  readonly ended: Promise<readonly string[] | undefined>;
  readonly #stopped = new AbortController();

  constructor(file: string, reaper: ChildProcessReaper, progress: (progress: VerificationProgress) => void) {
    const ofBytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    const { signal } = this.#stopped;
    const pages = verifyPart('pages', file, ofBytes, reaper, signal);
    const forms = verifyPart('forms', file, ofBytes, reaper, signal);
    const timer = setInterval(() => {
      const share = Math.min(0.999, WEIGHTS.pages * pages.share() + WEIGHTS.forms * forms.share());
      progress({ share, bytes: Math.round(share * ofBytes), ofBytes });
    }, PROGRESS_MS).unref();
    this.ended = Promise.all([pages.ended, forms.ended]).then((problems) => {
      clearInterval(timer);
      return signal.aborted ? undefined : [...new Set(problems.flat())].slice(0, PROBLEMS_MAX);
    });
  }

  /** Kills the processes and resolves when they have exited. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.ended;
  }
}

/** Starts one verification process. `share` returns its progress from 0 to 1. */
function verifyPart(
  part: VerificationScope,
  file: string,
  ofBytes: number,
  reaper: ChildProcessReaper,
  signal: AbortSignal,
): { ended: Promise<readonly string[]>; share(): number } {
  let done = 0;
  let pid: number | undefined;
  const request = { kind: 'verify', traceFile: file, part } as const;
  const ended = runChildTask<MessageFromReader, MessageToReader>('reader', request, reaper, {
    limits: { ...limitsFor(ofBytes), heapMibMax: HEAP_MIB_MAX },
    signal,
    onSpawn: (spawned) => lowerPriority((pid = spawned)),
    onMessage: (message) => {
      if (message.kind === 'verifying') done = message.done;
    },
  }).then(({ replies, exceeded, ...exit }) => {
    done = 1;
    const how = exceeded ?? `exited (${exit.signal ?? `code ${exit.code}`})`;
    return replies.verified?.problems ?? [`the verification process ${how}`];
  });
  const share = (): number => {
    if (part !== 'pages' || pid === undefined || ofBytes === 0 || done === 1) return done;
    // The progress of the check of SQLite pages is estimated from the bytes that the process has read.
    return Math.max(done, Math.min(1, (readProcessUsage(pid)?.readBytes ?? 0) / ofBytes));
  };
  return { ended, share };
}

function limitsFor(bytes: number): ProcessLimits {
  const msMax = Math.max(MS_MAX_AT_LEAST, (bytes / 2 ** 20) * MS_PER_MIB_MAX);
  return { rssBytesMax: 200 * 2 ** 20, cpuMsMax: msMax, wallMsMax: 20 * msMax };
}

/** Lowers a process's priority, so that it does not slow down the user who is viewing the trace. */
function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // The process has already exited, or the system forbids the change.
  }
}
