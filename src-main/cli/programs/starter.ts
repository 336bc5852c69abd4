/** `quorum-lab starter LANGUAGE`: writes a minimal program from which to begin a Raft. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { getResourceFolder } from '../../runtime/resources.ts';
import { printHints, parseChoiceFlag, print, printJson, UsageError } from '../output.ts';
import { LANGUAGES } from '../definitions/constants.ts';
import { explainFullDisk } from '../../runtime/full-disk.ts';

const STARTERS = {
  python: { name: 'raft.py', interpreter: process.platform === 'win32' ? 'python' : 'python3' },
  javascript: { name: 'raft.mjs', interpreter: 'node' },
} as const;

export function writeStarter(language: string, given: string | undefined, flags: { json?: boolean }): void {
  const { name, interpreter } = STARTERS[parseChoiceFlag('The language', LANGUAGES, language)];
  const file = given ?? name;
  createFile(file, readFileSync(path.join(getResourceFolder(), 'starters', name)));
  const next = formatCliCommand(
    `test --stages --bin ${interpreter} ${/^[\w./-]+$/.test(file) ? file : `"${file}"`}`,
  );
  if (flags.json) printJson<'starter'>({ file: path.resolve(file), next });
  else {
    print(`Wrote ${file}. It answers init and echo, which passes the first stage.`);
    printHints(['Next, run:', `  ${next}`]);
  }
}

function createFile(file: string, content: Buffer): void {
  try {
    writeFileSync(file, content, { flag: 'wx', mode: 0o755 });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw (
      explainFullDisk(error, [file]) ??
      new UsageError(
        code === 'EEXIST'
          ? `${file} already exists, so it was not overwritten. Name another file after the language.`
          : `Cannot write ${file} (${code}). Name a file in an existing, writable folder.`,
        { cause: error },
      )
    );
  }
}
