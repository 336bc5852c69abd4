/** Manages exports and imports. Each runs in its own process, and the UI can watch or cancel it. */
import { randomBytes } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { v7 as uuid } from 'uuid';
import { createScratchFolder, type ScratchFolder } from '../../runtime/scratch.ts';
import { getAppVersion } from '../../runtime/version.ts';
import type { ExportResponse, MethodParams, ImportExportInProgress } from '../../api/contract.ts';
import { EXPORT_LIMITS, startExport, startImport, startReport } from '../../trace-tasks/exchange-process.ts';
import type { ImportExportLimits, ImportExportTask } from '../../trace-tasks/exchange-process.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import type {
  ExportOptions,
  ExportOutcome,
  ImportOptions,
  ImportOutcome,
  ImportExportProgress,
} from '../../exchange/exchange-messages.ts';
import { buildExportFileName } from '../../formats/model/exchange-formats.ts';
import { findSqliteHeader, readFileHead } from '../../trace/reader/compressed-header.ts';
import { buildReportFileName } from '../../formats/model/report-formats.ts';
import type { DataRoot } from './data-root.ts';
import { NO_PDF_IN_BROWSER, type HostEnvironment } from '../host.ts';
import type { CheckableTrace } from '../traces/trace-checks.ts';
import { PASTED_TEXT } from '../../api/bridge.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';

/** The maximum number of exports and imports at a time. More would only slow each other down. */
const TRANSFERS_MAX = 4;

/** A file path, with the name that the user knows it by. */
export interface FileWithDisplayName {
  readonly file: string;
  readonly name: string;
}

/** What the user can choose for an import of server logs. */
export type LogChoices = Pick<ImportOptions, 'group' | 'names'>;

export interface ExportSource extends Pick<CheckableTrace, 'file' | 'foreign'> {
  readonly title: string;
}

interface Download {
  readonly scratch: ScratchFolder;
  readonly name: string;
}

/**
 * True if a path must be imported instead of opened as a trace. That is the case for a folder, such as a test
 * tool's output, and for a file whose name and header are not those of a trace. Returns false for an
 * unreadable file, so that opening it reports the error.
 */
export function needsImport(file: string, name = file): boolean {
  try {
    if (statSync(file).isDirectory()) return true;
    const head = readFileHead(file);
    return head !== undefined && needsImportBasedOnHeader(head, name);
  } catch {
    return false;
  }
}

/** Like {@link needsImport}, given the file's first bytes. */
export function needsImportBasedOnHeader(head: Buffer, name: string): boolean {
  return !/\.qlab$/i.test(name) && head.length > 0 && findSqliteHeader(head) === undefined;
}

export class ImportExportManager {
  readonly #root: DataRoot;
  readonly #reaper: ChildProcessReaper;
  readonly #running = new Map<
    number,
    { transfer: ImportExportInProgress; task: ImportExportTask<unknown> }
  >();
  readonly #watchers = new Set<(transfers: ImportExportInProgress[]) => void>();
  readonly #downloads = new Map<string, Download>();
  /** The paths of exported files, keyed by the handles given to the UI. */
  readonly #placed = new Map<string, string>();
  #count = 0;

  constructor(root: DataRoot, reaper: ChildProcessReaper) {
    this.#root = root;
    this.#reaper = reaper;
  }

  /**
   * Exports a trace to the path that the user picks in the save dialog. In a browser, which has no such
   * dialog, the export is offered as a download. Returns null if the user cancelled.
   */
  export(
    { format, table, redact, compressed = false }: MethodParams<'exportTrace'>,
    source: ExportSource,
    host: HostEnvironment,
  ): Promise<ExportResponse | null> {
    const name =
      buildExportFileName(redact ? 'redacted trace' : source.title, format, table) +
      (compressed ? '.gz' : '');
    const asked = {
      format,
      redact,
      ...(table === undefined ? {} : { table }),
      ...(compressed && { compressed }),
    };
    return this.#save(name, host, (out) => this.#write(startExport, asked, source, out));
  }

  /** Like {@link export}, for a report or a replay page. */
  async report(
    { format, sections, redact, range }: MethodParams<'exportReport'>,
    source: ExportSource,
    host: HostEnvironment,
  ): Promise<ExportResponse | null> {
    const name = buildReportFileName(redact ? 'redacted' : source.title, format);
    const asked = {
      format: format === 'pdf' ? 'html' : format,
      sections,
      redact,
      ...(range && { range }),
    } as const;
    const write = async (out: string): Promise<ExportOutcome> => {
      const { bytes, events } = await this.#write(startReport, asked, source, out);
      return { bytes, events };
    };
    if (format !== 'pdf') return this.#save(name, host, write);
    const { printToPdf } = host;
    if (printToPdf === undefined) throw new Error(NO_PDF_IN_BROWSER);
    return this.#save(name, host, async (out) => {
      const scratch = createScratchFolder('report');
      try {
        const page = path.join(scratch.folder, name);
        const { events } = await write(page);
        const pdf = await printToPdf(await readFile(page, 'utf8'));
        assertReplaceable({ file: out, inputs: [source.file], force: true });
        writeFileAtomically(out, pdf);
        return { bytes: pdf.length, events };
      } finally {
        scratch.remove();
      }
    });
  }

  #write<Asked, Outcome>(
    begin: (
      options: Asked & Omit<ExportOptions, 'part' | 'format' | 'redact'>,
      reaper: ChildProcessReaper,
      onProgress: (at: ImportExportProgress) => void,
      limits?: ImportExportLimits,
    ) => ImportExportTask<Outcome>,
    asked: Asked,
    { file: traceFile, foreign, title }: ExportSource,
    out: string,
  ): Promise<Outcome> {
    // The save dialog has already confirmed any overwrite.
    const options = { ...asked, traceFile, foreign, title, freshId: uuid(), out, force: true };
    return this.#run('export', path.basename(out), (onProgress) =>
      begin(options, this.#reaper, onProgress, foreign ? EXPORT_LIMITS : undefined),
    );
  }

  async #save(
    name: string,
    { saveDialog, showInFolder }: HostEnvironment,
    begin: (out: string) => Promise<ExportOutcome>,
  ): Promise<ExportResponse | null> {
    if (saveDialog !== undefined) {
      const out = await saveDialog(name);
      if (out === null) return null;
      const outcome = await begin(out);
      const shownAs = showInFolder === undefined ? null : randomBytes(16).toString('hex');
      if (shownAs !== null) this.#placed.set(shownAs, out);
      return { name: path.basename(out), ...outcome, download: null, shownAs };
    }
    const scratch = createScratchFolder('export', this.#root.folder);
    try {
      const outcome = await begin(path.join(scratch.folder, name));
      const ticket = randomBytes(16).toString('hex');
      this.#downloads.set(ticket, { scratch, name });
      return { name, ...outcome, download: `/download/${ticket}`, shownAs: null };
    } catch (error) {
      scratch.remove();
      throw error;
    }
  }

  /**
   * Reveals an exported file in its folder.
   *
   * @throws If the file no longer exists.
   */
  show(shownAs: string, { showInFolder }: Pick<HostEnvironment, 'showInFolder'>): void {
    const file = this.#placed.get(shownAs);
    if (file === undefined || !existsSync(file))
      throw new Error(`${file ?? 'The file'} no longer exists. Export the run again.`);
    showInFolder?.(file);
  }

  /**
   * Imports a file as a trace.
   *
   * @param more Log files of other servers in the same cluster. The promise rejects with
   *   `UnrelatedFilesError` if the files do not belong to one cluster.
   */
  import(
    { file, name }: FileWithDisplayName,
    out: string,
    more: readonly FileWithDisplayName[] = [],
    choices: LogChoices = {},
  ): Promise<ImportOutcome> {
    const now = new Date().toISOString();
    const format = name === PASTED_TEXT ? 'server-logs' : 'auto';
    const asked = { file, name, more, format, out, force: false, freshId: uuid(), now } as const;
    const options = { ...asked, ...choices, labVersion: getAppVersion() };
    return this.#run('import', name, (onProgress) => startImport(options, this.#reaper, onProgress));
  }

  takeDownload(address: string): { file: string; name: string; done(): void } | undefined {
    const ticket = /^\/download\/([0-9a-f]{32})$/.exec(address)?.[1] ?? '';
    const download = this.#downloads.get(ticket);
    if (download === undefined) return undefined;
    this.#downloads.delete(ticket);
    const { scratch, name } = download;
    return { file: path.join(scratch.folder, name), name, done: () => scratch.remove() };
  }

  cancel(id: number): void {
    this.#running.get(id)?.task.cancel();
  }

  /** Calls `watcher` now and after every change. Returns a function that unsubscribes. */
  watch(watcher: (transfers: ImportExportInProgress[]) => void): () => void {
    this.#watchers.add(watcher);
    watcher(this.#list());
    return () => this.#watchers.delete(watcher);
  }

  /** Cancels all transfers and removes the downloads that were never fetched. */
  async close(): Promise<void> {
    const running = [...this.#running.values()];
    for (const { task } of running) task.cancel();
    await Promise.allSettled(running.map(({ task }) => task.outcome));
    for (const { scratch } of this.#downloads.values()) scratch.remove();
    this.#downloads.clear();
  }

  async #run<T>(
    kind: ImportExportInProgress['kind'],
    name: string,
    begin: (onProgress: (at: ImportExportProgress) => void) => ImportExportTask<T>,
  ): Promise<T> {
    if (this.#running.size >= TRANSFERS_MAX)
      throw new Error(
        `${TRANSFERS_MAX} exports and imports are already in progress. Wait for one to finish, or cancel one.`,
      );
    const id = ++this.#count;
    const transfer: ImportExportInProgress = {
      id,
      kind,
      name,
      phase: kind === 'export' ? 'writing' : 'reading',
      share: 0,
    };
    const task = begin(({ phase, done, total }) => {
      transfer.phase = phase;
      transfer.share = total === 0 ? 1 : Math.min(1, done / total);
      this.#publish();
    });
    this.#running.set(id, { transfer, task });
    this.#publish();
    try {
      return await task.outcome;
    } finally {
      this.#running.delete(id);
      this.#publish();
    }
  }

  #list(): ImportExportInProgress[] {
    return [...this.#running.values()].map(({ transfer }) => ({ ...transfer }));
  }

  #publish(): void {
    const list = this.#list();
    for (const watcher of this.#watchers) watcher(list);
  }
}
