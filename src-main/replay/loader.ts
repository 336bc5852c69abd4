/** The first script of a replay page. It unpacks the embedded files, and starts the worker and the window. */
import type { ReplayContents, ReplayHost, ReplayPart } from '../api/replay-page.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import type { MessageFromWorker, OpenMessage, QueryMessage } from './worker-messages.ts';

/** Decompresses an embedded file, and removes its element to free the memory. */
function unpack(part: ReplayPart): Response {
  const element = document.getElementById(`replay-${part}`);
  if (element === null) throw new Error('the file is incomplete');
  const binary = atob(element.textContent);
  element.remove();
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')));
}

/** Starts the worker on the embedded trace, and returns a function that sends it a query. */
async function startWorker(fileBytes: number): Promise<ReplayHost['query']> {
  const [script, sqlite, trace] = await Promise.all([
    unpack('worker').arrayBuffer(),
    unpack('sqlite').arrayBuffer(),
    unpack('trace').arrayBuffer(),
  ]);
  const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
  const pending = new Map<number, PromiseWithResolvers<string>>();
  let nextId = 0;
  worker.addEventListener('message', ({ data }: MessageEvent<MessageFromWorker>) => {
    if ('json' in data) pending.get(data.id)?.resolve(data.json);
    else pending.get(data.id)?.reject(new Error(data.error));
    pending.delete(data.id);
  });
  worker.addEventListener('error', () => showFailure('the browser could not run its worker'));
  worker.postMessage({ kind: 'open', sqlite, trace, fileBytes } satisfies OpenMessage, [sqlite, trace]);
  return (query, params) => {
    const id = nextId++;
    const answer = Promise.withResolvers<string>();
    // Copy the parameters through JSON, because the window's reactive objects cannot be posted.
    const plain = JSON.parse(JSON.stringify(params)) as object;
    pending.set(id, answer);
    worker.postMessage({ kind: 'query', id, query, params: plain } satisfies QueryMessage);
    return answer.promise;
  };
}

function showFailure(reason: string): void {
  const message = document.createElement('p');
  message.role = 'alert';
  message.textContent = `Cannot open this replay: ${reason.replace(/\.$/, '')}. Download the file again, and open it in a current browser.`;
  document.body.replaceChildren(message);
}

async function start(): Promise<void> {
  const contents = await unpack('contents').text();
  const { run } = JSON.parse(contents) as ReplayContents;
  const [query, css, code] = await Promise.all([
    startWorker(run.fileBytes),
    unpack('style').text(),
    unpack('window').text(),
  ]);
  Object.assign(globalThis, { quorumLabReplay: { contents, query } satisfies ReplayHost });
  const style = document.createElement('style');
  style.nonce = document.querySelector<HTMLMetaElement>('meta[property=csp-nonce]')?.nonce ?? '';
  style.textContent = css;
  // The Content Security Policy allows this script by its hash.
  const script = document.createElement('script');
  script.textContent = code;
  document.head.append(style, script);
}

// This script comes before the embedded files, so that it also runs if the download was cut short.
addEventListener('DOMContentLoaded', () => {
  start().catch((error: unknown) => showFailure(getErrorMessage(error)));
});
