/** Reads a user's text file in any supported encoding. */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { TextDecodingError, decodeTextFile } from '../text/text-decoding.ts';

/** An error in a user's file. The message gives the file, line and column, and says what was expected. */
export class FileError extends Error {}

/** The limits on the length of a text. */
export const YAML_CHARS_MAX = 2 ** 20;
export const JSON_CHARS_MAX = 32 * 2 ** 20;

const CHUNK_BYTES = 65_536;

/** The size at which reading stops, and the reason to report. */
export interface SizeLimit {
  readonly bytesMax: number;
  readonly message: string;
}

/** Returns a limit that lets a text of `charsMax` characters pass in every encoding. */
export function getTextLimit(charsMax: number): SizeLimit {
  // A character or a byte order mark takes at most three bytes.
  return { bytesMax: 3 * (charsMax + 1), message: `the file is too large (the limit is ${charsMax} bytes)` };
}

let pinnedTexts: Map<string, string> | undefined;

/**
 * Runs an action during which {@link readText} on this thread ignores changes to files. It returns the text in `texts`
 * if there is one, and otherwise reads the file and adds it.
 *
 * @param texts The text of each file, by its absolute path.
 */
export async function withPinnedTexts<Result>(
  texts: Map<string, string>,
  action: () => Promise<Result>,
): Promise<Result> {
  pinnedTexts = texts;
  try {
    return await action();
  } finally {
    pinnedTexts = undefined;
  }
}

/** Returns the contents of a text file or pipe. Throws {@link FileError} if it cannot be read, is too long or is not text. */
export function readText(file: string, charsMax = YAML_CHARS_MAX): string {
  const text = pinnedTexts?.get(path.resolve(file)) ?? readCurrentText(file, charsMax);
  pinnedTexts?.set(path.resolve(file), text);
  return text;
}

function readCurrentText(file: string, charsMax: number): string {
  const { bytesMax, message } = getTextLimit(charsMax);
  try {
    const bytes = readAtMost(file, bytesMax);
    const text = bytes && decodeTextFile(bytes);
    if (text !== undefined && text.length <= charsMax) return text;
  } catch (error) {
    if (error instanceof TextDecodingError)
      throw new FileError(`${file}: ${error.message}.`, { cause: error });
    const code = (error as NodeJS.ErrnoException).code;
    const why =
      code === 'ENOENT'
        ? 'file not found'
        : code === 'EISDIR'
          ? 'is a folder, not a file'
          : `cannot read the file (${code})`;
    throw new FileError(`${file}: ${why}.`, { cause: error });
  }
  throw new FileError(`${file}: ${message}.`);
}

/** Returns undefined if there are more than `bytesMax` bytes. A pipe or a device has no size, so it is read until then. */
function readAtMost(file: string, bytesMax: number): Buffer | undefined {
  const stats = statSync(file);
  // To open a built-in file of the desktop app, Electron would extract it and leave the copy behind.
  if (stats.isFile()) return stats.size > bytesMax ? undefined : readFileSync(file);
  const descriptor = openSync(file, 'r');
  try {
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    const chunks: Buffer[] = [];
    for (let bytes = 0; bytes <= bytesMax;) {
      const length = readSync(descriptor, buffer);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, length)));
      bytes += length;
    }
    return undefined;
  } finally {
    closeSync(descriptor);
  }
}
