/** Packs a run and the window into one self-contained HTML file. `src-main/replay` has the code that opens it. */
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import type { ReplayContents, ReplayPart } from '../api/replay-page.ts';
import { summarizeRun } from '../api/run-summary.ts';
import type { TraceCheckResult } from '../checks/model/verdict.ts';
import { isSourceCheckout } from '../runtime/command-text.ts';
import { getResourceFolder } from '../runtime/resources.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { escapeMarkup } from '../text/escape-markup.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import { loadReplayHelp } from './replay-help.ts';

/** The size limit of a page. A page of this size needs about 500 MB of the browser's memory. */
export const REPLAY_PAGE_BYTES_MAX = 25e6;

interface ReplayPageInput {
  /** The content of a `.qlab.gz` file in the current version of the file format. */
  readonly compactTrace: Uint8Array;
  /** The `info` of that trace. For a redacted page, this and `check` must come from the redacted copy. */
  readonly info: TraceInfo;
  /** The result of checking that trace, or null if it was not checked. */
  readonly check: TraceCheckResult | null;
  readonly whatIfs: ReplayContents['whatIfs'];
}

/**
 * Returns the HTML of a replay page.
 *
 * @throws ExchangeError if the page would be too large, or if the viewer has not been built.
 */
export function renderReplayPage({ compactTrace, info, check, whatIfs }: ReplayPageInput): string {
  const folder = getViewerFolder();
  const read = (name: string): Buffer => readFileSync(path.join(folder, name));
  const loader = read('loader.js');
  const windowScript = read('window.js');
  const contents: ReplayContents = { run: summarizeRun(info), check, whatIfs, help: loadReplayHelp(folder) };
  const parts: Record<ReplayPart, Uint8Array> = {
    style: gzipSync(read('window.css')),
    window: gzipSync(windowScript),
    worker: gzipSync(read('worker.js')),
    sqlite: gzipSync(read('sqlite3.wasm')),
    trace: compactTrace,
    // The loader reads this part first, so it notices at once if the end of the file is missing.
    contents: gzipSync(JSON.stringify(contents)),
  };
  const nonce = randomBytes(16).toString('base64url');
  const html = [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${buildPolicy([loader, windowScript], nonce)}">`,
    `<meta property="csp-nonce" nonce="${nonce}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="color-scheme" content="dark light">',
    '<meta name="referrer" content="no-referrer">',
    `<title>${escapeMarkup(info.title)} · Quorum Lab</title>`,
    '<link rel="icon" href="data:,">',
    `<script>${loader.toString()}</script>`,
    '</head>',
    '<body>',
    '<!-- The licences of the software and fonts in this file are listed under Help, Licences. -->',
    '<div id="app"><p>Opening the replay…</p><noscript>This page needs JavaScript.</noscript></div>',
    ...Object.entries(parts).map(
      ([name, bytes]) =>
        `<script type="application/gzip" id="replay-${name}">${Buffer.from(bytes).toString('base64')}</script>`,
    ),
    '</body>',
    '</html>',
    '',
  ].join('\n');
  checkReplayPageSize(Buffer.byteLength(html));
  return html;
}

/** Returns a Content Security Policy that allows only the given scripts, and no request of any kind. */
function buildPolicy(scripts: readonly Buffer[], styleNonce: string): string {
  const hashes = scripts.map((script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} 'wasm-unsafe-eval'`,
    'worker-src blob:',
    `style-src 'nonce-${styleNonce}'`,
    'img-src data: blob:',
    'font-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

/** @throws ExchangeError if a page of this size would exceed the limit. */
export function checkReplayPageSize(bytes: number): void {
  if (bytes <= REPLAY_PAGE_BYTES_MAX) return;
  throw new ExchangeError(
    `This run needs a replay page of at least ${(Math.ceil(bytes / 1e5) / 10).toFixed(1)} MB, but the limit is ${REPLAY_PAGE_BYTES_MAX / 1e6} MB. ` +
      'Choose a shorter time range (--from and --to on the command line), or export a compressed trace.',
  );
}

function getViewerFolder(): string {
  const folder = path.join(getResourceFolder(), '..', 'out', 'replay');
  if (existsSync(path.join(folder, 'window.js'))) return folder;
  throw new ExchangeError(
    isSourceCheckout()
      ? 'The viewer for replay pages has not been built yet. Run `npm run build`.'
      : `The viewer for replay pages is missing from ${folder}. Reinstall Quorum Lab.`,
  );
}
