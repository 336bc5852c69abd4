/** Formats commands to match how this copy of Quorum Lab is started, so that users can type them as shown. */
import { existsSync } from 'node:fs';
import path from 'node:path';

/** Both sources and build output are two folders below the project root. A package has no sources. */
const hasSources = existsSync(path.resolve(import.meta.dirname, '../../src-main'));

export function isCheckout(): boolean {
  return hasSources;
}

const IN_CHECKOUT = 'npm run -s lab --';
const INSTALLED = 'quorum-lab';

/** Returns a command as the user would type it, such as `npm run -s lab -- run` or `quorum-lab run`. */
export function commandText(command: string): string {
  return `${isCheckout() ? IN_CHECKOUT : INSTALLED} ${command}`;
}

/** Matches the command before a subcommand, at the start of inline code or of a line. */
const COMMAND_IN_MANUAL = /(^ *|`)quorum-lab (?=[a-z-]+\b)/gm;

/** Rewrites the commands in a manual page, so that they work as shown for this copy. */
export function rewriteCommandsForThisCopy(text: string): string {
  return isCheckout() ? text.replace(COMMAND_IN_MANUAL, `$1${IN_CHECKOUT} `) : text;
}
