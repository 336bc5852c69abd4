/** `quorum-lab starter LANGUAGE`: writes a minimal program from which to begin a Raft. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { printHints, parseChoiceFlag, print, printJson } from '../output.ts';
import { LANGUAGES } from '../definitions/constants.ts';
import { writeOutput } from '../traces/text-output.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';

const STARTERS = {
  python: { name: 'raft.py', interpreter: process.platform === 'win32' ? 'python' : 'python3' },
  javascript: { name: 'raft.mjs', interpreter: 'node' },
} as const;

export function writeStarter(
  language: string,
  given: string | undefined,
  flags: { force?: boolean; json?: boolean },
): void {
  const { name, interpreter } = STARTERS[parseChoiceFlag('The language', LANGUAGES, language)];
  const file = given ?? name;
  assertReplaceable({ file, force: flags.force });
  writeOutput('starter', file, readFileSync(path.join(getResourceFolder(), 'starters', name), 'utf8'), 0o755);
  const next = formatCliCommand(
    `test --stages --bin ${interpreter} ${/^[\w./-]+$/.test(file) ? file : `"${file}"`}`,
  );
  if (flags.json) printJson<'starter'>({ file: path.resolve(file), next });
  else {
    print(`Wrote ${file}. It answers init and echo, which passes the first stage.`);
    printHints(['Next, run:', `  ${next}`]);
  }
}
