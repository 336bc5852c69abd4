/** Decides whether an output may take the place of an existing file. Every file that is written for a user passes here. */
import { readFileSync, statSync, type BigIntStats } from 'node:fs';
import { isInFolder, resolveRealPath } from '../../runtime/real-path.ts';
import { ExchangeError } from './exchange-error.ts';

export interface PlannedOutput {
  readonly file: string;
  /** The files and folders that the command reads. Any other word, such as the name of a scenario, does no harm. */
  readonly inputs?: readonly (string | undefined)[];
  readonly force?: boolean | undefined;
  /** The text to write. A file that already has it loses nothing. */
  readonly text?: string;
  /** Without it, every existing file needs `force`. */
  readonly earlier?: EarlierOutput;
}

/** Returns undefined if the file is what an earlier run of the command wrote, and otherwise a phrase such as `has notes`. */
export type EarlierOutput = (file: string) => string | undefined;

/** An import reads every file in a folder, but none with the name of a trace, a report or a scenario as a log. */
const OUTPUT_NAME = /\.(?:qlab|qlab\.gz|html?|md|markdown|ya?ml)$/i;

/** @throws ExchangeError if writing the output would destroy something else. */
export function assertReplaceable({ file, inputs = [], force, text, earlier }: PlannedOutput): void {
  const existing = tryStat(file);
  if (existing === undefined) return;
  if (!existing.isFile())
    throw new ExchangeError(
      `${file} is ${existing.isDirectory() ? 'a folder' : 'not a regular file'}. Specify a file.`,
    );
  if (
    text !== undefined &&
    existing.size === BigInt(Buffer.byteLength(text)) &&
    readFileSync(file, 'utf8') === text
  )
    return;
  if (inputs.some((input) => input !== undefined && isReadAs(input, file, existing)))
    throw new ExchangeError(`${file} is an input, so it cannot be overwritten. Choose another name.`);
  if (force === true || (earlier !== undefined && existing.size === 0n)) return;
  const objection = earlier === undefined ? 'already exists' : earlier(file);
  if (objection !== undefined)
    throw new ExchangeError(`${file} ${objection}. Choose another name, or overwrite it with --force.`);
}

function isReadAs(input: string, file: string, { ino, dev }: BigIntStats): boolean {
  const stats = tryStat(input);
  if (stats?.isDirectory())
    return !OUTPUT_NAME.test(file) && isInFolder(resolveRealPath(file), resolveRealPath(input));
  return stats?.ino === ino && stats.dev === dev;
}

/** Reading or writing such a path later reports what is wrong with it. */
function tryStat(file: string): BigIntStats | undefined {
  try {
    return statSync(file, { bigint: true });
  } catch {
    return undefined;
  }
}
