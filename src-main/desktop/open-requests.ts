/**
 * Requests from the operating system to open traces and links. They arrive as arguments or events, before or
 * after the window exists.
 */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseLink } from '../api/links.ts';
import { isTraceName } from '../formats/model/exchange-formats.ts';

export type TraceOrLinkToOpen =
  /**
   * `more` lists files that were chosen together with `file`, such as the log files of other servers in the
   * same cluster.
   */
  | { readonly kind: 'trace'; readonly file: string; readonly more?: readonly string[] }
  | { readonly kind: 'link'; readonly link: string };

/**
 * Extracts traces and links from command-line arguments, resolving paths against `cwd`. Switches and the
 * app's own path are ignored.
 */
export function parseTracesAndLinksToOpen(argv: readonly string[], cwd: string): TraceOrLinkToOpen[] {
  const requests: TraceOrLinkToOpen[] = [];
  for (const argument of argv) {
    if (parseLink(argument)) requests.push({ kind: 'link', link: argument });
    else if (!argument.startsWith('-')) {
      const file = toFilePath(argument);
      if (isTraceName(file)) requests.push({ kind: 'trace', file: path.resolve(cwd, file) });
    }
  }
  return requests;
}

/**
 * Converts a `file:` URL, which a file manager may pass, to a path. A URL that is malformed or names another
 * host is returned unchanged, so that the user gets an error about a missing file.
 */
function toFilePath(argument: string): string {
  if (!/^file:\//i.test(argument)) return argument;
  try {
    return fileURLToPath(argument);
  } catch {
    return argument;
  }
}

/** Queues open requests until a handler is set, because they may arrive before the window is ready. */
export class QueueOfTracesAndLinksToOpen {
  readonly #waiting: TraceOrLinkToOpen[] = [];
  #take: ((request: TraceOrLinkToOpen) => void) | undefined;

  add(...requests: readonly TraceOrLinkToOpen[]): void {
    for (const request of requests) {
      if (this.#take) this.#take(request);
      else this.#waiting.push(request);
    }
  }

  /** Sets the handler. It receives the queued requests now, and later ones immediately. */
  setHandler(take: (request: TraceOrLinkToOpen) => void): void {
    this.#take = take;
    for (const request of this.#waiting.splice(0)) take(request);
  }
}
