/** Manages the traces on disk, both those in the data folder and external ones. */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import type {
  NoteMerge,
  TraceCopyInProgress,
  RunId,
  RunSummary,
  TraceVerificationStatus,
} from '../../api/contract.ts';
import { unpackTraceFile } from '../../trace-tasks/exchange-process.ts';
import { migrateTrace } from '../../trace-tasks/migration.ts';
import { writeBookmark } from '../../trace-tasks/trace-writer.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { recoverInterruptedTrace } from '../../trace-tasks/recover-trace.ts';
import type { QueryResult, QueryName, QueryParams, TraceInfo } from '../../trace/model/queries/queries.ts';
import type { BookmarkChange, NoteHistory } from '../../trace/model/queries/rows.ts';
import { fileNeedsMigration } from '../../trace/reader/check-trace-file.ts';
import { isCompressedTrace } from '../../trace/reader/compressed-header.ts';
import { RunCatalogue, readFileSizeAndMtime, type RunNotes } from '../content/catalogue.ts';
import { TraceCopyProgressTracker, withCopyProgress } from '../traces/copy-tracker.ts';
import type { DataRoot } from '../files/data-root.ts';
import { ExternalTraceStore, type StagedTrace } from '../traces/external-traces.ts';
import { addsEvents, checkNotes, countMergedNotes, createMergeChange } from '../traces/merge-copies.ts';
import { RecordingRegistry } from './recording-registry.ts';
import { createUnreadableRunSummary, summarizeRun } from '../../api/run-summary.ts';
import type { CheckableTrace } from '../traces/trace-checks.ts';
import { TraceReaderPool, type TraceOpenMode } from '../traces/trace-readers.ts';
import { readScenarioVerdict } from './scenario-verdict.ts';
import { VerificationQueue } from '../traces/verifications.ts';
import { getTitleFilePath, getTraceFilePath, hasSpools } from './run-folder.ts';
import { waitForCatchUp } from '../../trace/catch-up.ts';
import { describeTaskError, ignoreFullDisk } from '../../runtime/full-disk.ts';
import { moveRunToTrash } from '../files/trash.ts';
import { RUN_FOLDERS } from '../../trace/run-files.ts';

const EXCESSES_MAX = 2;
const STILL_RECORDED =
  'another Quorum Lab process is still recording this run, and this is its state when you opened it. Open the file again to see newer events.';

/** Edits the bookmarks of a live run through its recorder. Returns undefined for any other run. */
type LiveBookmarkWriter = (runId: RunId, change: BookmarkChange) => Promise<void> | undefined;

/** The file from which a trace was copied. An upload has none. */
interface TraceOrigin {
  readonly file: string;
  readonly fingerprint: ReturnType<typeof readFileSizeAndMtime>;
}

export class SavedRuns {
  readonly #root: DataRoot;
  readonly #reaper: ChildProcessReaper;
  readonly #readers: TraceReaderPool;
  readonly #catalogue: RunCatalogue;
  readonly #foreign: ExternalTraceStore;
  readonly #verifications: VerificationQueue;
  readonly #changed: () => void;
  readonly #copies: TraceCopyProgressTracker;
  /** The runs whose recovery failed when their readers were opened, for example on a full disk. */
  readonly #unrecovered = new Set<RunId>();
  readonly #bookmarkLive: LiveBookmarkWriter;
  readonly #merges = new Map<RunId, NoteMerge>();
  /** Settles after the last change of any notes. A note that was written while its trace is replaced would be lost. */
  #lastChange: Promise<unknown> = Promise.resolve();
  #hiddenCopies: Promise<void> | undefined;
  readonly recordings: RecordingRegistry;

  /** @param changed Called when the list of runs changes, or a copy or verification advances. */
  constructor(
    root: DataRoot,
    reaper: ChildProcessReaper,
    changed: () => void = () => undefined,
    bookmarkLive: LiveBookmarkWriter = () => undefined,
  ) {
    this.#bookmarkLive = bookmarkLive;
    this.#root = root;
    this.#reaper = reaper;
    this.#changed = changed;
    this.#copies = new TraceCopyProgressTracker(changed);
    this.#readers = new TraceReaderPool((runId, file, how) => this.#openReader(runId, file, how));
    this.#catalogue = new RunCatalogue(root.catalogueFile);
    this.#foreign = new ExternalTraceStore(root.foreign);
    this.recordings = new RecordingRegistry(root.recordings);
    this.#verifications = new VerificationQueue(
      reaper,
      (runId, problems) => {
        if (this.#foreign.has(runId)) this.#catalogue.setVerified(runId, problems);
      },
      changed,
    );
  }

  /** The traces that are being copied into the data folder. */
  get incoming(): TraceCopyInProgress[] {
    return this.#copies.list;
  }

  /** Returns what changed when the user last opened another copy of the run. */
  lastMerge(runId: RunId): NoteMerge | undefined {
    return this.#merges.get(runId);
  }

  folderOf(runId: RunId): string {
    return path.join(this.#root.runs, runId);
  }

  has(runId: RunId): boolean {
    return existsSync(getTraceFilePath(this.folderOf(runId))) || this.#foreign.has(runId);
  }

  fileOf(runId: RunId): string {
    const own = getTraceFilePath(this.folderOf(runId));
    if (existsSync(own)) return own;
    if (this.#foreign.has(runId)) return this.#foreign.fileOf(runId);
    throw new Error(`The run ${runId} was not found. It may have been deleted; open its trace file again.`);
  }

  /**
   * Returns a run's trace file for writing, and closes the process that is reading it. If the file is a hard
   * link to an external trace, it is first replaced by a copy. Rejects if the run does not exist or cannot be
   * written.
   */
  async writableTrace(runId: RunId): Promise<string> {
    const file = this.fileOf(runId);
    this.#readers.forget(runId);
    if (!this.#isForeign(runId)) return file;
    const writable = (): Promise<string> => this.#foreign.writable(runId);
    // A hard link to the original is replaced by a copy.
    return this.#foreign.isLinked(runId) ? this.#whileClosed(runId, writable) : writable();
  }

  /**
   * Returns a run's trace file for a process that reads all of it. Rejects if the run does not exist or
   * cannot be opened.
   */
  async checkable(runId: RunId): Promise<CheckableTrace> {
    await waitForCatchUp(this.fileOf(runId));
    // Run a query first, because that recovers the trace if its recording was interrupted.
    await this.query(runId, 'info', {});
    return { file: this.fileOf(runId), name: this.#nameOf(runId), foreign: this.#isForeign(runId) };
  }

  /**
   * Returns the summaries of all runs except those in `except`, newest first. A trace that cannot be opened
   * is listed with its error.
   */
  async list(
    except: ReadonlySet<RunId>,
    progress?: (done: number, total: number) => void,
  ): Promise<RunSummary[]> {
    await (this.#hiddenCopies ??= this.#mergeHiddenCopies());
    const own = readdirSync(this.#root.runs).filter((runId) =>
      existsSync(getTraceFilePath(this.folderOf(runId))),
    );
    const runs = [...new Set([...own, ...this.#foreign.runs()])].filter((runId) => !except.has(runId));
    const summaries: RunSummary[] = [];
    // Load them one at a time, because each uncached summary needs a reader process.
    for (const runId of runs) {
      progress?.(summaries.length, runs.length);
      // A run may have been deleted in the meantime.
      if (!this.has(runId)) continue;
      const summary = await this.summary(runId);
      // Under its trace's id, a renamed or copied folder would stand for another folder, or for none.
      const error = `This folder holds the run ${summary.runId}. Give the folder that name, or move it out of the data folder.`;
      summaries.push(summary.runId === runId ? summary : createUnreadableRunSummary(runId, error));
    }
    return summaries.sort((a, b) => b.startedAt.localeCompare(a.startedAt));
  }

  async summary(runId: RunId): Promise<RunSummary> {
    const file = this.fileOf(runId);
    const known = this.#catalogue.summary(runId, file);
    if (known) return this.#withStatus(known);
    try {
      const summary = summarizeRun(await this.query(runId, 'info', {}));
      if (summary.status !== 'recording') this.#catalogue.remember(summary, file);
      return this.#withStatus(this.#catalogue.annotate(summary));
    } catch (error) {
      return this.#catalogue.annotate(createUnreadableRunSummary(runId, describeTaskError(error)));
    }
  }

  rename(runId: RunId, title: string): void {
    this.#catalogue.rename(runId, title);
  }

  note(runId: RunId, notes: RunNotes): void {
    this.#catalogue.note(runId, notes);
  }

  title(runId: RunId): string | undefined {
    return this.#catalogue.title(runId);
  }

  async query<Q extends QueryName>(runId: RunId, query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> {
    return this.#readers.ask(runId, this.fileOf(runId), 'fold', (reader) => reader.query(query, params));
  }

  /**
   * Runs a query and returns the result as JSON text.
   *
   * @param liveFile The path of the trace if it is still being recorded.
   */
  async queryText<Q extends QueryName>(
    runId: RunId,
    liveFile: string | undefined,
    query: Q,
    params: QueryParams<Q>,
  ): Promise<string> {
    const [file, how] =
      liveFile === undefined ? ([this.fileOf(runId), 'fold'] as const) : ([liveFile, 'as it is'] as const);
    return this.#readers.ask(runId, file, how, (reader) => reader.queryText(query, params));
  }

  /** Queries a live trace, given its path. */
  async queryFile<Q extends QueryName>(
    runId: RunId,
    file: string,
    query: Q,
    params: QueryParams<Q>,
  ): Promise<QueryResult<Q>> {
    return this.#readers.ask(runId, file, 'as it is', (reader) => reader.query(query, params));
  }

  /**
   * Opens any local trace file. An external one is first copied into the data folder, or merged with the copy
   * that is there. Rejects with a user-facing message if it cannot be opened.
   */
  async openFile(file: string): Promise<RunSummary> {
    const absolute = path.resolve(file);
    await waitForCatchUp(absolute);
    if (this.#isOurs(absolute)) return this.summary(path.basename(path.dirname(absolute)));
    await this.recordings.finish(absolute, this.#reaper);
    const known = this.#catalogue.runFrom(absolute);
    if (known !== undefined) this.#readers.resetLimitViolations(known);
    if (known !== undefined && this.#isForeign(known)) {
      this.#merges.set(known, { id: randomUUID(), added: 0, changed: 0, removed: 0 });
      return this.summary(known);
    }
    const fingerprint = readFileSizeAndMtime(absolute);
    const incoming = await this.#copies.show(path.basename(absolute), (progress) =>
      this.#foreign.take(absolute, progress),
    );
    return this.#settle(incoming, absolute, { file: absolute, fingerprint });
  }

  /**
   * Edits the bookmarks of a trace. For an external trace, only the private copy changes. Rejects with a
   * user-facing message on failure.
   */
  bookmark(runId: RunId, change: BookmarkChange): Promise<void> {
    return this.#inTurn(() => this.#bookmark(runId, change));
  }

  /** Receives an uploaded trace. `ofBytes` is the expected size, or 0 if unknown. */
  async receive(
    name: string,
    chunks: AsyncIterable<Uint8Array>,
    bytesMax: number,
    ofBytes = 0,
  ): Promise<RunSummary> {
    const incoming = await this.#copies.show(name, (progress) =>
      this.#foreign.receive(withCopyProgress(chunks, ofBytes, progress), bytesMax).catch((error: Error) => {
        // Show the user's own file name instead of the temporary path.
        error.message = error.message.replaceAll(
          new RegExp(`${escaped(this.#root.foreign)}\\S*run\\.qlab`, 'g'),
          name,
        );
        throw error;
      }),
    );
    return this.#settle(incoming, name);
  }

  /** Returns the folders in the data folder that hold a run's files. */
  listFolders(runId: RunId): string[] {
    return [this.folderOf(runId), path.dirname(this.#foreign.fileOf(runId))].filter((folder) =>
      existsSync(folder),
    );
  }

  /**
   * Deletes a run. The original of an external trace is not touched.
   *
   * @param discard Removes the run's folders once its trace is closed. By default, they are moved to the trash.
   */
  remove(runId: RunId, discard = (): void | Promise<void> => this.#moveToTrash(runId)): Promise<void> {
    return this.#whileClosed(runId, async () => {
      await discard();
      this.#catalogue.drop(runId);
      this.#merges.delete(runId);
    });
  }

  #moveToTrash(runId: RunId): void {
    for (const folder of this.listFolders(runId)) {
      const trashed = moveRunToTrash(folder, this.#root.trash);
      const title = this.#catalogue.summary(runId, getTraceFilePath(trashed))?.title;
      if (title !== undefined) ignoreFullDisk(() => writeFileSync(getTitleFilePath(trashed), title));
    }
  }

  /**
   * Closes the run's reader process once its pending queries finish. Call this when the trace file has
   * changed or is no longer needed.
   */
  forget(runId: RunId): void {
    this.#readers.forget(runId);
  }

  /** Makes the next query of a run repeat its recovery, if that has failed. */
  retryRecovery(runId: RunId): void {
    if (this.#unrecovered.delete(runId)) this.forget(runId);
  }

  async close(): Promise<void> {
    await Promise.all([this.#verifications.close(), this.#readers.close()]);
  }

  /**
   * Calls `work` after the processes that read and verify the run's trace have exited. Windows cannot move or
   * replace a file that a process has open.
   */
  #whileClosed<T>(runId: RunId, work: () => T | Promise<T>): Promise<T> {
    return this.#readers.whileClosed(runId, async () => {
      await this.#verifications.drop(runId);
      return work();
    });
  }

  /**
   * Opens a reader. An interrupted local trace is recovered first, and an external one is verified in the
   * background.
   */
  async #openReader(runId: RunId, file: string, how: TraceOpenMode): Promise<TraceReaderProcess> {
    if (file === this.#foreign.fileOf(runId)) return this.#openForeign(runId, file);
    const spoolFolder = path.join(this.folderOf(runId), RUN_FOLDERS.spool);
    // Do not recover a trace that a running instance of the app is recording, because that instance restarts
    // its own recorder.
    if (how === 'fold' && existsSync(spoolFolder) && !this.recordings.isRecorded(runId)) {
      await this.recordings.finish(file, this.#reaper);
      // A run folder that was moved or copied has its spools, but is not in the registry.
      await recoverInterruptedTrace(file, spoolFolder, this.#reaper);
      await waitForCatchUp(file);
      if (existsSync(spoolFolder)) this.#unrecovered.add(runId);
      else this.#changed();
    }
    return TraceReaderProcess.open(file, this.#reaper);
  }

  async #openForeign(runId: RunId, file: string): Promise<TraceReaderProcess> {
    const name = this.#nameOf(runId);
    if (this.#readers.limitViolations(runId) >= EXCESSES_MAX)
      throw new Error(
        `${name} is damaged or malicious: reading it exceeded the time or memory limit ${EXCESSES_MAX} times. Open it again to retry.`,
      );
    if (this.#foreign.isLinked(runId) && !this.#catalogue.isUnchanged(runId, file))
      throw new Error(`${name} has changed since you opened it. Open it again.`);
    await this.#migrateIfNeeded(file, name);
    const reader = await TraceReaderProcess.open(file, this.#reaper, { foreign: true, name });
    if (this.#catalogue.verified(runId) === undefined) this.#verifications.enqueue(runId, file);
    return reader;
  }

  /** Replaces the private copy of a compressed trace with an ordinary trace. */
  async #unpackIfNeeded(file: string, name: string): Promise<void> {
    if (!isCompressedTrace(file)) return;
    await this.#copies.show(path.basename(name), (progress) =>
      unpackTraceFile({ file, name, out: file }, this.#reaper, ({ phase, done, total }) => {
        if (phase === 'extracting') progress(done, total);
      }),
    );
  }

  /**
   * Migrates the private copy of an external trace to the current format. If the copy is a hard link, it is
   * first replaced by a real copy, so that the original does not change.
   */
  async #migrateIfNeeded(file: string, name: string): Promise<void> {
    if (fileNeedsMigration(file)) await migrateTrace(await this.#foreign.unshared(file), name, this.#reaper);
  }

  /** Adds a trace in the staging folder to the saved runs, or merges it with the copy that they have. */
  async #settle(incoming: StagedTrace, name: string, origin?: TraceOrigin): Promise<RunSummary> {
    const ask = async <Q extends 'info' | 'noteHistory'>(query: Q): Promise<QueryResult<Q>> => {
      const reader = await TraceReaderProcess.open(incoming.file, this.#reaper, { foreign: true, name });
      return reader.query(query, {} as QueryParams<Q>).finally(() => reader.close());
    };
    try {
      await this.#unpackIfNeeded(incoming.file, name);
      await this.#migrateIfNeeded(incoming.file, name);
      const info = await ask('info');
      const { runId } = info;
      return await this.#inTurn(async () => {
        const stored = await this.#readStored(runId);
        const install = (): Promise<RunSummary> => this.#install(incoming, summarizeRun(info), origin);
        // A run that was recorded here has more than its trace, so no copy replaces it.
        const isOwn = this.has(runId) && !this.#isForeign(runId);
        if (stored === undefined) return isOwn ? this.summary(runId) : install();
        const notes = checkNotes(await ask('noteHistory'), name);
        const isDamaged = this.#verification(runId).state === 'damaged';
        const isReplaced = !isOwn && (isDamaged || addsEvents(info, stored.info));
        const change = isReplaced
          ? createMergeChange(notes, stored.notes)
          : createMergeChange(stored.notes, notes);
        if (change !== undefined && isReplaced)
          await writeBookmark(await this.#foreign.unshared(incoming.file), runId, change, this.#reaper);
        else if (change !== undefined) await this.#bookmark(runId, change);
        const summary = await (isReplaced ? install() : this.summary(runId));
        this.#merges.set(runId, { id: randomUUID(), ...countMergedNotes(stored.notes, notes) });
        return summary;
      });
    } finally {
      this.#foreign.discard(incoming);
    }
  }

  /** Returns undefined if the run is not saved, or cannot be read. */
  async #readStored(runId: RunId): Promise<{ info: TraceInfo; notes: NoteHistory } | undefined> {
    if (!this.has(runId)) return undefined;
    this.#readers.resetLimitViolations(runId);
    this.#readers.forget(runId);
    try {
      return { info: await this.query(runId, 'info', {}), notes: await this.query(runId, 'noteHistory', {}) };
    } catch {
      return undefined;
    }
  }

  #install(incoming: StagedTrace, summary: RunSummary, origin: TraceOrigin | undefined): Promise<RunSummary> {
    const { runId } = summary;
    return this.#whileClosed(runId, () => {
      this.#readers.resetLimitViolations(runId);
      const settled = this.#foreign.settle(incoming, runId, this.#root.trash);
      this.#catalogue.addExternal(runId, origin?.file, origin?.fingerprint);
      if (summary.status !== 'recording') this.#catalogue.remember(summary, settled);
      this.#verifications.enqueue(runId, settled);
      return this.#withStatus(this.#catalogue.annotate(summary));
    });
  }

  /** In an older data folder, an imported export can hide the external copy of the same run, and its notes. */
  async #mergeHiddenCopies(): Promise<void> {
    for (const runId of this.#foreign.runs().filter((one) => !this.#isForeign(one))) {
      const file = this.#foreign.fileOf(runId);
      try {
        await this.openFile(file);
        if (this.#merges.has(runId)) moveRunToTrash(path.dirname(file), this.#root.trash);
      } catch {
        // The copy stays where it is, for the next start.
      }
    }
  }

  async #bookmark(runId: RunId, change: BookmarkChange): Promise<void> {
    const live = this.#bookmarkLive(runId, change);
    if (live !== undefined) return live;
    // Query first, so that an interrupted trace is recovered and an invalid file is rejected before any
    // write.
    await this.query(runId, 'bookmarks', {});
    await writeBookmark(await this.writableTrace(runId), runId, change, this.#reaper);
    this.#readers.forget(runId);
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const result = this.#lastChange.then(change);
    this.#lastChange = result.catch(() => undefined);
    return result;
  }

  #withStatus(summary: RunSummary): RunSummary {
    const { runId } = summary;
    if (!this.#isForeign(runId)) {
      const verdict = readScenarioVerdict(this.folderOf(runId));
      const { stopReason } = summary;
      const isRecovered = stopReason !== undefined && !hasSpools(this.folderOf(runId));
      return {
        ...summary,
        ...(verdict && { verdict }),
        ...(isRecovered && { stopReason: this.#catalogue.pastReason(runId) ?? stopReason }),
      };
    }
    const noted = summary.status === 'recording' ? { ...summary, error: STILL_RECORDED } : summary;
    return { ...noted, verification: this.#verification(runId) };
  }

  #verification(runId: RunId): TraceVerificationStatus {
    const known = this.#catalogue.verified(runId);
    if (known === undefined) return this.#verifications.state(runId) ?? { state: 'waiting' };
    if (known.problems.length === 0) return { state: 'sound' };
    return {
      state: 'damaged',
      text: `damaged: ${known.problems.join('; ')}. The displayed data may be incomplete.`,
    };
  }

  /** Returns the name to use for a trace in messages. */
  #nameOf(runId: RunId): string {
    return this.#catalogue.originalPath(runId) ?? `the trace ${this.#catalogue.title(runId) ?? runId}`;
  }

  #isForeign(runId: RunId): boolean {
    return !existsSync(getTraceFilePath(this.folderOf(runId))) && this.#foreign.has(runId);
  }

  #isOurs(file: string): boolean {
    const folder = path.dirname(file);
    return file === getTraceFilePath(folder) && path.dirname(folder) === path.resolve(this.#root.runs);
  }
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
