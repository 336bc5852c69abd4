/** Finds the program of a system on this machine. The lab never downloads one, and no file or API call names one. */
import { execFile } from 'node:child_process';
import { accessSync, constants, lstatSync, statSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { getErrorMessage } from '../runtime/error-message.ts';

export interface ProgramDescription {
  /** The file name to look for on the PATH. */
  readonly command: string;
  /** The environment variable that names the program's file instead. */
  readonly variable: string;
  /** The arguments that make it print its version. */
  readonly versionArgs: readonly string[];
  /** Environment variables that it always gets, for example to turn off update checks. */
  readonly env: Readonly<Record<string, string>>;
  /** A sentence that says how to install it. */
  readonly install: string;
}

export interface InstalledProgram {
  readonly file: string;
  readonly version: string;
}

export interface MissingProgram {
  /** Sentences that say what is wrong and how to install the program. */
  readonly missing: string;
}

const VERSION_MS_MAX = 10_000;

/** Returns the program's absolute path, or undefined if there is no such executable file. */
export function locateProgram({ command, variable }: ProgramDescription): string | undefined {
  const named = process.env[variable];
  if (!named) return findOnPath(command);
  return isExecutable(path.resolve(named)) ? path.resolve(named) : undefined;
}

export function findOnPath(command: string): string | undefined {
  const name = process.platform === 'win32' && path.extname(command) === '' ? `${command}.exe` : command;
  // Relative entries are skipped, because they would run a file from whichever folder the lab was started in.
  const folders = (process.env['PATH'] ?? '').split(path.delimiter).filter((one) => path.isAbsolute(one));
  const found = folders.map((one) => path.join(one, name)).filter(isExecutable);
  // An alias comes last, because Windows has one for Python even if Python is not installed.
  return found.find((file) => !isAppExecutionAlias(file)) ?? found[0];
}

/** Locates the program and asks it for its version. */
export async function findProgram(program: ProgramDescription): Promise<InstalledProgram | MissingProgram> {
  const { command, variable, versionArgs, env, install } = program;
  const file = locateProgram(program);
  if (file === undefined) {
    const named = process.env[variable];
    return {
      missing: named
        ? `${variable} is set to ${named}, which is not an executable file.`
        : `${command} is not on the PATH. ${install} To use a file elsewhere, set ${variable} to its path.`,
    };
  }
  try {
    const options = { env: { PATH: process.env['PATH'], ...env }, timeout: VERSION_MS_MAX };
    const { stdout } = await promisify(execFile)(file, versionArgs, options);
    const version = new RegExp(String.raw`^${command}\D*(\d+\.\d+\.\d+)`, 'i').exec(stdout)?.[1];
    return version === undefined
      ? { missing: `${file} does not report a version of ${command}.` }
      : { file, version };
  } catch (error) {
    return { missing: `${file} could not be run: ${getErrorMessage(error).trim()}` };
  }
}

export function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return isAppExecutionAlias(file);
  }
}

/** True for the link through which Windows starts a Store app, such as Python. `stat` cannot follow such a link. */
function isAppExecutionAlias(file: string): boolean {
  if (process.platform !== 'win32') return false;
  try {
    if (lstatSync(file).isDirectory()) return false;
  } catch {
    return false;
  }
  try {
    // A link to a missing file does not throw.
    statSync(file, { throwIfNoEntry: false });
    return false;
  } catch {
    return true;
  }
}
