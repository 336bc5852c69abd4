/**
 * Supervises the recorder, the process that merges the nodes' event files (spools) into the trace. If it
 * dies, it is restarted and resumes at the end of the trace.
 */
import type {
  MessageFromRecorder,
  RunHeader,
  MessageToRecorder,
  TraceLimits,
  RetentionPolicy,
} from '../trace/trace-messages.ts';
import type { EventPayload, Nanoseconds } from '../trace/model/events.ts';
import type { RecorderStatusSnapshot } from '../trace/model/state/live-snapshot.ts';
import type { BookmarkChange, NewFinding } from '../trace/model/queries/rows.ts';
import { SupervisedChildProcess, wasKilled, type ChildExit } from '../processes/child.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

interface RecordingConfig {
  traceFile: string;
  spoolFolder: string;
  header: RunHeader;
  /** If true, the trace may fall behind while the cluster is busy. */
  defers: boolean;
  limits?: TraceLimits;
  /** If set, only the events shortly before and after each rule violation are kept. */
  windows?: RetentionPolicy;
}

interface RecordingEvents {
  /** Records the lifecycle events of recorder processes. */
  record(payload: EventPayload): void;
  snapshot(snapshot: RecorderStatusSnapshot): void;
  /** Called repeatedly after the run, with the size of the events that are not in the trace yet. */
  closing(backlogBytes: number): void;
  /** Called when the final trace can be read, before it is synced to disk. */
  written(): void;
  /** Called when the trace reaches its size limit and the run must end. It may be called more than once. */
  limitReached(reason: string): void;
  /**
   * Called with a user-facing message if recording cannot continue, for example because the disk is full or
   * the file is damaged.
   */
  failed(error: string): void;
}

const RESTART_MS = 100;
const FAILURES_MAX = 5;
/**
 * If a recorder exits after running for at least this long, or is killed by another program, the exit does
 * not count towards the restart limit.
 */
const STEADY_MS = 10_000;
const CLOSING_SILENCE_MS_MAX = 120_000;

const killSignals: ReadonlySet<string> = new Set(['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP']);

export class RecorderSupervisor {
  readonly #config: RecordingConfig;
  readonly #reaper: ChildProcessReaper;
  readonly #events: RecordingEvents;
  #child: SupervisedChildProcess<MessageFromRecorder, MessageToRecorder> | undefined;
  #incarnation = 0;
  #failures = 0;
  #hz = 0;
  #closing = false;
  #stillClosing = (): void => undefined;
  #closed: ((answer: { events: number; gaps: number }) => void) | undefined;
  #lastError: string | undefined;
  #bookmarks = 0;
  /**
   * All rule violations found so far. They are resent to each new recorder process, because the previous one
   * may have died before writing them.
   */
  readonly #findings: NewFinding[] = [];
  #checkedNs: Nanoseconds | undefined;
  /** The bookmark changes that the recorder has not acknowledged yet. */
  readonly #marking = new Map<number, { resolve(): void; reject(error: Error): void }>();

  constructor(config: RecordingConfig, reaper: ChildProcessReaper, events: RecordingEvents) {
    this.#config = config;
    this.#reaper = reaper;
    this.#events = events;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Starts a recorder. Resolves when the trace file exists and events are being recorded. */
  async start(): Promise<void> {
    this.#lastError = undefined;
    const incarnation = ++this.#incarnation;
    let readyMs = Infinity;
    const child = new SupervisedChildProcess<MessageFromRecorder, MessageToRecorder>(
      'recorder',
      this.#reaper,
      (message) => {
        if (message.kind === 'ready') {
          readyMs = performance.now();
          child.ready();
        } else if (message.kind === 'snapshot') {
          this.#events.snapshot(message.snapshot);
          child.send({ kind: 'snapshotTaken' });
        } else if (message.kind === 'limit') {
          this.#events.limitReached(message.reason);
        } else if (message.kind === 'closing') {
          this.#stillClosing();
          this.#events.closing(message.backlogBytes);
        } else if (message.kind === 'written') {
          this.#events.written();
        } else if (message.kind === 'closed') {
          this.#closed?.({ events: message.events, gaps: message.gaps });
        } else if (message.kind === 'bookmarked') {
          const waiting = this.#marking.get(message.id);
          this.#marking.delete(message.id);
          if (message.error === undefined) waiting?.resolve();
          else waiting?.reject(new Error(message.error));
        } else {
          this.#lastError = message.error;
          child.refuse(new Error(message.error));
        }
      },
    );
    this.#child = child;
    this.#events.record({ kind: 'process-spawned', node: 'recorder', pid: child.pid, of: incarnation });
    void child.exited.then((exit) => {
      for (const { reject } of this.#marking.values())
        reject(new Error('The recorder exited before it saved the note. Try again.'));
      this.#marking.clear();
      const error = this.#lastError ?? exit.lastWords;
      this.#events.record({
        kind: 'process-exited',
        node: 'recorder',
        of: incarnation,
        reason:
          exit.signal || (error === undefined && wasKilled(exit))
            ? 'killed'
            : exit.code === 0
              ? 'stopped'
              : 'failed',
        code: exit.code,
        signal: exit.signal,
        ...(error === undefined ? {} : { error }),
      });
      const lasted = performance.now() - readyMs;
      if (lasted > STEADY_MS || (lasted >= 0 && exit.signal !== null && killSignals.has(exit.signal)))
        this.#failures = 0;
      if (!this.#closing && child === this.#child) this.#restart();
    });
    child.send({ kind: 'start', ...this.#config });
    if (this.#findings.length > 0) child.send({ kind: 'findings', findings: this.#findings });
    if (this.#checkedNs !== undefined) child.send({ kind: 'checked', untilNs: this.#checkedNs });
    if (this.#hz > 0) child.send({ kind: 'watch', hz: this.#hz });
    await child.started();
  }

  #restart(): void {
    if (++this.#failures > FAILURES_MAX) {
      this.#events.failed(
        `The recorder of ${this.#config.traceFile} exited ${this.#failures} times in a row${this.#lastError ? `: ${this.#lastError.replace(/\.$/, '')}` : ''}. The remaining events are in ${this.#config.spoolFolder}.`,
      );
      return;
    }
    setTimeout(() => {
      if (this.#closing) return;
      this.start().catch(() => undefined); // Ignore the error: if this start fails, the process's exit handler schedules another attempt.
    }, RESTART_MS * this.#failures);
  }

  /** Requests live snapshots at most `hz` times per second. 0 stops them. */
  watch(hz: number): void {
    this.#hz = hz;
    this.#child?.send({ kind: 'watch', hz });
  }

  /** Asks the recorder to change the trace's bookmarks. Rejects with a user-facing message if that fails. */
  bookmark(change: BookmarkChange): Promise<void> {
    const child = this.#child;
    if (!child?.running || this.#closing)
      return Promise.reject(new Error('The trace is being closed. Try again when the run has ended.'));
    const id = ++this.#bookmarks;
    return new Promise((resolve, reject) => {
      this.#marking.set(id, { resolve, reject });
      child.send({ kind: 'bookmark', id, change });
    });
  }

  /** Adds findings to the trace. */
  note(findings: readonly NewFinding[]): void {
    this.#findings.push(...findings);
    this.#child?.send({ kind: 'findings', findings });
  }

  /**
   * Tells the recorder the time up to which events have been checked. Under a retention policy, it keeps all
   * later events, because a violation may still be found in them.
   */
  checked(untilNs: Nanoseconds): void {
    if (this.#config.windows === undefined) return;
    this.#checkedNs = untilNs;
    this.#child?.send({ kind: 'checked', untilNs });
  }

  /** Asks the recorder to record its backlog now. The nodes and clients must have exited. */
  drain(): void {
    this.#child?.send({ kind: 'drain' });
  }

  /**
   * Marks the trace as complete and closes it. All other processes must have stopped recording. Rejects if
   * the recorder fails to close it.
   */
  async close(reason: string): Promise<{ events: number; gaps: number }> {
    this.#closing = true;
    for (let attempt = 1; ; attempt++) {
      const answer = new Promise<{ events: number; gaps: number }>((resolve) => (this.#closed = resolve));
      if (!this.#child?.running) await this.start();
      const child = this.#child;
      if (!child) throw new Error('The recorder could not be started to close the trace.');
      child.send({ kind: 'close', reason });
      const outcome = await this.#awaitClose(child, answer);
      if ('events' in outcome) {
        await child.waitForExit(5_000);
        return outcome;
      }
      if (attempt === 3) {
        throw new Error(
          `The trace ${this.#config.traceFile} could not be closed: ${this.#lastError ?? outcome.lastWords ?? 'the recorder exited'}. It can still be opened as an incomplete trace.`,
        );
      }
    }
  }

  /** Waits for the recorder to reply or exit, and kills it if it is silent for too long. */
  async #awaitClose<T>(
    child: SupervisedChildProcess<MessageFromRecorder, MessageToRecorder>,
    answer: Promise<T>,
  ): Promise<T | ChildExit> {
    let timer: AwakeTimer | undefined;
    this.#stillClosing = () => {
      timer?.cancel();
      timer = new AwakeTimer(() => child.signal('SIGKILL'), CLOSING_SILENCE_MS_MAX);
    };
    this.#stillClosing();
    try {
      return await Promise.race([answer, child.exited]);
    } finally {
      timer?.cancel();
    }
  }

  /** Kills the recorder without closing the trace. */
  async abandon(): Promise<void> {
    this.#closing = true;
    this.#child?.signal('SIGKILL');
    await this.#child?.exited;
  }
}
