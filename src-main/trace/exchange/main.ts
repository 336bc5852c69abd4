/** The entry point of the import/export process, which can safely be killed at any time. */
import { TraceOpenError } from '../reader/trace-open-error.ts';
import { handleSingleRequest, type LabChannel } from '../../runtime/forked.ts';
import { exportTrace } from './export.ts';
import { importTrace } from './import.ts';
import { ExchangeError, UnrelatedFilesError } from './output-file.ts';
import { copyTrace } from './trace-copy.ts';
import type { FromExchange, ExchangeProgress, ToExchange } from './exchange-messages.ts';

const PROGRESS_MS = 100;

handleSingleRequest<ToExchange, FromExchange>(run, (reason, error) => {
  const usage = error instanceof ExchangeError || error instanceof TraceOpenError;
  return { kind: 'failed', error: reason, usage, isApart: error instanceof UnrelatedFilesError };
});

async function run(message: ToExchange, lab: LabChannel<FromExchange>): Promise<FromExchange> {
  const progress = throttleProgress((at) => lab.say({ kind: 'progress', progress: at }));
  if (message.kind === 'export') {
    const { options } = message;
    const { format } = options;
    const outcome =
      format === 'qlab' ? await copyTrace(options, progress) : exportTrace({ ...options, format }, progress);
    return { kind: 'exported', outcome };
  }
  return { kind: 'imported', outcome: await importTrace(message.options, progress) };
}

function throttleProgress(report: (at: ExchangeProgress) => void): (at: ExchangeProgress) => void {
  let reportedMs = -Infinity;
  return (at) => {
    if (performance.now() - reportedMs < PROGRESS_MS) return;
    reportedMs = performance.now();
    report(at);
  };
}
