/** The entry point of the process that writes a report. It can safely be killed at any time. */
import { serveExchangeRequest } from '../exchange/serve-request.ts';
import type { MessageToReporter } from '../exchange/exchange-messages.ts';
import { writeReport } from './write-report.ts';

serveExchangeRequest<MessageToReporter>(async ({ options }, progress) => ({
  kind: 'reported',
  outcome: await writeReport(options, progress),
}));
