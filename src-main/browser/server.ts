/** Serves the UI and the API to browsers on this machine. It listens only on 127.0.0.1. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { WebSocketServer } from 'ws';
import { API_SECRET_KEY } from '../api/bridge.ts';
import { MAX_API_CALL_BYTES, UPLOAD_FILES_MAX } from '../api/limits.ts';
import { formatLink, parseLink } from '../api/links.ts';
import type { UserProgram } from '../node/node-messages.ts';
import { formatCliCommand } from '../runtime/command-text.ts';
import { createAppBackend, type AppBackend } from '../lab/lab.ts';
import { UploadTooLargeError } from '../lab/files/upload.ts';
import { getUiFolder, readUiFile } from '../lab/files/ui-files.ts';
import { BrowserAuth } from './auth.ts';
import { serveApiOverWebSocket } from './websocket-api.ts';

const CLOSE_MS_MAX = 1_000;

interface BrowserHost {
  /** The address to open, with its one-time token. */
  address: string;
  lab: AppBackend;
  close(): Promise<void>;
}

interface BrowserHostOptions {
  /** The TCP port. 0 lets the system choose one. */
  port: number;
  /** Trace files or links to open in the first browser tab that connects. */
  open: readonly string[];
  /** If true, each trace opens at its first finding. */
  atFinding?: boolean;
  /** The only program that a browser may run as the nodes of a cluster. */
  program?: UserProgram | undefined;
  log(level: 'info' | 'warn' | 'error', text: string): void;
}

/**
 * Starts the server. Rejects with a message for the user if the port is in use, the UI is not built, or a
 * file to open is not a trace.
 */
export async function startBrowserHost(options: BrowserHostOptions): Promise<BrowserHost> {
  getUiFolder();
  const lab = createAppBackend({ kind: 'browser', log: options.log, program: options.program });
  try {
    const links = await linksTo(lab, options);
    return await listen(lab, links, options.port);
  } catch (error) {
    await lab.close();
    throw error;
  }
}

async function linksTo(lab: AppBackend, { open, atFinding }: BrowserHostOptions): Promise<string[]> {
  const place =
    atFinding === true ? ({ view: 'timeline', finding: 'first' } as const) : ({ view: 'summary' } as const);
  const links: string[] = [];
  for (const item of open) {
    const isLink = item.startsWith('quorum-lab:');
    if (isLink && !parseLink(item))
      throw new Error(
        `"${item}" is not a valid Quorum Lab link. Links look like quorum-lab://run/<run id>/timeline. Copy the link again.`,
      );
    links.push(isLink ? item : formatLink({ runId: await lab.openFile(item), ...place }));
  }
  return links;
}

async function listen(lab: AppBackend, links: string[], port: number): Promise<BrowserHost> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(
        error.code === 'EADDRINUSE'
          ? new Error(
              `Port ${port} on 127.0.0.1 is in use. Choose another with --port, or omit --port to use a free one.`,
            )
          : new Error(
              `Port ${port} on 127.0.0.1 cannot be used (${error.code}). Choose another with --port, or omit --port to use a free one.`,
            ),
      );
    });
    server.listen(port, '127.0.0.1', resolve);
  });
  const bound = (server.address() as AddressInfo).port;
  const auth = new BrowserAuth(bound);
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_API_CALL_BYTES });
  server.on('request', (request, response) => {
    answer(request, response, auth, lab).catch((error: Error) => sendError(response, 500, error.message));
  });
  server.on('upgrade', (request, socket, head) => {
    // The socket has no error listener until the WebSocket takes over, so a connection reset would otherwise
    // crash the process.
    socket.on('error', () => socket.destroy());
    if (!request.url?.startsWith('/api?') || !auth.isFromPage(request)) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n');
      return;
    }
    sockets.handleUpgrade(request, socket, head, (webSocket) => {
      serveApiOverWebSocket(webSocket, lab);
      // Traces and links from the command line open only in the first browser tab that connects.
      for (const link of links.splice(0)) webSocket.send(JSON.stringify({ t: 'link', link }));
    });
  });
  return {
    address: `http://127.0.0.1:${bound}/?token=${auth.token}`,
    lab,
    close: async () => {
      server.close();
      for (const client of sockets.clients) client.close(1001, 'the lab was closed');
      await lab.close();
      setTimeout(() => server.closeAllConnections(), CLOSE_MS_MAX).unref();
    },
  };
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  auth: BrowserAuth,
  lab: AppBackend,
): Promise<void> {
  if (!auth.isSameOrigin(request, false))
    return sendError(response, 403, 'This address is only for Quorum Lab on this machine.');
  const url = new URL(request.url ?? '/', 'http://lab');
  const token = url.searchParams.get('token');
  if (request.method === 'GET' && url.pathname === '/' && token !== null) {
    const { cookie, secret } = auth.redeemToken(token) ?? {};
    if (cookie === undefined && !auth.isAuthenticated(request)) return sendError(response, 403, USED);
    // Use a meta refresh, because a redirect that started at another site would not send a SameSite=Strict
    // cookie.
    response.writeHead(200, {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      ...(cookie ? { 'set-cookie': cookie } : {}),
    });
    const script =
      secret === undefined ? '' : `<script>localStorage.setItem('${API_SECRET_KEY}', '${secret}')</script>`;
    response.end(
      `<!doctype html><meta charset="utf-8">${script}<link rel="icon" href="data:,"><meta http-equiv="refresh" content="0;url=/"><title>Quorum Lab</title>`,
    );
    return;
  }
  if (!auth.isAuthenticated(request)) return sendError(response, 403, USED);
  if (request.method === 'POST' && url.pathname === '/upload')
    return receiveUpload(request, response, auth, lab);
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return sendError(response, 405, 'Method not allowed. Only GET requests and trace uploads are supported.');
  if (request.method === 'GET' && url.pathname.startsWith('/download/'))
    return sendDownload(url.pathname, response, lab);
  const file = await readUiFile(url.pathname);
  response.writeHead(file.status, { ...file.headers, 'content-length': file.body.length });
  response.end(request.method === 'HEAD' ? undefined : file.body);
}

const USED = `This browser is not authorised, because the printed link works only once. Run "${formatCliCommand('serve')}" again to get a new link.`;

/** Sends an exported file once. The file is deleted after it is sent or the browser disconnects. */
async function sendDownload(address: string, response: ServerResponse, lab: AppBackend): Promise<void> {
  const download = lab.takeDownload(address);
  if (download === undefined)
    return sendError(response, 404, 'This file has already been downloaded. Export it again.');
  const { file, name, done } = download;
  try {
    const { size } = await stat(file);
    response.writeHead(200, {
      'content-type': 'application/octet-stream',
      'content-length': size,
      'content-disposition': `attachment; filename="${name}"`,
      'cache-control': 'no-store',
    });
    await pipeline(createReadStream(file), response);
  } finally {
    done();
  }
}

async function receiveUpload(
  request: IncomingMessage,
  response: ServerResponse,
  auth: BrowserAuth,
  lab: AppBackend,
): Promise<void> {
  if (!auth.isFromPage(request))
    return sendError(response, 403, 'Uploads are accepted only from the Quorum Lab page.');
  const header = request.headers['x-file-name'];
  const names = typeof header === 'string' ? header.split(',').map(decodeName) : ['the file'];
  const ofBytes = Number(request.headers['content-length']);
  try {
    if (request.headers['x-logs'] !== undefined) {
      const logs = { sent: sentFiles(names, request.headers['x-file-bytes']), chunks: request };
      return json(response, 200, { runId: await lab.openLogs(logs, request.headers['x-add-to']) });
    }
    const runId =
      names.length > 1
        ? await lab.importTraces(sentFiles(names, request.headers['x-file-bytes']), request)
        : await lab.importTrace(
            names[0] ?? 'the file',
            request,
            Number.isSafeInteger(ofBytes) ? ofBytes : undefined,
          );
    json(response, 200, { runId });
  } catch (error) {
    // Close the connection instead of waiting for the rest of the upload.
    if (!request.complete) response.setHeader('connection', 'close');
    if (error instanceof UploadTooLargeError)
      return json(response, 413, {
        error: `${error.message} Open it from the command line instead: ${formatCliCommand('serve FILE')}`,
      });
    // Report the error with status 200. An invalid file is an expected outcome, and the browser would log an
    // error status in its console.
    json(response, 200, { error: (error as Error).message });
  }
}

function sentFiles(names: readonly string[], lengths: unknown): { name: string; bytes: number }[] {
  const bytes = String(lengths).split(',').map(Number);
  if (names.length > UPLOAD_FILES_MAX)
    throw new Error(`Cannot upload ${names.length} files at once. Upload at most ${UPLOAD_FILES_MAX}.`);
  if (bytes.length !== names.length || !bytes.every((count) => Number.isSafeInteger(count) && count >= 0))
    throw new Error('An upload of several files must include the length of each file.');
  return names.map((name, at) => ({ name, bytes: bytes[at] ?? 0 }));
}

function decodeName(header: string): string {
  try {
    return decodeURIComponent(header).slice(0, 200);
  } catch {
    return 'the file';
  }
}

function json(response: ServerResponse, status: number, value: object): void {
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(JSON.stringify(value));
}

function sendError(response: ServerResponse, status: number, text: string): void {
  if (response.headersSent) {
    response.end();
    return;
  }
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' });
  response.end(`${text}\n`);
}
