/**
 * The entry point of the writer process, which makes one change to a finished trace. It may be killed at any
 * time.
 */
import { handleSingleRequest } from '../../runtime/forked.ts';
import { writeFindings } from '../findings.ts';
import type { MessageFromTraceWriter, MessageToTraceWriter } from '../trace-messages.ts';
import { migrateExternalTrace } from './migrate-external.ts';
import { writeBookmark } from './write-bookmark.ts';
import { updateSavedTrace } from './write-trace.ts';

handleSingleRequest<MessageToTraceWriter, MessageFromTraceWriter>(
  (message) => {
    write(message);
    return { kind: 'done' };
  },
  (error) => ({ kind: 'refused', error }),
);

function write(message: MessageToTraceWriter): void {
  if (message.kind === 'migrate') {
    migrateExternalTrace(message.traceFile);
    return;
  }
  const { traceFile, runId } = message;
  if (message.kind === 'bookmark') {
    writeBookmark(traceFile, runId, message.change);
    return;
  }
  const { findings } = message;
  updateSavedTrace(traceFile, runId, 'findings', (database) => writeFindings(database, findings));
}
