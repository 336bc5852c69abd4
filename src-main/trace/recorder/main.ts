/**
 * The entry point of the recorder process, which tails a run's spools into its trace until the lab ends the
 * run. If the lab dies, the trace is left open, and a later recorder can resume it.
 */
import { setImmediate as breathe } from 'node:timers/promises';
import { forkedByLab } from '../../runtime/forked.ts';
import { reasonOf } from '../../runtime/reason.ts';
import type { Nanoseconds } from '../model/events.ts';
import type { RecordedSnapshot } from '../model/live-snapshot.ts';
import type { BookmarkChange, NewFinding } from '../model/rows.ts';
import type { FromRecorder, RecorderFold, RecorderStart, ToRecorder } from '../trace-messages.ts';
import { foldSpools } from '../repair.ts';
import { Limits, traceBytes } from './limits.ts';
import { LiveView } from './live-view.ts';
import { restMs, UNWATCHED, WATCHED } from './pace.ts';
import { TraceRecording } from './recording.ts';
import { Starvation } from './starvation.ts';

const ELECTIONS_MAX = 20;
/**
 * With a larger backlog, a low-priority recorder resigns instead of closing the trace, because a user is
 * waiting.
 */
const CLOSING_BACKLOG_BYTES_MAX = 4 * 1024 * 1024;
const CLOSING_TELL_MS = 1_000;

const { say, leave } = forkedByLab<FromRecorder>();
let recorder: Recorder | undefined;

async function fold({ traceFile, spoolFolder, reason }: RecorderFold): Promise<void> {
  const folded = await foldSpools(traceFile, spoolFolder, reason, (backlogBytes) =>
    say({ kind: 'closing', backlogBytes }),
  );
  leave({ kind: 'closed', ...folded });
}

/** Edits a bookmark. A failure is reported to the caller and does not stop the recorder. */
function bookmark({ id, change }: Extract<ToRecorder, { kind: 'bookmark' }>): FromRecorder {
  try {
    if (recorder === undefined) throw new Error('Recording has not started yet. Try again in a moment.');
    recorder.bookmark(change);
    return { kind: 'bookmarked', id };
  } catch (error) {
    return { kind: 'bookmarked', id, error: reasonOf(error) };
  }
}

function fail(error: unknown): void {
  leave({ kind: 'failed', error: reasonOf(error) }, 1);
}

class Recorder {
  readonly #recording: TraceRecording;
  readonly #runId: string;
  readonly #view: LiveView;
  /** Set only for a low-priority recorder. */
  readonly #starvation: Starvation | undefined;
  readonly #limits: Limits;
  #toldLimit = false;
  #timer: NodeJS.Timeout | undefined;
  #pace = UNWATCHED;
  #waitMs = UNWATCHED.busyMs;
  #closing = false;
  #hz = 0;
  #snapshotMs = 0;
  #snapshotOut = false;

  constructor({ traceFile, spoolFolder, header, givesWay = false, limits = {}, windows }: RecorderStart) {
    this.#runId = header.runId;
    this.#view = new LiveView(header.protocol);
    this.#starvation = givesWay ? new Starvation() : undefined;
    this.#limits = new Limits(traceFile, limits);
    this.#recording = TraceRecording.start(traceFile, spoolFolder, header, { windows });
    this.#recording.listener = this.#view;
    say({ kind: 'ready' });
    this.#round();
  }

  watch(hz: number): void {
    this.#hz = Math.min(30, Math.max(0, hz));
    this.#snapshotOut = false;
    this.#pace = this.#hz > 0 ? WATCHED : UNWATCHED;
    if (this.#pace === UNWATCHED || this.#closing) return;
    clearTimeout(this.#timer);
    this.#round();
  }

  snapshotTaken(): void {
    this.#snapshotOut = false;
  }

  bookmark(change: BookmarkChange): void {
    if (this.#closing) throw new Error('The trace is being closed. Try again when the run has ended.');
    this.#recording.bookmark(change);
  }

  note(findings: readonly NewFinding[]): void {
    if (!this.#recording.closed) this.#recording.note(findings);
  }

  checked(untilNs: Nanoseconds): void {
    this.#recording.checkedNs = untilNs;
  }

  async close(reason: string): Promise<void> {
    if (this.#closing) return;
    this.#closing = true;
    clearTimeout(this.#timer);
    if (this.#starvation !== undefined && this.#recording.backlogBytes > CLOSING_BACKLOG_BYTES_MAX) {
      this.#resign();
      return;
    }
    await this.#catchUp();
    const limit = this.#toldLimit ? this.#limits.reached() : undefined;
    await this.#recording.close(limit === undefined ? 'complete' : 'truncated', limit ?? reason);
    const { events, gaps } = this.#recording;
    leave({ kind: 'closed', events, gaps });
  }

  async #catchUp(): Promise<void> {
    let toldMs = performance.now();
    while (!this.#recording.closed && !this.#recording.round(true).caughtUp) {
      if (performance.now() - toldMs < CLOSING_TELL_MS) continue;
      toldMs = performance.now();
      say({ kind: 'closing', backlogBytes: this.#recording.backlogBytes });
      await breathe();
    }
  }

  #resign(): void {
    this.#closing = true;
    this.#recording.abandon();
    leave({ kind: 'resigned' });
  }

  readonly #round = (): void => {
    if (this.#closing || this.#recording.closed) return;
    try {
      if (this.#starvation?.work() === true) {
        this.#resign();
        return;
      }
      const round = this.#recording.round();
      this.#tellSnapshot();
      this.#tellLimit();
      // A low-priority recorder leaves its backlog in the spools.
      const backlogBytes = this.#starvation === undefined ? this.#recording.backlogBytes : 0;
      this.#waitMs = restMs(this.#pace, { ...round, backlogBytes }, this.#waitMs);
      this.#starvation?.rest(this.#waitMs);
      this.#timer = setTimeout(this.#round, this.#waitMs);
    } catch (error) {
      this.#closing = true;
      fail(error);
    }
  };

  #tellLimit(): void {
    const reason = this.#limits.reached();
    if (reason === undefined || this.#toldLimit) return;
    this.#toldLimit = true;
    say({ kind: 'limit', reason });
  }

  #tellSnapshot(): void {
    const nowMs = performance.now();
    if (this.#hz === 0 || this.#snapshotOut || nowMs - this.#snapshotMs < 1000 / this.#hz) return;
    this.#snapshotMs = nowMs;
    this.#snapshotOut = true;
    say({ kind: 'snapshot', snapshot: this.#snapshot() });
  }

  #snapshot(): RecordedSnapshot {
    const recording = this.#recording;
    return {
      runId: this.#runId,
      atNs: recording.newestNs,
      state: recording.keyframes.state,
      ...this.#view.snapshot(recording.newestNs, recording.reachedNs),
      elections: recording.elections.rows().slice(-ELECTIONS_MAX),
      leaderless: recording.elections.leaderless().slice(-ELECTIONS_MAX),
      events: recording.events,
      messages: recording.messages,
      reachedNs: recording.reachedNs,
      backlogBytes: recording.backlogBytes,
      fileBytes: traceBytes(recording.file),
      findings: recording.findings,
    };
  }
}

process.on('message', (message: ToRecorder) => {
  try {
    if (message.kind === 'start') recorder = new Recorder(message);
    else if (message.kind === 'fold') fold(message).catch(fail);
    else if (message.kind === 'watch') recorder?.watch(message.hz);
    else if (message.kind === 'snapshotTaken') recorder?.snapshotTaken();
    else if (message.kind === 'bookmark') say(bookmark(message));
    else if (message.kind === 'findings') recorder?.note(message.findings);
    else if (message.kind === 'checked') recorder?.checked(message.untilNs);
    else recorder?.close(message.reason).catch(fail);
  } catch (error) {
    fail(error);
  }
});
