/** Tracks the memory use of each process of a run. */
import { readProcessUsage } from '../processes/process-usage.ts';

/**
 * The name and pid of each running process. Node processes are named by their node id, and the others are
 * `load`, `recorder`, `checker`, `audit` and `lab`.
 */
export type ProcessNamesAndPids = Iterable<readonly [name: string, pid: number | undefined]>;

export interface ProcessMemory {
  /** The process name. A node keeps the same name, and the same statistics, when it restarts. */
  process: string;
  /** The resident memory in the first sample. `maxBytes` is the peak, and `lastBytes` is the last sample. */
  firstBytes: number;
  maxBytes: number;
  lastBytes: number;
}

const SAMPLE_INTERVAL_MS = 1_000;

export class MemoryUsageTracker {
  readonly #processes: () => ProcessNamesAndPids;
  readonly #seen = new Map<string, ProcessMemory>();
  readonly #timer = setInterval(() => this.#sample(), SAMPLE_INTERVAL_MS).unref();

  constructor(processes: () => ProcessNamesAndPids) {
    this.#processes = processes;
  }

  /**
   * Takes a final sample and returns the results. They are empty if the system does not report memory use
   * (see `readProcessUsage`).
   */
  end(): ProcessMemory[] {
    clearInterval(this.#timer);
    this.#sample();
    return [...this.#seen.values()];
  }

  #sample(): void {
    for (const [name, pid] of this.#processes()) {
      const bytes = pid === undefined ? 0 : (readProcessUsage(pid)?.rssBytes ?? 0);
      // An exiting process reports zero, which must not replace its last real sample.
      if (bytes === 0) continue;
      const seen = this.#seen.get(name);
      if (seen === undefined)
        this.#seen.set(name, { process: name, firstBytes: bytes, maxBytes: bytes, lastBytes: bytes });
      else {
        seen.maxBytes = Math.max(seen.maxBytes, bytes);
        seen.lastBytes = bytes;
      }
    }
  }
}
