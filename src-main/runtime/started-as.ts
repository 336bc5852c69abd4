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

/** Matches the shorthand `lab` before a subcommand, at the start of inline code, a line or a table cell. */
const SHORT = /(^|`|\| )lab (?=[a-z-]+\b)/gm;

/** Rewrites the commands in a manual page for an installed copy. */
export function asInstalled(text: string): string {
  return text.replaceAll(IN_CHECKOUT, INSTALLED).replace(SHORT, `$1${INSTALLED} `);
}

/** Rewrites the commands in a manual page, so that they work as shown for this copy. */
export function asTypedHere(text: string): string {
  return isCheckout() ? text.replace(SHORT, `$1${IN_CHECKOUT} `) : asInstalled(text);
}
