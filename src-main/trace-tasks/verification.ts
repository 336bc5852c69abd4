/** Verifies the integrity of an external trace in background processes, while its reader answers queries. */
import { statSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import type { MessageFromReader, MessageToReader, VerificationScope } from '../trace/trace-messages.ts';
import { SupervisedChildProcess } from '../processes/child.ts';
import { ProcessWatchdog, type ProcessLimits } from '../processes/process-watchdog.ts';
import { readProcessUsage } from '../processes/process-usage.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

export interface VerificationProgress {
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
  readonly #parts: readonly PartVerifier[];
  #stopped = false;

  constructor(file: string, reaper: ChildProcessReaper, progress: (progress: VerificationProgress) => void) {
    const ofBytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    const pages = new PartVerifier('pages', file, ofBytes, reaper);
    const forms = new PartVerifier('forms', file, ofBytes, reaper);
    this.#parts = [pages, forms];
    const timer = setInterval(() => {
      const share = Math.min(0.999, WEIGHTS.pages * pages.share() + WEIGHTS.forms * forms.share());
      progress({ share, bytes: Math.round(share * ofBytes), ofBytes });
    }, PROGRESS_MS).unref();
    this.ended = Promise.all([pages.ended, forms.ended]).then((problems) => {
      clearInterval(timer);
      return this.#stopped ? undefined : [...new Set(problems.flat())].slice(0, PROBLEMS_MAX);
    });
  }

  /** Kills the processes and resolves when they have exited. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const part of this.#parts) part.stop();
    await this.ended;
  }
}

class PartVerifier {
  readonly ended: Promise<readonly string[]>;
  readonly #child: SupervisedChildProcess<MessageFromReader, MessageToReader>;
  readonly #part: VerificationScope;
  readonly #ofBytes: number;
  /** The progress that the process has reported. */
  #done = 0;
  #over = false;

  constructor(part: VerificationScope, file: string, ofBytes: number, reaper: ChildProcessReaper) {
    this.#part = part;
    this.#ofBytes = ofBytes;
    let problems: readonly string[] | undefined;
    this.#child = new SupervisedChildProcess<MessageFromReader, MessageToReader>(
      'reader',
      reaper,
      (message) => {
        if (message.kind === 'verified') problems = message.problems;
        else if (message.kind === 'verifying') this.#done = message.done;
      },
      { heapMibMax: HEAP_MIB_MAX },
    );
    lowerPriority(this.#child.pid);
    const watch = new ProcessWatchdog(this.#child);
    watch.begin(limitsFor(ofBytes), true);
    this.#child.send({ kind: 'verify', traceFile: file, part });
    this.ended = this.#child.exited.then((exit) => {
      this.#over = true;
      watch.end();
      const how = watch.exceeded ?? `exited (${exit.signal ?? `code ${exit.code}`})`;
      return problems ?? [`the verification process ${how}`];
    });
  }

  /**
   * Returns the progress from 0 to 1. For the check of SQLite pages, it is estimated from the bytes that the
   * process has read.
   */
  share(): number {
    if (this.#over) return 1;
    const read =
      this.#ofBytes === 0 ? 0 : (readProcessUsage(this.#child.pid)?.readBytes ?? 0) / this.#ofBytes;
    return Math.max(this.#done, this.#part === 'pages' ? Math.min(1, read) : 0);
  }

  stop(): void {
    this.#child.signal('SIGKILL');
  }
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
