/** The entry point of a replay page's worker, which runs queries so that the window stays responsive. */
import { getErrorMessage } from '../runtime/error-message.ts';
import type { QueryName, QueryParams } from '../trace/model/queries/queries.ts';
import { runQuery } from '../trace/reader/queries/index.ts';
import { openEmbeddedTrace, type EmbeddedTrace } from './embedded-trace.ts';
import type { MessageFromWorker, OpenMessage, QueryMessage } from './worker-messages.ts';

const opened = Promise.withResolvers<EmbeddedTrace>();

async function answer({ id, query, params }: QueryMessage): Promise<MessageFromWorker> {
  try {
    return {
      id,
      json: JSON.stringify(runQuery(await opened.promise, query, params as QueryParams<QueryName>)),
    };
  } catch (error) {
    return { id, error: `The query "${query}" failed on the trace in this page: ${getErrorMessage(error)}` };
  }
}

addEventListener('message', ({ data }: MessageEvent<OpenMessage | QueryMessage>) => {
  if (data.kind === 'open') opened.resolve(openEmbeddedTrace(data));
  else void answer(data).then((message) => postMessage(message));
});
