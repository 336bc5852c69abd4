/** Serves the UI's built files, over `app://` on the desktop and over HTTP in the browser host. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { getResourceFolder } from '../../runtime/resources.ts';
import { isSourceCheckout } from '../../runtime/command-text.ts';
import { CHROMIUM_LICENCES_URL_PATH, readChromiumLicences } from '../content/electron-licences.ts';

/** The placeholder in the built `index.html` that is replaced with a new nonce on each load. */
const NONCE_PLACEHOLDER = 'NONCE-OF-THIS-LOAD';

const HTML = 'text/html; charset=utf-8';
const TYPES: Record<string, string> = {
  '.html': HTML,
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.ttf': 'font/ttf',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
};

interface UiFileResponse {
  status: 200 | 404;
  headers: Record<string, string>;
  body: Uint8Array;
}

/** Returns the absolute path of the built UI. Throws with instructions if it has not been built. */
export function getUiFolder(): string {
  const folder = path.join(getResourceFolder(), '..', 'out', 'renderer');
  if (!existsSync(path.join(folder, 'index.html'))) {
    throw new Error(
      isSourceCheckout()
        ? 'The UI has not been built yet. Run `npm run build`, or `npm start`, which builds it.'
        : `The UI files are missing from ${folder}. Reinstall Quorum Lab.`,
    );
  }
  return folder;
}

/** The Content Security Policy for text-only pages. It allows no scripts or other resources. */
const TEXT_POLICY = "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/**
 * Returns a Content Security Policy that blocks other origins and all inline content, except styles that
 * carry the given nonce.
 */
function contentSecurityPolicy(nonce: string): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data: blob:",
    "font-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

/**
 * Returns the file for a URL path such as `/` or `/assets/index.js`. Paths outside the UI folder return 404.
 */
export async function readUiFile(urlPath: string): Promise<UiFileResponse> {
  const folder = getUiFolder();
  const headers: Record<string, string> = {
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
  };
  const notFound: UiFileResponse = {
    status: 404,
    headers: { ...headers, 'content-type': 'text/plain' },
    body: Buffer.from('not found'),
  };
  if (urlPath === CHROMIUM_LICENCES_URL_PATH) {
    const body = await readChromiumLicences();
    const ofText = { ...headers, 'content-type': HTML, 'content-security-policy': TEXT_POLICY };
    return body === undefined ? notFound : { status: 200, headers: ofText, body };
  }
  let relative: string;
  try {
    relative = decodeURIComponent(urlPath);
  } catch {
    return notFound;
  }
  const file = path.join(folder, relative === '/' ? 'index.html' : relative);
  const type = TYPES[path.extname(file)];
  if (!file.startsWith(folder + path.sep) || type === undefined || relative.includes('\0')) return notFound;
  let body: Buffer;
  try {
    body = await readFile(file);
  } catch {
    return notFound;
  }
  headers['content-type'] = type;
  if (path.basename(file) !== 'index.html') {
    // Built files have a content hash in their names, so they can be cached forever.
    headers['cache-control'] = 'public, max-age=31536000, immutable';
    return { status: 200, headers, body };
  }
  const nonce = randomBytes(16).toString('base64url');
  headers['cache-control'] = 'no-store';
  headers['content-security-policy'] = contentSecurityPolicy(nonce);
  return {
    status: 200,
    headers,
    body: Buffer.from(body.toString('utf8').replaceAll(NONCE_PLACEHOLDER, nonce)),
  };
}
