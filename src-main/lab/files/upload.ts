/** Helpers for streamed uploads from the UI. */
import { open } from 'node:fs/promises';
import { FILE_HEAD_BYTES } from '../../trace/reader/compressed-header.ts';

/** Thrown when an upload exceeds its size limit. */
export class UploadTooLargeError extends Error {}

interface PeekedUpload {
  readonly head: Buffer;
  /** The whole upload, including `head`. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

export async function peekUpload(chunks: AsyncIterable<Uint8Array>): Promise<PeekedUpload> {
  const rest = chunks[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  let bytes = 0;
  while (bytes < FILE_HEAD_BYTES) {
    const next = await rest.next();
    if (next.done === true) break;
    first.push(next.value);
    bytes += next.value.length;
  }
  return { head: Buffer.concat(first).subarray(0, FILE_HEAD_BYTES), chunks: whole(first, rest) };
}

async function* whole(
  first: readonly Uint8Array[],
  rest: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield* first;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}

/**
 * Streams an upload to a new file that only this user can read. The `what` argument is the noun to use in
 * error messages.
 *
 * @throws UploadTooLargeError if the upload exceeds `bytesMax`.
 */
export async function saveUpload(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
  what: 'trace' | 'file',
): Promise<void> {
  const handle = await open(file, 'wx', 0o600);
  try {
    let bytes = 0;
    for await (const chunk of chunks) {
      bytes += chunk.length;
      if (bytes > bytesMax)
        throw new UploadTooLargeError(
          `Cannot upload a ${what} larger than ${Math.round(bytesMax / 2 ** 20)} MiB.`,
        );
      await handle.write(chunk);
    }
  } finally {
    await handle.close();
  }
}

/** The name and size of an uploaded file. */
export interface UploadedFile {
  readonly name: string;
  readonly bytes: number;
}

/**
 * Splits concatenated uploads into files of the declared sizes.
 *
 * @throws UploadTooLargeError if their total size exceeds `bytesMax`.
 */
export async function saveUploads(
  files: readonly { readonly file: string; readonly bytes: number }[],
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
): Promise<void> {
  const parts = new Parts(chunks);
  let leftBytes = bytesMax;
  for (const { file, bytes } of files) {
    await saveUpload(file, parts.take(bytes), leftBytes, 'file');
    leftBytes -= bytes;
  }
}

/** Splits a stream into parts of given lengths. */
class Parts {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #rest: Uint8Array = new Uint8Array();

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async *take(bytes: number): AsyncGenerator<Uint8Array> {
    for (let left = bytes; left > 0;) {
      if (this.#rest.length === 0) {
        const next = await this.#chunks.next();
        if (next.done === true) throw new Error('The upload was incomplete. Send the files again.');
        this.#rest = next.value;
      }
      const part = this.#rest.subarray(0, left);
      this.#rest = this.#rest.subarray(part.length);
      left -= part.length;
      yield part;
    }
  }
}
