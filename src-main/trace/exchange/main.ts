/** The entry point of the import/export process, which can safely be killed at any time. */
import { TraceOpenError } from '../reader/trace-open-error.ts';
import { handleSingleRequest, type SupervisorChannel } from '../../runtime/forked.ts';
import { exportTrace } from './export.ts';
import { importTrace } from './import.ts';
import { ExchangeError, UnrelatedFilesError } from './output-file.ts';
import { copyTrace } from './trace-copy.ts';
import { unpackTrace } from './unpack-trace.ts';
import type {
  MessageFromImportExport,
  ImportExportProgress,
  MessageToImportExport,
} from './exchange-messages.ts';

const PROGRESS_MS = 100;

handleSingleRequest<MessageToImportExport, MessageFromImportExport>(run, (reason, error) => {
  const usage = error instanceof ExchangeError || error instanceof TraceOpenError;
  return { kind: 'failed', error: reason, usage, isApart: error instanceof UnrelatedFilesError };
});

async function run(
  message: MessageToImportExport,
  lab: SupervisorChannel<MessageFromImportExport>,
): Promise<MessageFromImportExport> {
  const progress = throttleProgress((at) => lab.say({ kind: 'progress', progress: at }));
  if (message.kind === 'export') {
    const { options } = message;
    const { format } = options;
    const outcome =
      format === 'qlab' ? await copyTrace(options, progress) : exportTrace({ ...options, format }, progress);
    return { kind: 'exported', outcome };
  }
  if (message.kind === 'unpack') {
    await unpackTrace(message.options, progress);
    return { kind: 'unpacked' };
  }
  return { kind: 'imported', outcome: await importTrace(message.options, progress) };
}

function throttleProgress(report: (at: ImportExportProgress) => void): (at: ImportExportProgress) => void {
  let reportedMs = -Infinity;
  return (at) => {
    if (performance.now() - reportedMs < PROGRESS_MS) return;
    reportedMs = performance.now();
    report(at);
  };
}
