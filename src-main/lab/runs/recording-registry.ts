/**
 * Tracks the runs that are being recorded, with one marker file per run. A marker names the app process that
 * records the run and the folder of the run's raw event files (spools).
 *
 * The app restarts a recorder that dies, so a trace counts as abandoned only once the app process is gone
 * too. For a trace outside the data folder, the marker is also the only way to find the spools.
 */
import { existsSync, readdirSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import type { RunId } from '../../api/contract.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { recoverInterruptedTrace, type RecoveryProgress } from '../../trace-tasks/recover-trace.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import {
  isProcessPossiblyRunning,
  getUniqueProcessId,
  isRecorderAlive,
  getProcessIdentityToken,
  isProcessRunningHere,
  isTokenFromHere,
} from '../../runtime/liveness.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { restoreTraceBackup } from './replaced-trace.ts';
import { resolveRealPath } from '../../runtime/real-path.ts';
import { removeFolder, renamePath, tryRemoveFile, tryRemoveFolder } from '../../runtime/busy-files.ts';
import { listRunFolder, removeOwnFiles } from '../files/folder-inventory.ts';
import { RUN_FOLDERS } from '../../trace/run-files.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { createFolder } from '../../runtime/data-folder.ts';

const POLL_MS = 50;

const noteSchema = z.object({
  format: z.literal('quorum-lab/recording'),
  version: z.literal(1),
  runId: z.string(),
  traceFile: z.string(),
  /** The run's folder, with its raw event files (spools) and the nodes' disks. */
  folder: z.string(),
  /** True if the run's folder should be removed once its raw event files have been merged into the trace. */
  temporary: z.boolean(),
  pid: z.number(),
  token: z.string(),
  /**
   * The host name. Together with `owner`, it identifies the recording process when several machines or
   * containers share the data folder.
   */
  host: z.string().optional(),
  owner: z.string().optional(),
  /** The backup path of an older trace that had the same name as this run's trace. */
  older: z.string().optional(),
  /**
   * True once the run's nodes are up. After that point, crash recovery no longer restores an older trace that
   * this run replaced.
   */
  started: z.boolean().optional(),
  /** The reason why the trace could not be closed. */
  reason: z.string().optional(),
});
type RecordingMarker = z.infer<typeof noteSchema>;

interface MarkerFile {
  readonly file: string;
  readonly note: RecordingMarker;
}

export class RecordingRegistry {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Marks a run as being recorded by this process. Returns a function that removes the marker. */
  begin(run: {
    runId: RunId;
    traceFile: string;
    folder: string;
    temporary: boolean;
    older?: string;
  }): () => void {
    const note: RecordingMarker = {
      format: 'quorum-lab/recording',
      version: 1,
      ...run,
      traceFile: path.resolve(run.traceFile),
      folder: path.resolve(run.folder),
      pid: process.pid,
      token: getProcessIdentityToken(),
      host: hostname(),
      owner: getUniqueProcessId(),
    };
    createFolder(this.#folder);
    const file = this.#fileOf(run.runId);
    writeNote(file, note);
    return () => tryRemoveFile(file);
  }

  /** Marks a run as started, so that its trace permanently replaces any previous trace with the same name. */
  started(runId: RunId): void {
    this.#change(runId, { started: true });
  }

  /**
   * Records that this process could not close the run's trace. The next process that opens the trace recovers
   * it from the run's raw event files (spools).
   */
  leave(runId: RunId, reason: string): void {
    try {
      this.#change(runId, { reason });
    } catch {
      // The disk may be full. Recovery works without the reason.
    }
  }

  /** True if a running instance of the app, including this one, is recording the run. */
  isRecorded(runId: RunId): boolean {
    const note = this.#read(this.#fileOf(runId));
    return note !== undefined && isAlive(note);
  }

  /**
   * Returns `in use` if any process, even on another machine, may be recording or recovering the run, and `abandoned`
   * if that process is gone. Returns undefined if the run has no marker.
   */
  getState(runId: RunId): 'in use' | 'abandoned' | undefined {
    const marker = this.#fileOf(runId);
    const note = this.#read(marker);
    if (note !== undefined) return isAlive(note) || mayLiveElsewhere(note) ? 'in use' : 'abandoned';
    const claim = this.#claims().find(({ file }) => file === marker);
    return claim && (isProcessPossiblyRunning(claim.owner) ? 'in use' : 'abandoned');
  }

  /** True if a running instance of the app is recording to this file. */
  isTaken(traceFile: string): boolean {
    const absolute = path.resolve(traceFile);
    return this.#notes().some(({ note }) => note.traceFile === absolute && isAlive(note));
  }

  /**
   * Recovers a trace from its raw event files (spools) if the process that recorded it is gone, and then
   * removes those files. If the trace is still being recorded or recovery fails, the trace is left unchanged
   * and can still be opened. If a recovery of the trace is in progress, calls `onWaiting` and waits for it.
   */
  async finish(
    traceFile: string,
    reaper: ChildProcessReaper,
    progress?: RecoveryProgress,
    onWaiting?: () => void,
  ): Promise<void> {
    const real = resolveRealPath(traceFile);
    const isOfTrace = (note: RecordingMarker | undefined): boolean =>
      note !== undefined && resolveRealPath(note.traceFile) === real;
    const isClaimed = (): boolean =>
      this.#claims().some(({ claim, owner }) => isProcessRunningHere(owner) && isOfTrace(this.#read(claim)));
    for (let hasTried = false; ;) {
      this.#takeBack();
      for (const dead of this.#dead().filter(({ note }) => isOfTrace(note)))
        await whileClaimed(dead, (claimed) => {
          hasTried = true;
          return this.#finish(claimed, reaper, progress);
        });
      if (hasTried || !isClaimed()) return;
      onWaiting?.();
      // The other process may be killed before it finishes, so look for the marker again afterwards.
      while (isClaimed()) await wait(POLL_MS);
    }
  }

  /**
   * Cleans up after instances of the app that were killed. It restores a replaced trace if the new run never
   * started, recovers spool files in temporary folders, and removes run folders that have no trace. Runs in
   * the data folder are recovered later, when they are opened.
   *
   * @param runs The folder that contains the data folder's runs.
   * @param notify Receives messages for the user.
   */
  async settle(runs: string, reaper: ChildProcessReaper, notify: (text: string) => void): Promise<void> {
    this.#takeBack();
    for (const dead of this.#dead()) {
      if (mayLiveElsewhere(dead.note)) continue;
      await whileClaimed(dead, (claimed) => this.#settleOne(claimed, runs, reaper, notify));
    }
  }

  async #settleOne(
    dead: MarkerFile,
    runs: string,
    reaper: ChildProcessReaper,
    notify: (text: string) => void,
  ): Promise<void> {
    const { file, note } = dead;
    if (note.older !== undefined) {
      await settleOlder(note, notify);
      // Remove the backup path from the marker, because a different trace may be moved to that path later.
      const { older: _older, started: _started, ...settled } = note;
      writeNote(file, settled);
    }
    if (await hasTrace(note)) {
      if (!note.temporary) return;
      notify(`${note.traceFile}: the run was interrupted; recovering its remaining events.`);
      await this.#finish(dead, reaper);
      if (existsSync(note.folder))
        notify(`Recovery is not possible yet. The remaining events are kept in ${note.folder}.`);
    } else if (existsSync(path.dirname(note.traceFile))) {
      // The trace was never created, so there is nothing to recover. Delete the run's raw event files
      // (spools).
      if (note.temporary) removeFolder(note.folder);
      else if (path.dirname(note.folder) === path.resolve(runs))
        await removeOwnFiles(await listRunFolder(note.folder));
      tryRemoveFile(file);
    }
  }

  /**
   * A process claims a marker file for cleanup by renaming it. If that process was killed, restores the
   * file's name so that the cleanup is retried.
   */
  #takeBack(): void {
    for (const { claim, file, owner } of this.#claims())
      if (!isProcessPossiblyRunning(owner)) isRenamed(claim, file);
  }

  /** Lists the marker files that processes have claimed, each with its original path. */
  #claims(): { claim: string; file: string; owner: string }[] {
    return (existsSync(this.#folder) ? readdirSync(this.#folder) : []).flatMap((name) => {
      const claim = path.join(this.#folder, name);
      const [, file, owner] = /^(.+\.json)\.([\d.]+)$/s.exec(claim) ?? [];
      return file === undefined || owner === undefined ? [] : { claim, file, owner };
    });
  }

  async #finish(
    { file, note }: MarkerFile,
    reaper: ChildProcessReaper,
    progress?: RecoveryProgress,
  ): Promise<void> {
    const spools = path.join(note.folder, RUN_FOLDERS.spool);
    if (await hasTrace(note))
      await recoverInterruptedTrace(note.traceFile, spools, reaper, progress, note.reason);
    if (existsSync(spools)) return;
    if (!note.temporary || tryRemoveFolder(note.folder)) tryRemoveFile(file);
  }

  #change(runId: RunId, change: Partial<RecordingMarker>): void {
    const file = this.#fileOf(runId);
    const note = this.#read(file);
    if (note !== undefined) writeNote(file, { ...note, ...change });
  }

  #dead(): MarkerFile[] {
    return this.#notes().filter(({ note }) => !isAlive(note));
  }

  #notes(): MarkerFile[] {
    return this.#names().flatMap((name) => {
      const file = path.join(this.#folder, name);
      const note = this.#read(file);
      return note === undefined ? [] : [{ file, note }];
    });
  }

  #fileOf(runId: RunId): string {
    return path.join(this.#folder, `${runId}.json`);
  }

  #names(): string[] {
    return existsSync(this.#folder) ? readdirSync(this.#folder).filter((name) => name.endsWith('.json')) : [];
  }

  #read(file: string): RecordingMarker | undefined {
    return tryReadJson(file, noteSchema);
  }
}

/**
 * Claims a marker file by renaming it, so that no two processes restore or recover the same trace. Skips `work` if
 * another process was first.
 */
async function whileClaimed(
  { file, note }: MarkerFile,
  work: (claimed: MarkerFile) => Promise<void>,
): Promise<void> {
  const claim = `${file}.${getUniqueProcessId()}`;
  if (!isRenamed(file, claim)) return;
  try {
    await work({ file: claim, note });
  } finally {
    isRenamed(claim, file);
  }
}

/**
 * Renames a file. Returns false if it no longer exists, because another process has renamed or removed it.
 */
function isRenamed(from: string, to: string): boolean {
  try {
    renamePath(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}

function isAlive({ pid, token }: RecordingMarker): boolean {
  return isRecorderAlive(pid, token);
}

function mayLiveElsewhere({ host = hostname(), token, owner }: RecordingMarker): boolean {
  const isFromHere = host === hostname() || isTokenFromHere(token);
  return !isFromHere || (owner !== undefined && isProcessPossiblyRunning(owner));
}

/**
 * True if the run's trace exists. SQLite is imported lazily, because starting a recording does not need it.
 */
async function hasTrace({ traceFile, runId }: RecordingMarker): Promise<boolean> {
  return (await import('./is-trace-of-run.ts')).isTraceOfRun(traceFile, runId);
}

async function settleOlder(note: RecordingMarker, notify: (text: string) => void): Promise<void> {
  const { older, started, traceFile } = note;
  if (older === undefined) return;
  if (started === true) {
    removeTrace(older);
    return;
  }
  const wasMoved = existsSync(older);
  if (wasMoved && existsSync(traceFile) && !(await hasTrace(note))) {
    notify(`The previous ${traceFile} is now at ${older}, because the run that was replacing it was killed.`);
    return;
  }
  restoreTraceBackup(traceFile, older);
  if (wasMoved)
    notify(
      `Restored the previous ${traceFile}, because the run that was replacing it was killed before it started.`,
    );
}

function writeNote(file: string, note: RecordingMarker): void {
  writeFileAtomically(file, JSON.stringify(note));
}
