/**
 * Kills a child process that exceeds its limits, because an untrusted file may be crafted to exhaust CPU or
 * memory.
 */
import { AwakeStopwatch } from '../runtime/sleep/awake-timer.ts';
import type { SupervisedChildProcess } from './child.ts';
import { CAN_READ_PROCESS_USAGE, readProcessUsage } from './process-usage.ts';

export interface ProcessLimits {
  /** The limit on resident memory. If the system does not report it, only the heap limit applies. */
  rssBytesMax: number;
  /**
   * The CPU time limit per task. Unlike a wall-clock limit, it does not reject a valid file just because the
   * machine is busy.
   */
  cpuMsMax: number;
  /**
   * The wall-clock limit per task. A lower limit applies if the system does not report CPU time (see {@link
   * BUSY_FACTOR}).
   */
  wallMsMax: number;
}

/**
 * If CPU time is not available, the wall-clock limit is this multiple of the CPU limit, to allow for a busy
 * machine.
 */
const BUSY_FACTOR = 6;
/** The polling interval is short, because a process can read tens of megabytes between two polls. */
const POLL_MS = 25;

export class ProcessWatchdog {
  readonly #child: Pick<SupervisedChildProcess<{ kind: string }, { kind: string }>, 'pid' | 'signal'>;
  readonly #hasUsage: boolean;
  #limits: ProcessLimits | undefined;
  #timer: NodeJS.Timeout | undefined;
  #cpuMsBefore = 0;
  #stopwatch = new AwakeStopwatch();
  /**
   * Describes the limit that the process exceeded, as a verb phrase for an error message. Undefined if it
   * stayed within its limits.
   */
  exceeded: string | undefined;

  constructor(
    child: Pick<SupervisedChildProcess<{ kind: string }, { kind: string }>, 'pid' | 'signal'>,
    hasUsage = CAN_READ_PROCESS_USAGE,
  ) {
    this.#child = child;
    this.#hasUsage = hasUsage;
  }

  /**
   * Starts timing a task.
   *
   * @param continues True to count CPU time from the start of the previous task, or else of the process.
   */
  begin(limits: ProcessLimits, continues = false): void {
    const wallMsMax = this.#hasUsage ? Infinity : BUSY_FACTOR * limits.cpuMsMax;
    this.#limits = { ...limits, wallMsMax: Math.min(limits.wallMsMax, wallMsMax) };
    if (!continues) this.#cpuMsBefore = readProcessUsage(this.#child.pid)?.cpuMs ?? 0;
    this.#stopwatch = new AwakeStopwatch();
    this.#timer ??= setInterval(this.#poll, POLL_MS).unref();
  }

  end(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  readonly #poll = (): void => {
    const limits = this.#limits;
    if (limits === undefined) return;
    const usage = readProcessUsage(this.#child.pid);
    const tookMs = this.#stopwatch.read();
    if (usage !== undefined && usage.rssBytes > limits.rssBytesMax)
      this.#exceed(`used more than ${Math.round(limits.rssBytesMax / 2 ** 20)} MiB of memory`);
    else if (usage !== undefined && usage.cpuMs - this.#cpuMsBefore > limits.cpuMsMax)
      this.#exceed(`used more than ${limits.cpuMsMax / 1000} s of CPU time`);
    else if (tookMs > limits.wallMsMax) this.#exceed(`took longer than ${limits.wallMsMax / 1000} s`);
  };

  #exceed(how: string): void {
    this.exceeded = how;
    this.end();
    this.#child.signal('SIGKILL');
  }
}
