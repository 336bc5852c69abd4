/** `quorum-lab completion SHELL`: prints the script that connects a shell to `complete.ts`. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isSourceCheckout, quoteForShell } from '../../runtime/command-text.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { SHELLS } from '../definitions/constants.ts';
import { parseChoiceFlag, print } from '../output.ts';

export function printScript(given: string): void {
  const shell = parseChoiceFlag('The shell', SHELLS, given);
  print(readFileSync(path.join(getResourceFolder(), 'completion', `quorum-lab.${shell}`), 'utf8').trimEnd());
  if (!isSourceCheckout()) return;
  // A checkout installs no command that the shell could complete, so define one.
  const command = [process.execPath, ...process.execArgv, process.argv[1] ?? ''].map(quoteForShell).join(' ');
  print(
    shell === 'fish' ? `function quorum-lab; ${command} $argv; end` : `quorum-lab() { ${command} "$@"; }`,
  );
}
