/**
 * Decides when a recorder postpones writing the trace, so that it takes no CPU time from a busy cluster. The events
 * wait in the spools meanwhile.
 */
import type { Nanoseconds } from '../model/events.ts';
import { isCatchUpRequested, markBehind, markCaughtUp } from '../catch-up.ts';
import { measureSpoolBytes } from '../spool/reader.ts';

/** The largest backlog that is postponed. Beyond it, the recorder keeps pace with the cluster. */
export const BACKLOG_BYTES_MAX = 512 * 1024 * 1024;
/**
 * Spools that grow more slowly cost about 5% of a core to record. A test lowers the threshold, so that it needs no
 * minimum speed of the machine.
 */
const BUSY_BYTES_PER_SECOND = Number(process.env['QUORUM_LAB_BUSY_BYTES_PER_SECOND'] || 512 * 1024);
/** How long the cluster must be idle before the recorder resumes. Most elections are shorter. */
const IDLE_MS_MIN = 500;
const SAMPLE_MS = 100;
/** An upper bound for how much a trace and its write-ahead log grow per byte of the spools. */
const TRACE_BYTES_PER_SPOOL_BYTE = 8;

interface RecordingProgress {
  /** The size of the events that are not in the trace yet. */
  readonly backlogBytes: number;
  /** How far the trace lags behind the present. */
  readonly behindNs: Nanoseconds;
}

export class RecordingDeferral {
  readonly #traceFile: string;
  readonly #spoolFolder: string;
  #sampledMs = -Infinity;
  #spoolBytes = 0;
  #busyMs = -Infinity;
  #isMarked = false;
  /** When a reader's request to catch up was noticed. */
  #requestedMs: number | undefined;

  constructor(traceFile: string, spoolFolder: string) {
    this.#traceFile = traceFile;
    this.#spoolFolder = spoolFolder;
    // An earlier recorder of this run may have left its marker.
    markCaughtUp(traceFile);
  }

  /**
   * Returns true if the recorder should skip this poll.
   *
   * @param roomBytes How much the trace may grow before it reaches a limit.
   */
  shouldWait(recording: RecordingProgress, roomBytes: number, nowMs: number = performance.now()): boolean {
    this.#sample(nowMs);
    const hasRoom =
      recording.backlogBytes < Math.min(BACKLOG_BYTES_MAX, roomBytes / TRACE_BYTES_PER_SPOOL_BYTE);
    const waits = !this.#isRequested(recording, nowMs) && hasRoom && nowMs - this.#busyMs < IDLE_MS_MIN;
    if (waits && !this.#isMarked) markBehind(this.#traceFile);
    this.#isMarked ||= waits;
    return waits;
  }

  /** Ends the wait of any reader. Call it when the trace has all events. */
  end(): void {
    // If the marker is busy, the next poll tries again.
    if (!markCaughtUp(this.#traceFile)) return;
    this.#isMarked = false;
    this.#requestedMs = undefined;
  }

  #isRequested({ behindNs }: RecordingProgress, nowMs: number): boolean {
    if (!this.#isMarked) return false;
    if (this.#requestedMs === undefined && isCatchUpRequested(this.#traceFile)) this.#requestedMs = nowMs;
    if (this.#requestedMs !== undefined && nowMs - behindNs / 1e6 >= this.#requestedMs) this.end();
    return this.#requestedMs !== undefined;
  }

  #sample(nowMs: number): void {
    if (nowMs - this.#sampledMs < SAMPLE_MS) return;
    const bytes = measureSpoolBytes(this.#spoolFolder);
    const perSecond = ((bytes - this.#spoolBytes) * 1000) / (nowMs - this.#sampledMs);
    if (perSecond > BUSY_BYTES_PER_SECOND) this.#busyMs = nowMs;
    this.#spoolBytes = bytes;
    this.#sampledMs = nowMs;
  }
}
