/**
 * Stores external traces. Each is copied to a private folder in the data folder before it is opened, so that
 * nothing is written next to the original and later changes to it have no effect.
 */
import { chmodSync, constants, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { copyFile, link, open, statfs } from 'node:fs/promises';
import path from 'node:path';
import type { RunId } from '../../api/contract.ts';
import { createScratchFolder, type ScratchFolder } from '../../runtime/scratch.ts';
import { checkTraceHeader } from '../../trace/reader/check-trace-file.ts';
import { isCompressedTrace } from '../../trace/reader/compressed-header.ts';
import { saveUpload } from '../files/upload.ts';
import { resolveRealPath } from '../../runtime/real-path.ts';
import { removeFile, renamePath } from '../../runtime/busy-files.ts';
import { moveRunToTrash } from '../files/trash.ts';
import { RUN_FILES, UNFINISHED_TRACE_SUFFIXES } from '../../trace/run-files.ts';

/**
 * The size above which a trace is hard-linked instead of copied, because copying would take too long. This
 * applies only if the file system cannot clone files.
 */
const COPIED_BYTES_MAX = 2 * 2 ** 30;
const CHUNK_BYTES = 8 * 2 ** 20;
const COPY_TRIES = 3;
/**
 * The size of the header of SQLite's write-ahead log (WAL). If the header changes while a trace is being
 * copied, SQLite has checkpointed the WAL and the copy must be repeated.
 */
const WAL_HEAD_BYTES = 32;
const SIDE_FILES = ['-wal', '-journal'];

export type CopyProgress = (bytes: number, ofBytes: number) => void;

/** A file in the staging folder that has not been validated yet. */
export interface StagedTrace extends ScratchFolder {
  readonly file: string;
}

export class ExternalTraceStore {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  fileOf(runId: RunId): string {
    return path.join(this.#folder, runId, RUN_FILES.trace);
  }

  has(runId: RunId): boolean {
    return existsSync(this.fileOf(runId));
  }

  /**
   * Copies a local trace to the staging folder, with its write-ahead log or rollback journal.
   *
   * @throws Error if the file is not a trace.
   */
  async take(given: string, progress: CopyProgress = () => undefined): Promise<StagedTrace> {
    if (!isCompressedTrace(given)) checkTraceHeader(given);
    // The write-ahead log is next to the target of a symbolic link.
    const original = resolveRealPath(given);
    return this.#incoming(async (file) => {
      for (let attempt = 1; ; attempt++) {
        const before = await stateOf(original);
        await this.#copyOrLink(original, file, progress);
        for (const side of SIDE_FILES) {
          if (statSync(original + side, { throwIfNoEntry: false })?.isFile())
            await this.#copyOrLink(original + side, file + side, () => undefined, 'copied');
        }
        const after = await stateOf(original);
        if (before === after || attempt === COPY_TRIES) return;
        for (const side of ['', ...SIDE_FILES]) removeFile(file + side);
      }
    });
  }

  /**
   * Streams an upload to the staging folder.
   *
   * @throws If it exceeds `bytesMax`.
   */
  receive(chunks: AsyncIterable<Uint8Array>, bytesMax: number): Promise<StagedTrace> {
    return this.#incoming(async (file) => {
      await saveUpload(file, chunks, bytesMax, 'trace');
      if (!isCompressedTrace(file)) checkTraceHeader(file);
    });
  }

  /** Moves the copy to its final folder. An existing copy goes to `trash`, because it may contain notes. */
  settle(incoming: StagedTrace, runId: RunId, trash: string): string {
    const place = path.dirname(this.fileOf(runId));
    if (existsSync(place)) moveRunToTrash(place, trash);
    renamePath(incoming.folder, place);
    incoming.remove();
    return this.fileOf(runId);
  }

  discard(incoming: StagedTrace): void {
    incoming.remove();
  }

  /**
   * Returns the path of the private copy of an external trace, ready for writing. If the copy is a hard link
   * to the original, it is first replaced by a real copy.
   */
  writable(runId: RunId): Promise<string> {
    return this.unshared(this.fileOf(runId));
  }

  /**
   * Makes the private copy of a trace writable. If it is a hard link to the original, it is replaced by a
   * real copy.
   */
  async unshared(file: string): Promise<string> {
    const stats = statSync(file);
    if (stats.nlink > 1) {
      const fresh = file + UNFINISHED_TRACE_SUFFIXES.copied;
      await copyInParts(file, fresh, () => undefined);
      renamePath(fresh, file);
    }
    chmodSync(file, 0o600);
    return file;
  }

  /**
   * True if the private copy of an external trace is a hard link, so that changes to the original would
   * affect it.
   */
  isLinked(runId: RunId): boolean {
    return (statSync(this.fileOf(runId), { throwIfNoEntry: false })?.nlink ?? 1) > 1;
  }

  runs(): RunId[] {
    if (!existsSync(this.#folder)) return [];
    return readdirSync(this.#folder).filter((name) => !name.startsWith('.') && this.has(name));
  }

  async #incoming(fill: (file: string) => Promise<void>): Promise<StagedTrace> {
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
    const scratch = createScratchFolder('incoming', this.#folder);
    const file = path.join(scratch.folder, RUN_FILES.trace);
    try {
      await fill(file);
      return { ...scratch, file };
    } catch (error) {
      scratch.remove();
      throw error;
    }
  }

  /**
   * Clones the file if the file system supports it. Otherwise copies it, or hard-links it if it is very
   * large.
   */
  async #copyOrLink(from: string, to: string, progress: CopyProgress, how?: 'copied'): Promise<void> {
    try {
      await copyFile(from, to, constants.COPYFILE_FICLONE_FORCE);
      chmodSync(to, 0o600);
      return;
    } catch {
      removeFile(to);
    }
    const { size } = statSync(from);
    if (size > COPIED_BYTES_MAX && how === undefined) {
      try {
        await link(from, to);
        return;
      } catch {
        // The file is on another file system, so copy it instead.
      }
    }
    const { bavail, bsize } = await statfs(this.#folder);
    if (size > bavail * bsize)
      throw new Error(
        `${from} needs ${Math.ceil(size / 2 ** 20)} MiB, but ${this.#folder} has only ${Math.floor((bavail * bsize) / 2 ** 20)} MiB free. Free up space and open it again.`,
      );
    await copyInParts(from, to, progress);
  }
}

/** Copies a file and preserves its holes. Otherwise a small sparse file could fill the disk. */
async function copyInParts(from: string, to: string, progress: CopyProgress): Promise<void> {
  // Open without blocking, in case the file was replaced by a pipe since it was checked.
  const source = await open(from, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const stats = await source.stat();
    if (!stats.isFile()) throw new Error(`${from} is no longer a regular file. Choose it again.`);
    const target = await open(to, 'wx', 0o600);
    try {
      const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, Math.max(1, stats.size)));
      const hole = Buffer.alloc(chunk.length);
      let at = 0;
      while (at < stats.size) {
        const { bytesRead } = await source.read(chunk, 0, Math.min(chunk.length, stats.size - at), at);
        if (bytesRead === 0) break;
        if (hole.compare(chunk, 0, bytesRead, 0, bytesRead) !== 0)
          await target.write(chunk, 0, bytesRead, at);
        at += bytesRead;
        progress(at, stats.size);
      }
      await target.truncate(at);
    } finally {
      await target.close();
    }
  } finally {
    await source.close();
  }
}

/**
 * Returns a string that changes when a recorder checkpoints the trace, but not when it only appends to the
 * write-ahead log.
 */
async function stateOf(file: string): Promise<string> {
  const { mtimeMs, size } = statSync(file);
  let head = '';
  // Read the WAL only if it is a regular file, because opening a pipe would block forever.
  if (statSync(`${file}-wal`, { throwIfNoEntry: false })?.isFile() !== true) return `${mtimeMs} ${size}`;
  try {
    const handle = await open(`${file}-wal`, 'r');
    try {
      head = (await handle.read(Buffer.alloc(WAL_HEAD_BYTES), 0, WAL_HEAD_BYTES, 0)).buffer.toString('hex');
    } finally {
      await handle.close();
    }
  } catch {
    // The WAL file was removed in the meantime.
  }
  return `${mtimeMs} ${size} ${head}`;
}
