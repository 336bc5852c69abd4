/** The entry point of the import/export process. It can be killed safely at any time. */
import { TraceRefused } from '../reader/trace-refused.ts';
import { answerOnce, type ToLab } from '../../runtime/forked.ts';
import { exportTrace } from './export.ts';
import { importTrace } from './import.ts';
import { ExchangeRefused, NotOneRun } from './output-file.ts';
import { copyTrace } from './trace-copy.ts';
import type { FromExchange, Progress, ToExchange } from './exchange-messages.ts';

const PROGRESS_MS = 100;

answerOnce<ToExchange, FromExchange>(run, (reason, error) => {
  const usage = error instanceof ExchangeRefused || error instanceof TraceRefused;
  return { kind: 'failed', error: reason, usage, isApart: error instanceof NotOneRun };
});

async function run(message: ToExchange, lab: ToLab<FromExchange>): Promise<FromExchange> {
  const progress = seldom((at) => lab.say({ kind: 'progress', progress: at }));
  if (message.kind === 'export') {
    const { options } = message;
    const { format } = options;
    const outcome =
      format === 'qlab' ? await copyTrace(options, progress) : exportTrace({ ...options, format }, progress);
    return { kind: 'exported', outcome };
  }
  return { kind: 'imported', outcome: await importTrace(message.options, progress) };
}

function seldom(tell: (at: Progress) => void): (at: Progress) => void {
  let toldMs = -Infinity;
  return (at) => {
    if (performance.now() - toldMs < PROGRESS_MS) return;
    toldMs = performance.now();
    tell(at);
  };
}
