/**
 * The entry point of the recorder process, which copies events from a run's spools (per-process event files)
 * into its trace until the run ends. If the supervisor dies, the trace is left open, and a later recorder can
 * resume it.
 */
import { connectToSupervisor } from '../../runtime/forked.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { Nanoseconds } from '../model/events.ts';
import type { RecorderStatusSnapshot } from '../model/state/live-snapshot.ts';
import type { BookmarkChange, NewFinding } from '../model/queries/rows.ts';
import type {
  MessageFromRecorder,
  RecorderRecoverMessage,
  RecorderStartMessage,
  MessageToRecorder,
} from '../trace-messages.ts';
import { recoverFromSpools } from '../repair.ts';
import { RecordingDeferral } from './deferral.ts';
import { TraceLimitChecker, getTraceSizeBytes } from './limits.ts';
import { LiveActivityTracker } from './live-view.ts';
import { getNextPollDelayMs, BACKGROUND_POLLING_POLICY, LIVE_VIEW_POLLING_POLICY } from './polling.ts';
import { TraceRecording } from './recording.ts';

const ELECTIONS_MAX = 20;

const { say, leave } = connectToSupervisor<MessageFromRecorder>();
let recorder: Recorder | undefined;

async function recover({ traceFile, spoolFolder, reason }: RecorderRecoverMessage): Promise<void> {
  const folded = await recoverFromSpools(traceFile, spoolFolder, reason, (backlogBytes) =>
    say({ kind: 'closing', backlogBytes }),
  );
  leave({ kind: 'closed', ...folded });
}

/** Edits a bookmark. A failure is reported to the caller and does not stop the recorder. */
function bookmark({ id, change }: Extract<MessageToRecorder, { kind: 'bookmark' }>): MessageFromRecorder {
  try {
    if (recorder === undefined) throw new Error('Recording has not started yet. Try again in a moment.');
    recorder.bookmark(change);
    return { kind: 'bookmarked', id };
  } catch (error) {
    return { kind: 'bookmarked', id, error: getErrorMessage(error) };
  }
}

function fail(error: unknown): void {
  leave({ kind: 'failed', error: getErrorMessage(error) }, 1);
}

class Recorder {
  readonly #recording: TraceRecording;
  readonly #runId: string;
  readonly #view: LiveActivityTracker;
  readonly #deferral: RecordingDeferral | undefined;
  readonly #limits: TraceLimitChecker;
  #hasReportedLimit = false;
  #timer: NodeJS.Timeout | undefined;
  #pace = BACKGROUND_POLLING_POLICY;
  #waitMs = BACKGROUND_POLLING_POLICY.busyMs;
  #closing = false;
  #draining: Promise<void> | undefined;
  #hz = 0;
  #snapshotMs = 0;
  #snapshotOut = false;

  constructor({
    traceFile,
    spoolFolder,
    header,
    defers = false,
    limits = {},
    windows,
  }: RecorderStartMessage) {
    this.#runId = header.runId;
    this.#view = new LiveActivityTracker(header.protocol);
    this.#limits = new TraceLimitChecker(traceFile, limits);
    this.#recording = TraceRecording.start(traceFile, spoolFolder, header, { windows });
    this.#recording.listener = this.#view;
    this.#deferral = defers ? new RecordingDeferral(traceFile, spoolFolder) : undefined;
    say({ kind: 'ready' });
    this.#round();
  }

  watch(hz: number): void {
    this.#hz = Math.min(30, Math.max(0, hz));
    this.#snapshotOut = false;
    // Background polls are enough for rare snapshots. On a busy machine they take longer, which spares the UI too.
    const isOften = this.#hz > 1000 / BACKGROUND_POLLING_POLICY.busyMs;
    this.#pace = isOften ? LIVE_VIEW_POLLING_POLICY : BACKGROUND_POLLING_POLICY;
    if (this.#hz === 0 || this.#closing) return;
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

  /** Records the whole backlog. The nodes and clients must have exited. */
  drain(): Promise<void> {
    clearTimeout(this.#timer);
    return (this.#draining ??= this.#catchUp());
  }

  async close(reason: string): Promise<void> {
    if (this.#closing) return;
    this.#closing = true;
    await this.drain();
    const limit = this.#hasReportedLimit ? this.#limits.reached() : undefined;
    await this.#recording.close(limit === undefined ? 'complete' : 'truncated', limit ?? reason, () =>
      say({ kind: 'written' }),
    );
    const { events, gaps } = this.#recording;
    leave({ kind: 'closed', events, gaps });
  }

  async #catchUp(): Promise<void> {
    // No more snapshots are sent.
    this.#recording.listener = undefined;
    await this.#recording.drain((backlogBytes) => say({ kind: 'closing', backlogBytes }));
    this.#deferral?.end();
  }

  readonly #round = (): void => {
    if (this.#closing || this.#draining !== undefined || this.#recording.closed) return;
    try {
      const recording = this.#recording;
      // A window needs the rows at once, so it leaves no room for a backlog.
      const roomBytes = this.#hz > 0 ? 0 : this.#limits.roomBytes;
      if (this.#deferral?.shouldWait(recording, roomBytes) === true) this.#waitMs = this.#pace.busyMs;
      else {
        const round = { ...recording.round(), backlogBytes: recording.backlogBytes };
        this.#sendSnapshot();
        this.#waitMs = getNextPollDelayMs(this.#pace, round, this.#waitMs);
      }
      this.#reportLimit();
      this.#timer = setTimeout(this.#round, this.#waitMs);
    } catch (error) {
      this.#closing = true;
      fail(error);
    }
  };

  #reportLimit(): void {
    const reason = this.#limits.reached();
    if (reason === undefined || this.#hasReportedLimit) return;
    this.#hasReportedLimit = true;
    say({ kind: 'limit', reason });
  }

  #sendSnapshot(): void {
    const nowMs = performance.now();
    if (this.#hz === 0 || this.#snapshotOut || nowMs - this.#snapshotMs < 1000 / this.#hz) return;
    this.#snapshotMs = nowMs;
    this.#snapshotOut = true;
    say({ kind: 'snapshot', snapshot: this.#snapshot() });
  }

  #snapshot(): RecorderStatusSnapshot {
    const recording = this.#recording;
    return {
      runId: this.#runId,
      atNs: recording.newestNs,
      state: recording.keyframes.state,
      ...this.#view.snapshot(recording.newestNs, recording.reachedNs),
      elections: recording.elections.rows().slice(-ELECTIONS_MAX),
      leaderless: recording.elections.leaderless().slice(-ELECTIONS_MAX),
      outage: recording.elections.outages().at(-1),
      events: recording.events,
      messages: recording.messages,
      reachedNs: recording.reachedNs,
      backlogBytes: recording.backlogBytes,
      fileBytes: getTraceSizeBytes(recording.file),
      findings: recording.findings,
    };
  }
}

process.on('message', (message: MessageToRecorder) => {
  try {
    if (message.kind === 'start') recorder = new Recorder(message);
    else if (message.kind === 'fold') recover(message).catch(fail);
    else if (message.kind === 'watch') recorder?.watch(message.hz);
    else if (message.kind === 'snapshotTaken') recorder?.snapshotTaken();
    else if (message.kind === 'bookmark') say(bookmark(message));
    else if (message.kind === 'findings') recorder?.note(message.findings);
    else if (message.kind === 'checked') recorder?.checked(message.untilNs);
    else if (message.kind === 'drain') recorder?.drain().catch(fail);
    else recorder?.close(message.reason).catch(fail);
  } catch (error) {
    fail(error);
  }
});
