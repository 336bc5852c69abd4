/** Reads files that the user dropped or selected. */
import { TextDecodingError, decodeTextFile, type BrowserFile } from '../../src-main/api/index.ts';

/**
 * Reads a file as text. If it is not valid text, rejects with an error that names the file, the line and the
 * fix.
 */
export async function readTextFile(file: BrowserFile): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return decodeTextFile(bytes);
  } catch (error) {
    if (!(error instanceof TextDecodingError)) throw error;
    const place = error.line === undefined ? file.name : `${file.name}, line ${error.line}:`;
    throw new Error(`${place} ${error.message}.`, { cause: error });
  }
}
