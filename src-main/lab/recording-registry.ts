/**
 * Tracks which runs are being recorded, by which process, and where their spools are. A lab restarts its
 * recorder, so a trace is abandoned only once the lab is gone too. A trace outside the data folder does not
 * record the location of its spools.
 */
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { z } from 'zod';
import type { RunId } from '../api/contract.ts';
import { recoverInterruptedTrace, type RecoveryProgress } from '../cluster/recover-trace.ts';
import type { Reaper } from '../cluster/reaper.ts';
import { mayBeRunning, uniqueProcessName, isRecorderAlive, recorderToken } from '../runtime/liveness.ts';
import { removeTrace } from '../trace/side-files.ts';
import { restoreTraceBackup } from './replaced-trace.ts';

const noteSchema = z.object({
  format: z.literal('quorum-lab/recording'),
  version: z.literal(1),
  runId: z.string(),
  traceFile: z.string(),
  /** The run's folder, with its spools and disks. */
  folder: z.string(),
  /** True if the folder should be removed once its spools have been recorded. */
  temporary: z.boolean(),
  pid: z.number(),
  token: z.string(),
  /** With `owner`, identifies the process from another machine or container that shares the data folder. */
  host: z.string().optional(),
  owner: z.string().optional(),
  /** The path to which an existing trace with the same name was moved. */
  older: z.string().optional(),
  /** True once the nodes are up, at which point the older trace counts as replaced. */
  started: z.boolean().optional(),
  /** Why the lab could not close the trace. */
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
      token: recorderToken(),
      host: hostname(),
      owner: uniqueProcessName(),
    };
    mkdirSync(this.#folder, { recursive: true });
    const file = this.#fileOf(run.runId);
    writeNote(file, note);
    return () => rmSync(file, { force: true });
  }

  /** Marks a run as started, so that its trace replaces the older one. */
  started(runId: RunId): void {
    this.#change(runId, { started: true });
  }

  /**
   * Notes that this process could not close the run's trace. The next process to open it recovers it from the
   * spools.
   */
  leave(runId: RunId, reason: string): void {
    this.#change(runId, { reason });
  }

  /** True if a running lab, including this one, is recording the run. */
  isRecorded(runId: RunId): boolean {
    const note = this.#read(this.#fileOf(runId));
    return note !== undefined && isAlive(note);
  }

  /** True if a running lab is recording to this file. */
  isTaken(traceFile: string): boolean {
    const absolute = path.resolve(traceFile);
    return this.#notes().some(({ note }) => note.traceFile === absolute && isAlive(note));
  }

  /**
   * Recovers a trace from its spools if its lab is gone, then removes the spools. If the trace is still being
   * recorded or recovery fails, it is left unchanged and can still be opened.
   */
  async finish(traceFile: string, reaper: Reaper, progress?: RecoveryProgress): Promise<void> {
    const absolute = path.resolve(traceFile);
    for (const dead of this.#dead())
      if (dead.note.traceFile === absolute) await this.#finish(dead, reaper, progress);
  }

  /**
   * Cleans up after labs that were killed. It restores an older trace if the new run never started, recovers
   * spools in temporary folders, and removes folders without a trace. Runs in the data folder are recovered
   * when they are opened.
   *
   * @param runs The folder that contains those runs.
   * @param notify Receives messages for the user.
   */
  async settle(runs: string, reaper: Reaper, notify: (text: string) => void): Promise<void> {
    this.#takeBack();
    for (const dead of this.#dead()) {
      if (mayLiveElsewhere(dead.note)) continue;
      // Claim the marker by renaming it. Otherwise two labs that start together could both restore the older
      // trace.
      const file = `${dead.file}.${uniqueProcessName()}`;
      if (!isRenamed(dead.file, file)) continue;
      try {
        await this.#settleOne({ file, note: dead.note }, runs, reaper, notify);
      } finally {
        isRenamed(file, dead.file);
      }
    }
  }

  async #settleOne(
    dead: MarkerFile,
    runs: string,
    reaper: Reaper,
    notify: (text: string) => void,
  ): Promise<void> {
    const { file, note } = dead;
    if (note.older !== undefined) {
      await settleOlder(note, notify);
      // Forget the path, because a different trace may be moved there later.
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
      // Spools are useless without their trace.
      if (note.temporary || path.dirname(note.folder) === path.resolve(runs))
        rmSync(note.folder, { recursive: true, force: true });
      rmSync(file, { force: true });
    }
  }

  /** Releases the markers claimed by a lab that was killed during cleanup. */
  #takeBack(): void {
    for (const name of existsSync(this.#folder) ? readdirSync(this.#folder) : []) {
      const [, note, owner] = /^(.+\.json)\.([\d.]+)$/.exec(name) ?? [];
      if (note !== undefined && owner !== undefined && !mayBeRunning(owner))
        isRenamed(path.join(this.#folder, name), path.join(this.#folder, note));
    }
  }

  async #finish({ file, note }: MarkerFile, reaper: Reaper, progress?: RecoveryProgress): Promise<void> {
    const spools = path.join(note.folder, 'spool');
    if (await hasTrace(note))
      await recoverInterruptedTrace(note.traceFile, spools, reaper, progress, note.reason);
    if (existsSync(spools)) return;
    if (note.temporary) rmSync(note.folder, { recursive: true, force: true });
    rmSync(file, { force: true });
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
    try {
      return noteSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    } catch {
      return undefined;
    }
  }
}

/**
 * Renames a file. Returns false if it no longer exists, because another lab claimed it or it has been
 * removed.
 */
function isRenamed(from: string, to: string): boolean {
  try {
    renameSync(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}

function isAlive({ pid, token }: RecordingMarker): boolean {
  return isRecorderAlive(pid, token);
}

function mayLiveElsewhere({ host = hostname(), owner }: RecordingMarker): boolean {
  return host !== hostname() || (owner !== undefined && mayBeRunning(owner));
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

/** Writes a marker atomically. */
function writeNote(file: string, note: RecordingMarker): void {
  writeFileSync(`${file}.new`, JSON.stringify(note));
  renameSync(`${file}.new`, file);
}
