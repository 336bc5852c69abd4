/**
 * Exports and imports traces in a separate process, because an external file is untrusted input and could
 * block a thread.
 */
import { tmpdir } from 'node:os';
import path from 'node:path';
import { ExchangeError, UnrelatedFilesError } from '../formats/files/exchange-error.ts';
import { registerFilesForCleanup, getTemporaryPath } from '../runtime/scratch.ts';
import type {
  ExportOptions,
  ExportOutcome,
  MessageFromImportExport,
  ImportOptions,
  ImportOutcome,
  ImportExportProgress,
  MessageToImportExport,
  MessageToReporter,
  ReportOutcome,
  ReportRequest,
  UnpackOptions,
} from '../exchange/exchange-messages.ts';
import { removePartialOutput } from '../formats/files/partial-output.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import { runChildTask, type ChildTaskOutcome } from '../processes/child-task.ts';
import type { ChildExit } from '../processes/child.ts';
import type { ProcessLimits } from '../processes/process-watchdog.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

export interface ImportExportTask<T> {
  readonly outcome: Promise<T>;
  /** Cancels the task. No files are left behind, and `outcome` rejects. */
  cancel(): void;
}

/** The resource limits of a task that reads an untrusted file. */
export interface ImportExportLimits extends ProcessLimits {
  readonly heapMibMax: number;
}

/**
 * The resource limits for importing a trace. A million events need 550 MiB and ten million need 980 MiB,
 * including SQLite's cache and index sorting. Because the total time grows with the file, the time limits
 * apply to each interval between two progress reports. They must be long enough to build the indexes of a
 * long trace, during which no progress is reported.
 */
export const IMPORT_LIMITS: ImportExportLimits = {
  heapMibMax: 512,
  rssBytesMax: 1280 * 2 ** 20,
  cpuMsMax: 120_000,
  wallMsMax: 600_000,
};

/**
 * The limits for an interactive export of an external trace. The output is streamed while the trace is read.
 */
export const EXPORT_LIMITS: ImportExportLimits = {
  ...IMPORT_LIMITS,
  heapMibMax: 1_024,
  rssBytesMax: 1_536 * 2 ** 20,
};

const CANCELLED = 'Cancelled. Nothing was written.';

export function startExport(
  options: Omit<ExportOptions, 'part'>,
  reaper: ChildProcessReaper,
  onProgress: (progress: ImportExportProgress) => void,
  limits?: ImportExportLimits,
): ImportExportTask<ExportOutcome> {
  const part = getTemporaryPath(options.out);
  return start(
    { kind: 'export', options: { ...options, part } },
    reaper,
    onProgress,
    ({ exported }) => exported?.outcome,
    limits && { name: options.traceFile, limits },
  );
}

/** Writes a report or a replay page. Its process is separate, because it also checks and draws the run. */
export function startReport(
  options: Omit<ReportRequest, 'part'>,
  reaper: ChildProcessReaper,
  onProgress: (progress: ImportExportProgress) => void,
  limits?: ImportExportLimits,
): ImportExportTask<ReportOutcome> {
  const { out } = options;
  const part = getTemporaryPath(out === null || out === '-' ? path.join(tmpdir(), 'report') : out);
  return start(
    { kind: 'report', options: { ...options, part } },
    reaper,
    onProgress,
    ({ reported }) => reported?.outcome,
    limits && { name: options.traceFile, limits },
  );
}

export function startImport(
  options: Omit<ImportOptions, 'part'>,
  reaper: ChildProcessReaper,
  onProgress: (progress: ImportExportProgress) => void,
  limits: ImportExportLimits = IMPORT_LIMITS,
): ImportExportTask<ImportOutcome> {
  const part = getTemporaryPath(options.out);
  const name = options.name ?? options.file;
  return start(
    { kind: 'import', options: { ...options, part } },
    reaper,
    onProgress,
    ({ imported }) => imported?.outcome,
    { name, limits },
  );
}

/** Turns a compressed trace into an ordinary one. Rejects with `TraceOpenError` if the file is unusable. */
export async function unpackTraceFile(
  options: Omit<UnpackOptions, 'part'>,
  reaper: ChildProcessReaper,
  onProgress: (progress: ImportExportProgress) => void = () => undefined,
): Promise<void> {
  const part = getTemporaryPath(options.out);
  await start(
    { kind: 'unpack', options: { ...options, part } },
    reaper,
    onProgress,
    ({ unpacked }) => unpacked,
    { name: options.name, limits: IMPORT_LIMITS },
  ).outcome.catch((error: unknown) => {
    throw error instanceof ExchangeError ? new TraceOpenError(error.message, { cause: error }) : error;
  });
}

function start<T>(
  task: MessageToImportExport | MessageToReporter,
  reaper: ChildProcessReaper,
  onProgress: (progress: ImportExportProgress) => void,
  outcomeOf: (replies: ChildTaskOutcome<MessageFromImportExport>['replies']) => T | undefined,
  bounded?: { readonly name: string; readonly limits: ImportExportLimits },
): ImportExportTask<T> {
  const { part, out } = task.options;
  const claim = registerFilesForCleanup(part);
  const cancelled = new AbortController();
  let reached = '';
  const kind = task.kind === 'report' ? 'reporter' : 'exchange';
  const finished = runChildTask<MessageFromImportExport, typeof task>(kind, task, reaper, {
    stdout: out === '-' ? 'inherit' : 'ignore',
    // By default, the young generation grows by more than 100 MiB while a long file is parsed.
    flags: ['--max-semi-space-size=16'],
    limits: bounded?.limits,
    signal: cancelled.signal,
    onMessage: (message, extend) => {
      if (message.kind !== 'progress') return;
      const { phase, done } = message.progress;
      if (reached !== `${phase} ${done}`) extend();
      reached = `${phase} ${done}`;
      onProgress(message.progress);
    },
  }).then(({ replies, exceeded, ...exit }) => {
    const outcome = outcomeOf(replies);
    if (outcome === undefined) removePartialOutput(part);
    claim.release();
    if (outcome !== undefined) return outcome;
    if (replies.failed) throw failureOf(replies.failed);
    if (cancelled.signal.aborted) throw new ExchangeError(CANCELLED);
    throw (
      (bounded && refusalOf(task.kind === 'report' ? 'export' : task.kind, bounded.name, exit, exceeded)) ??
      new Error(exit.lastWords ?? `The ${task.kind} ended unexpectedly, with no error message.`)
    );
  });
  return { outcome: finished, cancel: () => cancelled.abort() };
}

function failureOf({ error, usage, isApart }: Extract<MessageFromImportExport, { kind: 'failed' }>): Error {
  if (isApart) return new UnrelatedFilesError(error);
  return usage ? new ExchangeError(error) : new Error(error);
}

/**
 * True if the exit looks like V8 running out of heap. In that case, standard error holds only a native stack
 * trace.
 */
function ranOutOfHeap({ code, signal }: ChildExit): boolean {
  return signal === 'SIGABRT' || signal === 'SIGTRAP' || code === 134;
}

function refusalOf(
  what: MessageToImportExport['kind'],
  name: string,
  exit: ChildExit,
  exceeded: string | undefined,
): Error | undefined {
  const how = exceeded ?? (ranOutOfHeap(exit) ? 'exceeded its memory limit' : undefined);
  if (how === undefined) return undefined;
  return new ExchangeError(
    `${name} cannot be ${what}ed: the ${what === 'unpack' ? 'process' : what} ${how} and was stopped. Nothing was written. The file may be damaged or malicious, so get a fresh copy from its source.`,
  );
}
