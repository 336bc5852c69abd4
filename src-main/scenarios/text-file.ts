/** Reads a user's text file in any supported encoding. */
import { readFileSync } from 'node:fs';
import { TextDecodingError, decodeTextFile } from '../text/text-decoding.ts';

/** An error in a user's file. The message gives the file, line and column, and says what was expected. */
export class FileError extends Error {}

/** Returns the contents of a text file. Throws {@link FileError} if it cannot be read or is not text. */
export function readText(file: string): string {
  try {
    return decodeTextFile(readFileSync(file));
  } catch (error) {
    if (error instanceof TextDecodingError) {
      const place = error.line === undefined ? file : `${file}:${error.line}`;
      throw new FileError(`${place}: ${error.message}.`, { cause: error });
    }
    const code = (error as NodeJS.ErrnoException).code;
    const why =
      code === 'ENOENT'
        ? 'file not found'
        : code === 'EISDIR'
          ? 'is a folder, not a file'
          : `cannot read the file (${code})`;
    throw new FileError(`${file}: ${why}.`, { cause: error });
  }
}
