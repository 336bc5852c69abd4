/** The request loop that the import/export process and the report process share. */
import path from 'node:path';
import { explainFullDisk } from '../runtime/full-disk.ts';
import { handleSingleRequest } from '../runtime/forked.ts';
import { TraceOpenError } from '../trace/reader/trace-open-error.ts';
import type { ImportExportProgress, MessageFromImportExport } from './exchange-messages.ts';
import { ExchangeError, UnrelatedFilesError } from '../formats/files/exchange-error.ts';

const PROGRESS_MS = 100;

/** Answers the supervisor's one request with the result of `run`, or with the reason why it failed. */
export function serveExchangeRequest<Request extends { options: { part: string; out: string | null } }>(
  run: (request: Request, progress: (at: ImportExportProgress) => void) => Promise<MessageFromImportExport>,
): void {
  handleSingleRequest<Request, MessageFromImportExport>(
    (request, lab) =>
      run(
        request,
        throttleProgress((at) => lab.say({ kind: 'progress', progress: at })),
      ).catch((error: unknown) => {
        // Only this process has the error's code. The folder to which standard output is redirected is unknown.
        const { part, out } = request.options;
        const full = out === '-' ? undefined : explainFullDisk(error, [path.dirname(part)]);
        throw full === undefined ? error : new ExchangeError(full.message);
      }),
    (reason, error) => {
      const usage = error instanceof ExchangeError || error instanceof TraceOpenError;
      return { kind: 'failed', error: reason, usage, isApart: error instanceof UnrelatedFilesError };
    },
  );
}

function throttleProgress(report: (at: ImportExportProgress) => void): (at: ImportExportProgress) => void {
  let reportedMs = -Infinity;
  return (at) => {
    if (performance.now() - reportedMs < PROGRESS_MS) return;
    reportedMs = performance.now();
    report(at);
  };
}
