/**
 * Caches the list of runs in a small JSON file in the data folder, so that the Home view opens immediately
 * after the app starts.
 */
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { RunId, RunSummary } from '../../api/contract.ts';
import { savedRunSummarySchema } from '../../api/run-summary-schema.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { lockFolder } from '../../runtime/folder-lock.ts';
import { ignoreFullDisk } from '../../runtime/full-disk.ts';
import { renamePath } from '../../runtime/busy-files.ts';

const RUNS_MAX = 20_000;
const VERSION = 1;

const printSchema = z.object({ fileBytes: z.number(), changedMs: z.number() });
type FileFingerprint = z.infer<typeof printSchema>;

const catalogueSchema = z.object({
  format: z.literal('quorum-lab/catalogue'),
  version: z.literal(VERSION),
  runs: z.record(
    z.string(),
    z.object({
      /** The original path of an external trace. */
      file: z.string().optional(),
      /** The original file's size and modification time when it was copied. */
      original: printSchema.optional(),
      /**
       * The result of verifying the private copy of an external trace. An empty list of problems means that
       * the copy is valid. The result can become outdated only if the copy is a hard link to the original
       * file.
       */
      verified: z.object({ problems: z.array(z.string().max(2_000)).max(16) }).optional(),
      /** The title that the user gave the run. */
      title: z.string().optional(),
      openedAt: z.string().optional(),
      headline: z.string().optional(),
      stopReason: z.string().optional(),
      /** Replaces `stopReason` once the run has been recovered. */
      pastReason: z.string().optional(),
      /**
       * The cached summary of the run. It is valid as long as the trace file has the size and modification
       * time stored with it. One in another form is dropped, and is read from the trace again.
       */
      summary: printSchema.extend({ value: savedRunSummarySchema }).optional().catch(undefined),
    }),
  ),
});
const laterSchema = z.object({ format: z.literal('quorum-lab/catalogue'), version: z.number().gt(VERSION) });
type Runs = z.infer<typeof catalogueSchema>['runs'];

export type RunNotes = Pick<Runs[string], 'openedAt' | 'headline' | 'stopReason' | 'pastReason'>;

/** Runs can be listed and deleted on a full disk: such a change stays in memory, and is saved with the next one. */
export class RunCatalogue {
  #file: string;
  #runs = new Map<RunId, Runs[string]>();
  /** The size and modification time of the catalogue file when it was last read or written. */
  #read: FileFingerprint | undefined;

  constructor(file: string) {
    this.#file = file;
    this.#refresh();
  }

  originalPath(runId: RunId): string | undefined {
    return this.#known(runId)?.file;
  }

  /**
   * Registers the private copy of an external trace. `original` holds the source file's size and modification
   * time before it was copied.
   */
  addExternal(runId: RunId, file: string | undefined, original: FileFingerprint | undefined): void {
    this.#change(runId, { file, original, verified: undefined, summary: undefined, headline: undefined });
  }

  /** Returns the run that was opened from this file, if the file has not changed since. */
  runFrom(file: string): RunId | undefined {
    const now = readFileSizeAndMtime(file);
    if (now === undefined) return undefined;
    this.#refresh();
    for (const [runId, run] of this.#runs) if (run.file === file && isSame(run.original, now)) return runId;
    return undefined;
  }

  /** True if the original trace file has not changed since it was copied into the data folder. */
  isUnchanged(runId: RunId, file: string): boolean {
    return isSame(this.#known(runId)?.original, readFileSizeAndMtime(file));
  }

  verified(runId: RunId): { problems: string[] } | undefined {
    return this.#known(runId)?.verified;
  }

  setVerified(runId: RunId, problems: readonly string[]): void {
    const verified = { problems: problems.map((problem) => problem.slice(0, 2_000)).slice(0, 16) };
    ignoreFullDisk(() => this.#change(runId, { verified }));
  }

  title(runId: RunId): string | undefined {
    return this.#known(runId)?.title;
  }

  pastReason(runId: RunId): string | undefined {
    return this.#known(runId)?.pastReason;
  }

  rename(runId: RunId, title: string): void {
    this.#change(runId, { title });
  }

  note(runId: RunId, notes: RunNotes): void {
    ignoreFullDisk(() => this.#change(runId, notes));
  }

  /** Adds the user's title and the notes, which are not stored in the trace. */
  annotate(summary: RunSummary): RunSummary {
    const { title = summary.title, openedAt, headline, stopReason } = this.#known(summary.runId) ?? {};
    return {
      ...summary,
      title,
      ...(openedAt && { openedAt }),
      ...(headline && { headline }),
      ...(stopReason && { stopReason }),
    };
  }

  /** Returns the cached summary, or undefined if the file has changed. */
  summary(runId: RunId, file: string): RunSummary | undefined {
    const known = this.#known(runId)?.summary;
    const now = readFileSizeAndMtime(file);
    if (!known || !isSame(known, now)) return undefined;
    return this.annotate(known.value);
  }

  remember(summary: RunSummary, file: string): void {
    const now = readFileSizeAndMtime(file);
    const value = savedRunSummarySchema.safeParse(summary);
    if (now && value.success)
      ignoreFullDisk(() => this.#change(summary.runId, { summary: { ...now, value: value.data } }));
  }

  drop(runId: RunId): void {
    this.#withLock(() => {
      if (this.#runs.delete(runId)) ignoreFullDisk(() => this.#write());
    });
  }

  #change(runId: RunId, change: { [K in keyof Runs[string]]: Runs[string][K] | undefined }): void {
    this.#withLock(() => {
      const before = this.#runs.get(runId);
      this.#runs.delete(runId);
      this.#runs.set(runId, { ...before, ...change } as Runs[string]);
      this.#write();
    });
  }

  /**
   * Applies a change to the current contents of the file while holding a lock, because other instances of the
   * app also write it.
   */
  #withLock(change: () => void): void {
    const unlock = tryLock(path.dirname(this.#file));
    try {
      this.#refresh();
      change();
    } finally {
      unlock?.();
    }
  }

  /** Returns a run's entry, rereading the file if another process has changed it. */
  #known(runId: RunId): Runs[string] | undefined {
    this.#refresh();
    return this.#runs.get(runId);
  }

  #refresh(): void {
    const now = readFileSizeAndMtime(this.#file);
    if (now === undefined || isSame(this.#read, now)) return;
    const runs = read(this.#file);
    if (runs === 'of a later lab') {
      // A newer version of the app wrote this catalogue. Leave it untouched, and use a separate file for this
      // version.
      this.#file = this.#file.replace(/(\.json)?$/, `.version-${VERSION}.json`);
      this.#refresh();
      return;
    }
    // Keep the unreadable file, because it may contain titles that the user wants to recover.
    if (runs === undefined) renamePath(this.#file, `${this.#file}.${Date.now()}.unread`);
    this.#runs = new Map(Object.entries(runs ?? {}).map(([runId, run]) => [runId, addPastReason(run)]));
    this.#read = now;
  }

  #write(): void {
    const runs = Object.fromEntries([...this.#runs].slice(-RUNS_MAX));
    const text = JSON.stringify({ format: 'quorum-lab/catalogue', version: VERSION, runs });
    writeFileAtomically(this.#file, text);
    this.#read = readFileSizeAndMtime(this.#file);
  }
}

/** Returns undefined if the lock is not available, in which case the last writer wins. */
function tryLock(folder: string): (() => void) | undefined {
  try {
    return lockFolder(folder);
  } catch {
    return undefined;
  }
}

function isSame(one: FileFingerprint | undefined, other: FileFingerprint | undefined): boolean {
  return one?.fileBytes === other?.fileBytes && one?.changedMs === other?.changedMs;
}

/**
 * Reads the catalogue. Returns undefined if the file is unreadable. In that case, the titles that the user
 * gave to runs are lost, and every run's summary must be read from its trace again.
 */
function read(file: string): Runs | 'of a later lab' | undefined {
  try {
    const found: unknown = JSON.parse(readFileSync(file, 'utf8'));
    const { data } = laterSchema.safeParse(found);
    return data === undefined ? catalogueSchema.parse(found).runs : 'of a later lab';
  } catch {
    return undefined;
  }
}

/** Converts an entry that an earlier release stored without `pastReason`. The pattern describes stored files. */
function addPastReason(run: Runs[string]): Runs[string] {
  const disk = /^The (disk that holds .*) is full: /s.exec(run.stopReason ?? '')?.[1];
  return disk === undefined ? run : { pastReason: `the ${disk} was full`, ...run };
}

export function readFileSizeAndMtime(file: string): FileFingerprint | undefined {
  try {
    const { size, mtimeMs } = statSync(file);
    return { fileBytes: size, changedMs: mtimeMs };
  } catch {
    return undefined;
  }
}
