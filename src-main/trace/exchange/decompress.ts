/** Decompresses gzipped input, such as rotated logs, into a temporary folder next to the new trace. */
import {
  closeSync,
  createReadStream,
  createWriteStream,
  mkdirSync,
  openSync,
  readSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { ImportedFile } from './exchange-messages.ts';
import { ExchangeError } from './output-file.ts';
import { getDecompressedInputFolder } from './partial-output.ts';

/** The limit on decompressed size, because a small file can expand enormously. */
const BYTES_MAX = 8 * 2 ** 30;
const NAME_LENGTH_MAX = 80;
const GZIP = Buffer.from([0x1f, 0x8b]);

export type DecompressedInputFile = Required<ImportedFile>;

/**
 * Returns the input files, with each gzipped file replaced by a decompressed copy.
 *
 * @param part The temporary path of the trace.
 */
export async function decompressInputs(
  files: readonly DecompressedInputFile[],
  part: string,
): Promise<DecompressedInputFile[]> {
  const plain: DecompressedInputFile[] = [];
  for (const [at, given] of files.entries()) {
    if (!isPacked(given.file)) {
      plain.push(given);
      continue;
    }
    const folder = getDecompressedInputFolder(part);
    mkdirSync(folder, { recursive: true });
    const name = given.name.replace(/\.gz$/i, '');
    // Keep the name for error messages, but sanitise it because it is untrusted.
    const file = join(folder, `${at + 1}-${name.replace(/[^\w.-]+/g, '-').slice(-NAME_LENGTH_MAX)}`);
    await unpack(given.file, file);
    plain.push({ name, file });
  }
  return plain;
}

function isPacked(file: string): boolean {
  const head = Buffer.alloc(GZIP.length);
  try {
    // Opening a pipe would block until a writer connects.
    if (!statSync(file).isFile()) return false;
    const fd = openSync(file, 'r');
    try {
      readSync(fd, head);
    } finally {
      closeSync(fd);
    }
  } catch {
    // Ignore the error here. It is reported later, when the importer reads the file.
    return false;
  }
  return head.equals(GZIP);
}

async function unpack(from: string, to: string): Promise<void> {
  let bytes = 0;
  async function* counted(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      bytes += chunk.length;
      if (bytes > BYTES_MAX) throw new Error(`it expands to more than ${BYTES_MAX / 2 ** 30} GiB`);
      yield chunk;
    }
  }
  try {
    await pipeline(createReadStream(from), createGunzip(), counted, createWriteStream(to, { flags: 'wx' }));
  } catch (error) {
    throw new ExchangeError(
      `Cannot decompress ${from}: ${getErrorMessage(error)}. Decompress it yourself, or copy the original file again.`,
      {
        cause: error,
      },
    );
  }
}
