/** Reads files that the user dropped or selected. */
import { TextDecodingError, decodeTextFile, type BrowserFile } from '../../src-main/api/index.ts';

/** Reads a file as text. If it is not text, rejects with an error that names the file and the fix. */
export async function readTextFile(file: BrowserFile): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return decodeTextFile(bytes);
  } catch (error) {
    if (!(error instanceof TextDecodingError)) throw error;
    throw new Error(`${file.name} ${error.message}.`, { cause: error });
  }
}
