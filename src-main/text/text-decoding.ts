/** Decodes users' files: as UTF-8, or as UTF-16 if a byte order mark says so. Windows PowerShell writes the latter. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Thrown when bytes are not text. The message is meant to follow the file name. */
export class TextDecodingError extends Error {
  constructor(options?: ErrorOptions) {
    super('is not text in UTF-8. If it is a text file, save it as UTF-8', options);
  }
}

/**
 * Decodes a file chunk by chunk. A character may span two chunks.
 *
 * @param toleratesDamage Replaces invalid bytes with U+FFFD, and keeps null characters.
 * @throws TextDecodingError for an invalid byte or a null character.
 */
export function* decodeChunks(chunks: Iterable<Uint8Array>, toleratesDamage = false): Generator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  const decode = (bytes: Uint8Array, stream: boolean): string => {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: !toleratesDamage });
    let text: string;
    try {
      text = decoder.decode(bytes, { stream });
    } catch (cause) {
      throw new TextDecodingError({ cause });
    }
    if (!toleratesDamage && text.includes('\0')) throw new TextDecodingError();
    return text;
  };
  for (const bytes of chunks) yield decode(bytes, true);
  yield decode(new Uint8Array(0), false);
}

/**
 * Decodes a whole file. A lone carriage return becomes a line feed, because the YAML parser does not end a line there.
 *
 * @throws TextDecodingError for an invalid byte or a null character.
 */
export function decodeTextFile(bytes: Uint8Array): string {
  return [...decodeChunks([bytes])].join('').replaceAll(/\r(?!\n)/g, '\n');
}
