/** Opens local and uploaded files. Traces are opened as they are, and other formats are imported. */
import { createReadStream, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { createScratchFolder, type ScratchFolder } from '../../runtime/scratch.ts';
import { renamePath } from '../../runtime/busy-files.ts';
import { keepFileIfBusy } from '../../runtime/finished-work.ts';
import type { MemberName, RunId } from '../../api/contract.ts';
import type { DataRoot } from './data-root.ts';
import type { SavedRuns } from '../runs/saved-runs.ts';
import { UnrelatedFilesError } from '../../formats/files/exchange-error.ts';
import type { GroupChoice } from '../../formats/model/exchange-formats.ts';
import {
  needsImport,
  needsImportBasedOnHeader,
  type FileWithDisplayName,
  type ImportExportManager,
  type LogChoices,
} from './transfers.ts';
import { saveUpload, saveUploads, peekUpload, type UploadedFile } from './upload.ts';
import { readImportSummary, type ImportSummary } from '../../formats/model/import-summary.ts';
import { findNameProblem, type NameRequest } from '../../formats/model/given-names.ts';
import { readDisplayNames } from '../../trace/model/display-names.ts';
import { copyBookmarks } from './copy-bookmarks.ts';
import { keepLogSources, readLogSources, selectNewFiles } from './log-sources.ts';
import { PASTED_TEXT } from '../../api/bridge.ts';
import { RUN_FILES } from '../../trace/run-files.ts';
import { UPLOAD_BYTES_MAX } from '../../api/limits.ts';

/** Server logs with several Raft groups, from which another group can be imported. */
interface GroupedLogs {
  readonly files: readonly FileWithDisplayName[];
  /** The groups, as the import of each run listed them. */
  readonly runs: Map<RunId, GroupChoice>;
  /** The folder of the files, if they were uploaded. */
  scratch?: ScratchFolder;
}

/** Local files, or concatenated uploads. */
export type IncomingLogs =
  | { readonly paths: readonly string[] }
  | { readonly sent: readonly UploadedFile[]; readonly chunks: AsyncIterable<Uint8Array> };

export class FileOpener {
  readonly #dataRoot: DataRoot;
  readonly #saved: SavedRuns;
  readonly #transfers: ImportExportManager;
  readonly #changed: () => void;
  /** Only the latest such logs are kept, because uploads can be large. */
  #grouped: GroupedLogs | undefined;

  /** @param changed Called when a run has been added. */
  constructor(dataRoot: DataRoot, saved: SavedRuns, transfers: ImportExportManager, changed: () => void) {
    this.#dataRoot = dataRoot;
    this.#saved = saved;
    this.#transfers = transfers;
    this.#changed = changed;
  }

  /**
   * Opens local files and returns the id of the last run that was opened. If the files are the logs of one
   * cluster's servers, they are combined into one run. Otherwise, each file becomes a separate run.
   */
  async open(path: string, more: readonly string[] = []): Promise<RunId> {
    if (more.length > 0) {
      return this.#withFiles({ paths: [path, ...more] }, (files) =>
        this.#openTogether(files, ({ file }) => this.open(file)),
      );
    }
    if (needsImport(path)) return this.#import([{ file: resolve(path), name: basename(path) }]);
    const { runId } = await this.#saved.openFile(path);
    this.#changed();
    return runId;
  }

  /** Streams an upload and opens it. Rejects with `UploadTooLargeError` if it exceeds the size limit. */
  async receive(name: string, chunks: AsyncIterable<Uint8Array>, ofBytes?: number): Promise<RunId> {
    const upload = await peekUpload(chunks);
    if (needsImportBasedOnHeader(upload.head, name))
      return this.#uploaded([{ name }], async (files) => {
        for (const { file } of files) await saveUpload(file, upload.chunks, UPLOAD_BYTES_MAX, 'file');
        return this.#import(files);
      });
    const { runId } = await this.#saved.receive(name, upload.chunks, UPLOAD_BYTES_MAX, ofBytes);
    this.#changed();
    return runId;
  }

  /** Receives several concatenated uploads and opens them like `open`. */
  receiveAll(sent: readonly UploadedFile[], chunks: AsyncIterable<Uint8Array>): Promise<RunId> {
    return this.#withFiles({ sent, chunks }, (files) =>
      this.#openTogether(files, ({ file, name }) => this.receive(name, createReadStream(file))),
    );
  }

  /** Imports logs as a new run. With `addTo`, it also has the logs, names and bookmarks of that run, which is not changed. */
  openLogs(logs: IncomingLogs, addTo: RunId | undefined): Promise<RunId> {
    return this.#withFiles(logs, async (files) => {
      if (addTo !== undefined) return this.#add(files, addTo);
      const runId = await this.#import(files);
      if (files[0]?.name === PASTED_TEXT) this.#saved.rename(runId, 'Pasted logs');
      this.#changed();
      return runId;
    });
  }

  /** @throws With a message for the user if the run's logs are not available. */
  async listMemberNames(runId: RunId): Promise<MemberName[]> {
    const { names } = readLogSources(this.#saved.folderOf(runId));
    const { nodes, options } = await this.#saved.query(runId, 'info', {});
    const shown = readDisplayNames(options);
    return nodes.map((node) => {
      const given = names.find((one) => one.node === node);
      return { node, originalName: given?.originalName ?? shown.get(node) ?? node, name: given?.name ?? '' };
    });
  }

  /** Imports the logs of a run again, because a trace also has the names in its sentences. Returns the new run. */
  async nameMembers(runId: RunId, names: readonly NameRequest[]): Promise<RunId> {
    const members = await this.listMemberNames(runId);
    const problem = findNameProblem(names, new Map(members.map((one) => [one.node, one.originalName])));
    if (problem !== undefined) throw new Error(problem);
    const { files, group } = readLogSources(this.#saved.folderOf(runId));
    const named = await this.#import(files, { group, names });
    await this.#copyAnnotations(runId, named);
    return named;
  }

  listGroups(runId: RunId): GroupChoice | null {
    return this.#grouped?.runs.get(runId) ?? null;
  }

  /** Imports another Raft group from the logs of a run, and returns the run that shows it. */
  async importGroup(runId: RunId, group: string): Promise<RunId> {
    const logs = this.#grouped;
    if (!logs?.runs.has(runId)) throw new Error('The logs of this run are no longer open. Open them again.');
    const [known] = [...logs.runs].find(([id, { chosen }]) => chosen === group && this.#saved.has(id)) ?? [];
    return known ?? this.#import(logs.files, { group });
  }

  /** Removes the uploads that were kept. */
  close(): void {
    this.#grouped?.scratch?.remove();
    this.#grouped = undefined;
  }

  async #add(given: readonly FileWithDisplayName[], addTo: RunId): Promise<RunId> {
    const { files, ...choices } = readLogSources(this.#saved.folderOf(addTo));
    const added = await selectNewFiles(files, given);
    if (added.length === 0)
      throw new Error('This diagnosis already has these logs. Add the log of another node.');
    const before = readImportSummary((await this.#saved.query(addTo, 'info', {})).options);
    const runId = await this.#import([...files, ...added], choices, (after) => assertExtended(before, after));
    await this.#copyAnnotations(addTo, runId);
    return runId;
  }

  /** Gives a new import the bookmarks and the title of the previous one. Removes the new run if that fails. */
  async #copyAnnotations(from: RunId, to: RunId): Promise<void> {
    try {
      await copyBookmarks(this.#saved, from, to);
      const title = this.#saved.title(from);
      if (title !== undefined) this.#saved.rename(to, title);
    } catch (error) {
      await this.#saved.remove(to);
      throw error;
    } finally {
      this.#changed();
    }
  }

  #withFiles(
    logs: IncomingLogs,
    take: (files: readonly FileWithDisplayName[]) => Promise<RunId>,
  ): Promise<RunId> {
    if ('paths' in logs)
      return take(logs.paths.map((file) => ({ file: resolve(file), name: basename(file) })));
    return this.#uploaded(logs.sent, async (files) => {
      const sized = files.map(({ file }, at) => ({ file, bytes: logs.sent[at]?.bytes ?? 0 }));
      await saveUploads(sized, logs.chunks, UPLOAD_BYTES_MAX);
      return take(files);
    });
  }

  /**
   * Calls `take` with temporary paths for the uploads, and removes the files afterwards, unless another Raft
   * group can be imported from them.
   */
  async #uploaded(
    sent: readonly Pick<UploadedFile, 'name'>[],
    take: (files: readonly FileWithDisplayName[]) => Promise<RunId>,
  ): Promise<RunId> {
    const scratch = createScratchFolder('upload', this.#dataRoot.folder);
    const files = sent.map(({ name }, at) => ({ file: join(scratch.folder, `${at + 1}.upload`), name }));
    try {
      return await take(files);
    } catch (error) {
      // Show the user's own file names instead of the temporary paths.
      if (error instanceof Error)
        for (const { file, name } of files) error.message = error.message.replaceAll(file, name);
      throw error;
    } finally {
      if (this.#grouped?.files.some(({ file }) => dirname(file) === scratch.folder))
        this.#grouped.scratch = scratch;
      else scratch.remove();
    }
  }

  /**
   * Imports the files as one run if they are the logs of one cluster, and otherwise as one run each. Returns
   * the last run.
   */
  async #openTogether(
    files: readonly FileWithDisplayName[],
    openAlone: (file: FileWithDisplayName) => Promise<RunId>,
  ): Promise<RunId> {
    try {
      if (files.every(({ file, name }) => needsImport(file, name))) return await this.#import(files);
    } catch (error) {
      if (!(error instanceof UnrelatedFilesError)) throw error;
    }
    let last: RunId | undefined;
    for (const file of files) last = await openAlone(file);
    if (last === undefined) throw new Error('No file was selected. Choose a file.');
    return last;
  }

  /**
   * Converts files in another format to a trace and adds it to the saved runs.
   *
   * @param check Throws to discard the trace.
   */
  async #import(
    files: readonly FileWithDisplayName[],
    choices?: LogChoices,
    check?: (summary: ImportSummary | undefined) => void,
  ): Promise<RunId> {
    const [first, ...more] = files;
    if (first === undefined) throw new Error('No file was selected. Choose a file.');
    const scratch = createScratchFolder('import', this.#dataRoot.folder);
    const trace = join(scratch.folder, RUN_FILES.trace);
    try {
      const { runId, groups, names, summary, format, hasServerLogs } = await this.#transfers.import(
        first,
        trace,
        more,
        choices,
      );
      check?.(summary);
      // The lab's own export keeps the id of its run, of which the lab may already have a copy.
      if (format === 'ndjson') {
        await this.#saved.receive(first.name, createReadStream(trace), Infinity, statSync(trace).size);
        this.#changed();
        return runId;
      }
      if (format === 'server-logs' || hasServerLogs)
        await keepLogSources(
          scratch.folder,
          { files, group: groups?.chosen, names: names ?? [] },
          this.#dataRoot.folder,
        );
      if (groups !== undefined) {
        if (this.#grouped?.files !== files) this.close();
        this.#grouped ??= { files, runs: new Map() };
        this.#grouped.runs.set(runId, groups);
      }
      keepFileIfBusy(trace, RUN_FILES.trace, () => renamePath(scratch.folder, this.#saved.folderOf(runId)));
      this.#changed();
      return runId;
    } finally {
      scratch.remove();
    }
  }
}

/** Throws unless an import used all the files of the previous one, and at least one more. */
function assertExtended(before: ImportSummary | undefined, after: ImportSummary | undefined): void {
  const skipped = (after?.skipped ?? []).filter(
    ({ file }) => !before?.skipped.some((old) => old.file === file),
  );
  if (skipped.some(({ file }) => before?.files.some((used) => used.file === file)))
    throw new Error('No logs were added, because they are from another cluster. Open them separately.');
  if ((after?.fileCount ?? 0) <= (before?.fileCount ?? 0))
    throw new Error(
      `No logs were added. ${skipped[0]?.reason ?? 'Choose the log of a node of this cluster.'}`,
    );
}
