/** Resolves the program that a user names on the command line or in the desktop's file dialog. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import type { UserProgram } from '../../node/node-messages.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { findOnPath, isExecutable } from '../installed-program.ts';

/**
 * Returns the program with absolute paths, because each member runs in its own folder. Throws
 * {@link RequestRejectedError} if it is missing or not executable.
 *
 * @param command A path, or the name of a program on the PATH.
 * @param args Those that name existing files are made absolute.
 */
export function resolveUserProgram(command: string, args: readonly string[] = []): UserProgram {
  const isPath = command !== path.basename(command) || isFile(command);
  const file = isPath ? path.resolve(command) : findOnPath(command);
  if (file === undefined)
    throw new RequestRejectedError(
      'invalid-setup',
      `The program ${command} is neither in this folder nor on the PATH.`,
    );
  if (!isFile(file) && !isExecutable(file))
    throw new RequestRejectedError(
      'invalid-setup',
      existsSync(file) ? `${file} is a folder, not a program.` : `The program ${file} does not exist.`,
    );
  if (!isExecutable(file))
    throw new RequestRejectedError(
      'invalid-setup',
      `${file} is not executable. Run "chmod +x" on it, or name its interpreter first, as in --bin python3 ${path.basename(file)}.`,
    );
  const script = args.find(isFile);
  return {
    file,
    args: args.map((word) => (isFile(word) ? path.resolve(word) : word)),
    name: path.basename(script ?? file),
    workload: 'lin-kv',
  };
}

const INTERPRETERS = new Map([
  ['.py', process.platform === 'win32' ? 'python' : 'python3'],
  ['.rb', 'ruby'],
  ['.js', 'node'],
  ['.mjs', 'node'],
  ['.cjs', 'node'],
]);

/**
 * Like {@link resolveUserProgram}, for a file dialog, in which the user cannot name an interpreter. A script that
 * cannot be executed directly runs with the usual interpreter for its extension.
 */
export function resolveProgramFile(file: string): UserProgram {
  const interpreter = INTERPRETERS.get(path.extname(file).toLowerCase());
  const isDirect = process.platform !== 'win32' && isExecutable(file);
  if (interpreter === undefined || isDirect || !isFile(file)) return resolveUserProgram(file);
  const found = findOnPath(interpreter);
  if (found === undefined)
    throw new RequestRejectedError(
      'invalid-setup',
      `${path.basename(file)} needs ${interpreter}, which is not on the PATH.`,
    );
  return resolveUserProgram(found, [file]);
}

/** How the user named a program. */
export interface ProgramCommand extends Pick<UserProgram, 'file' | 'args'> {
  /** The absolute path of the file of `--fields`. */
  readonly fieldsFile?: string | undefined;
}

/**
 * Returns the words that identify a program. A script's usual interpreter is left out, so `python3 raft.py` and
 * `./raft.py` are the same program.
 */
export function getProgramIdentity({ file, args, fieldsFile }: ProgramCommand): readonly string[] {
  const interpreter = INTERPRETERS.get(path.extname(args[0] ?? '').toLowerCase());
  return [
    ...(path.basename(file, '.exe') === interpreter ? [] : [file]),
    ...args,
    ...(fieldsFile === undefined ? [] : ['--fields', fieldsFile]),
  ];
}

function isFile(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
