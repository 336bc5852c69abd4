/** The entry point of the import/export process, which can safely be killed at any time. */
import type { MessageToImportExport } from './exchange-messages.ts';
import { exportTrace } from './export.ts';
import { importTrace } from './import.ts';
import { serveExchangeRequest } from './serve-request.ts';
import { copyTrace } from './qlab/trace-copy.ts';
import { unpackTrace } from './qlab/unpack-trace.ts';

serveExchangeRequest<MessageToImportExport>(async (message, progress) => {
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
});
