/**
 * Extracts untrusted gzip, ZIP and tar archives. Every entry is written to a numbered file in the scratch
 * folder, so its own name never reaches the file system. Links and devices are skipped.
 */
import { closeSync, createReadStream, createWriteStream, openSync, readSync } from 'node:fs';
import { statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { crc32, createGunzip } from 'node:zlib';
import { Parser as TarParser, type EntryData } from 'tar';
import { fromFdPromise as readZip, getFileNameLowLevel } from 'yauzl';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { tryRemoveFile } from '../../runtime/busy-files.ts';
import { closeFileStreams } from './close-file-streams.ts';
import type { InputFile } from './input-file.ts';
import { ExchangeError } from './exchange-error.ts';

/** The kinds that are recognised only so that a message can name them. */
const UNSUPPORTED_KINDS = ['xz', 'zstd', 'bzip2'] as const;

type ArchiveKind = 'gzip' | 'zip' | 'tar' | (typeof UNSUPPORTED_KINDS)[number];

/** An archive is damaged, encrypted, or of an unsupported kind. */
export class UnreadableArchiveError extends ExchangeError {}

/** The limit on the bytes that one import extracts. */
export const EXTRACTED_BYTES_MAX = 8 * 2 ** 30;
/** Logs compress by a factor of 10 to 100. An archive that expands far more is rejected early. */
export const EXPANSION_MAX = 500;
/** The size up to which any expansion is accepted. */
export const SMALL_BYTES = 256 * 2 ** 20;
const LABEL_LENGTH_MAX = 200;
/**
 * A log becomes a sparse file if it is truncated while its server has it open. Its entry is the file without its
 * holes, which hold no lines.
 */
const TAR_FILE_TYPES: ReadonlySet<string> = new Set(['File', 'OldFile', 'ContiguousFile', 'SparseFile']);

const SIGNATURES: readonly (readonly [kind: ArchiveKind, offset: number, bytes: string])[] = [
  ['gzip', 0, '\u001f\u008b'],
  ['zip', 0, 'PK\u0003\u0004'],
  ['tar', 257, 'ustar'],
  ['xz', 0, '\u00fd7zXZ\u0000'],
  ['zstd', 0, '(\u00b5/\u00fd'],
  // The signature of the first block, which follows `BZh` and the block size.
  ['bzip2', 4, '1AY&SY'],
];
const HEAD_BYTES = 512;

/** Returns the kind of archive, based on the file's contents, or undefined for any other file. */
export function detectArchiveKind({ file }: InputFile): ArchiveKind | undefined {
  const head = Buffer.alloc(HEAD_BYTES);
  try {
    const fd = openSync(file, 'r');
    try {
      readSync(fd, head);
    } finally {
      closeSync(fd);
    }
  } catch {
    // The error is reported when the importer reads the file.
    return undefined;
  }
  const text = head.toString('latin1');
  return SIGNATURES.find(([, offset, bytes]) => text.startsWith(bytes, offset))?.[0];
}

export class ArchiveExtractor {
  readonly #folder: string;
  readonly #progress: (done: number, total: number) => void;
  readonly #countEntries: (label: string, count: number) => void;
  #files = 0;
  /** The size of the user's own archives, not counting those inside them. */
  #packedBytes = 0;
  #extractedBytes = 0;

  /** @param countEntries Called with the number of entries found. It throws if there are too many. */
  constructor(
    folder: string,
    progress: (done: number, total: number) => void,
    countEntries: (label: string, count: number) => void,
  ) {
    this.#folder = folder;
    this.#progress = progress;
    this.#countEntries = countEntries;
  }

  /**
   * Extracts one level of an archive.
   *
   * @param isOriginal False for an archive that was itself extracted. It is deleted afterwards.
   * @throws UnreadableArchiveError if the archive cannot be read, and ExchangeError if it exceeds a limit.
   */
  async extract(archive: InputFile, kind: ArchiveKind, isOriginal: boolean): Promise<InputFile[]> {
    const { size } = statSync(archive.file);
    if (isOriginal) this.#packedBytes += size;
    try {
      if (UNSUPPORTED_KINDS.some((one) => one === kind))
        throw new UnreadableArchiveError(
          `${archive.label} is compressed with ${kind}, which the lab cannot read. Extract it yourself, and import the extracted files.`,
        );
      if (kind === 'zip') return await this.#unzip(archive);
      return kind === 'tar' ? await this.#untar(archive, size) : [await this.#gunzip(archive, size)];
    } catch (error) {
      if (error instanceof ExchangeError) throw error;
      throw new UnreadableArchiveError(
        `Cannot extract ${archive.label}: ${getErrorMessage(error)}. Extract it yourself, or copy the original file again.`,
        { cause: error },
      );
    } finally {
      if (!isOriginal) tryRemoveFile(archive.file);
    }
  }

  async #gunzip(archive: InputFile, size: number): Promise<InputFile> {
    const file = this.#nextFile();
    await gunzipFile(archive.file, file, (bytes, packedBytes) => {
      this.#addBytes(archive, bytes);
      this.#progress(packedBytes, size);
    });
    return { ...archive, file };
  }

  async #unzip(archive: InputFile): Promise<InputFile[]> {
    // The library would close the file in the background, while the caller may already be deleting it.
    const fd = openSync(archive.file, 'r');
    try {
      // Names are decoded below, because the library would reject the whole archive for one absolute path.
      const zip = await readZip(fd, { autoClose: false, decodeStrings: false });
      this.#countEntries(archive.label, zip.entryCount);
      const entries = [];
      for await (const entry of zip.eachEntry()) entries.push(entry);
      // The library verifies the declared sizes, so the limit can be checked before anything is written.
      const total = entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0);
      this.#addBytes(archive, total);
      const found: InputFile[] = [];
      let done = 0;
      for (const entry of entries) {
        if (entry.uncompressedSize === 0) continue;
        if (entry.isEncrypted()) throw new Error('it is protected by a password');
        const name = getFileNameLowLevel(
          entry.generalPurposeBitFlag,
          entry.fileNameRaw,
          entry.extraFields,
          false,
        );
        const input = this.#describeEntry(archive, name, entry.getLastModDate());
        const contents = await zip.openReadStreamPromise(entry);
        const output = createWriteStream(input.file, { flags: 'wx' });
        await pipeline(contents, verifyChecksum(input, entry.crc32), output).finally(() =>
          closeFileStreams(output),
        );
        found.push(input);
        this.#progress((done += entry.uncompressedSize), total);
      }
      return found;
    } finally {
      closeSync(fd);
    }
  }

  async #untar(archive: InputFile, size: number): Promise<InputFile[]> {
    const found: InputFile[] = [];
    let fd: number | undefined;
    const closeEntry = (): void => {
      if (fd !== undefined) closeSync(fd);
      fd = undefined;
    };
    const openEntry = (entry: EntryData): void => {
      this.#countEntries(archive.label, 1);
      if (!TAR_FILE_TYPES.has(entry.type) || entry.size === 0) return;
      // An extracted tar file was counted when it was decompressed, and its entries cannot be larger.
      const input = this.#describeEntry(archive, entry.path, entry.mtime);
      found.push(input);
      fd = openSync(input.file, 'wx');
    };
    // Unlike the library's commands, its parser decompresses nothing. Such bytes would not count towards the limits.
    const parser = new TarParser({ strict: true });
    const writeParsed = (): void => {
      for (let event = parser.next(); event !== undefined; event = parser.next()) {
        if (event.type === 'entry') openEntry(event.entry);
        else if (event.type !== 'body') closeEntry();
        else if (fd !== undefined) writeFileSync(fd, event.data);
      }
    };
    const packed = createReadStream(archive.file, { highWaterMark: 2 ** 20 });
    try {
      for await (const chunk of packed as AsyncIterable<Buffer>) {
        parser.push(chunk);
        writeParsed();
        this.#progress(packed.bytesRead, size);
      }
      parser.end();
      writeParsed();
    } finally {
      closeEntry();
      await closeFileStreams(packed);
    }
    return found;
  }

  #describeEntry({ label, modifiedMs }: InputFile, name: string, modified: Date | undefined): InputFile {
    return {
      file: this.#nextFile(),
      label: `${label}/${name.replace(/^(?:\.?\/)+/, '').slice(-LABEL_LENGTH_MAX)}`,
      isNamed: false,
      modifiedMs: modified?.getTime() ?? modifiedMs,
    };
  }

  /** The extension keeps one path from being a prefix of another, so each can be replaced in a message. */
  #nextFile(): string {
    return path.join(this.#folder, `${++this.#files}.extracted`);
  }

  #addBytes({ label }: InputFile, bytes: number): void {
    this.#extractedBytes += bytes;
    const excess = describeExcessiveExpansion(this.#extractedBytes, this.#packedBytes);
    if (excess !== undefined)
      throw new ExchangeError(
        `${label} ${excess}. Extract it yourself, and import only the files that you need.`,
      );
  }
}

/** Returns a step of a pipeline that fails if the data of a ZIP entry is damaged. The library does not check that. */
function verifyChecksum(
  { label }: InputFile,
  expected: number,
): (chunks: AsyncIterable<Buffer>) => AsyncGenerator<Buffer> {
  return async function* (chunks) {
    let checksum = 0;
    for await (const chunk of chunks) {
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
    if (checksum !== expected)
      throw new UnreadableArchiveError(
        `${label} is damaged: its checksum is wrong. Copy the original archive again.`,
      );
  };
}

/** Says which limit an archive exceeds, in words that follow its name. Undefined if it exceeds none. */
export function describeExcessiveExpansion(extractedBytes: number, packedBytes: number): string | undefined {
  if (extractedBytes > EXTRACTED_BYTES_MAX)
    return `expands to more than the limit of ${EXTRACTED_BYTES_MAX / 2 ** 30} GiB`;
  if (extractedBytes > Math.max(SMALL_BYTES, EXPANSION_MAX * packedBytes))
    return `expands to more than ${EXPANSION_MAX} times its size`;
  return undefined;
}

/**
 * Decompresses a gzip file into a new file.
 *
 * @param count Receives the size of each chunk before it is written, and the compressed bytes read so far. It
 *   throws to stop the decompression.
 */
export async function gunzipFile(
  from: string,
  to: string,
  count: (chunkBytes: number, packedBytes: number) => void,
): Promise<void> {
  const packed = createReadStream(from);
  async function* counted(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      count(chunk.length, packed.bytesRead);
      yield chunk;
    }
  }
  const output = createWriteStream(to, { flags: 'wx' });
  await pipeline(packed, createGunzip({ chunkSize: 2 ** 18 }), counted, output).finally(() =>
    closeFileStreams(packed, output),
  );
}
