/** Reads an untrusted text file line by line, with size limits. */
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import {
  decodeText,
  detectEncoding,
  TextDecodingError,
  type TextEncoding,
} from '../../text/text-decoding.ts';
import { ExchangeError } from './exchange-error.ts';

export interface NumberedLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly text: string;
}

export interface ReadLinesOptions {
  readonly lineBytesMax: number;
  /**
   * Accepts invalid characters, and treats null bytes as line breaks. A log has null bytes where the machine lost
   * power, or where the file was truncated while it was open.
   */
  readonly toleratesDamage?: boolean;
  /** Keeps the spaces at both ends of a line. */
  readonly keepsSpaces?: boolean;
  /** Called as the file is read. */
  readonly progress?: (bytesRead: number, bytesTotal: number) => void;
}

/** A chunk's text must be small enough to be collected as short-lived garbage, or memory use doubles. */
const CHUNK_BYTES = 64 * 1024;
const LINE_FEED = 0x0a;
/** The line terminator of files without line feeds, as on classic Mac OS. */
const CARRIAGE_RETURN = 0x0d;
const ESCAPE = '\u001b';
const BINARY_SAMPLE_LENGTH = 8_192;
/** The share of unreadable characters above which a file is taken to be binary. */
const BINARY_SHARE = 0.1;

/**
 * Yields the non-empty lines.
 *
 * @throws ExchangeError if the file cannot be read, is not text, or has a line that is too long.
 */
export function* readLines(
  file: string,
  { lineBytesMax, toleratesDamage = false, keepsSpaces = false, progress }: ReadLinesOptions,
): Generator<NumberedLine> {
  const fd = openToRead(file);
  try {
    const total = fstatSync(fd).size;
    let number = 0;
    for (const { bytes, encoding, lineEnd, restBytes, readBytes } of wholeLines(file, fd, toleratesDamage)) {
      const text = toleratesDamage
        ? decodeDamagedText(file, bytes, encoding, number === 0)
        : refusing(file, () => decodeText(bytes, encoding, number + 1));
      // A log copied from a terminal contains colour codes.
      const plain = text.includes(ESCAPE) ? stripVTControlCharacters(text) : text;
      for (const piece of linesOf(plain, lineEnd)) {
        number++;
        if (piece.length > lineBytesMax) throw tooLong(file, number, lineBytesMax);
        for (const part of piece.includes('\0') ? piece.split(/\0+/) : [piece]) {
          const line = part.trim();
          if (line !== '') yield { number, text: keepsSpaces ? dropCarriageReturn(part) : line };
        }
      }
      // The line continues in the next chunk.
      if (plain.endsWith('\0')) number--;
      if (restBytes > lineBytesMax) throw tooLong(file, number + 1, lineBytesMax);
      progress?.(readBytes, total);
    }
  } finally {
    closeSync(fd);
  }
}

/** @throws ExchangeError if the first lines are mostly not text. */
function decodeDamagedText(
  file: string,
  bytes: Uint8Array,
  encoding: TextEncoding,
  isFirst: boolean,
): string {
  const text = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
  const sample = isFirst ? text.replace(/\0{8,}/g, '').slice(0, BINARY_SAMPLE_LENGTH) : '';
  const unreadable = sample.match(/(?![\t\n\r\p{Z}])[\p{Cc}\ufffd]/gu)?.filter((one) => one !== ESCAPE) ?? [];
  if (unreadable.length > BINARY_SHARE * sample.length)
    throw new ExchangeError(`${file} is not a text file. If it is compressed, decompress it first.`);
  return text;
}

interface WholeLines {
  /** The lines, without the byte order mark. The next chunk overwrites this buffer. */
  readonly bytes: Uint8Array;
  readonly encoding: TextEncoding;
  readonly lineEnd: number;
  /** The length of the incomplete line that follows. */
  readonly restBytes: number;
  readonly readBytes: number;
}

/** Yields chunks that end at a line boundary, so that no character is split. */
function* wholeLines(file: string, fd: number, breaksAtNull: boolean): Generator<WholeLines> {
  let buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  let held = readSync(fd, buffer);
  let readBytes = held;
  const { encoding, markBytes } = refusing(file, () => detectEncoding(buffer.subarray(0, held)));
  let from = markBytes;
  let lineEnd: number | undefined;
  for (let isLast = held === 0; ;) {
    const bytes = buffer.subarray(from, held);
    lineEnd ??= lineEndIn(bytes, encoding, isLast);
    let to = isLast ? held : from + offsetAfterLast(lineEnd ?? LINE_FEED, bytes, encoding);
    // A run of null bytes can be longer than any line.
    if (breaksAtNull && to === from) to += offsetAfterLast(0, bytes, encoding);
    const restBytes = held - to;
    yield {
      bytes: buffer.subarray(from, to),
      encoding,
      lineEnd: lineEnd ?? LINE_FEED,
      restBytes,
      readBytes,
    };
    if (isLast) return;
    buffer.copyWithin(0, to, held);
    if (restBytes === buffer.length) buffer = Buffer.concat([buffer], 2 * buffer.length);
    const filled = readSync(fd, buffer, restBytes, buffer.length - restBytes, null);
    isLast = filled === 0;
    held = restBytes + filled;
    readBytes += filled;
    from = 0;
  }
}

/** Detects the line terminator. Returns undefined if no line has ended yet. */
function lineEndIn(bytes: Uint8Array, encoding: TextEncoding, isWhole: boolean): number | undefined {
  if (offsetAfterLast(LINE_FEED, bytes, encoding) > 0) return LINE_FEED;
  const behind = offsetAfterLast(CARRIAGE_RETURN, bytes, encoding);
  // A carriage return at the very end of the chunk may still be followed by a line feed.
  return behind > 0 && (isWhole || behind < bytes.length - 1) ? CARRIAGE_RETURN : undefined;
}

/** Returns the offset after the last occurrence of the character, or 0 if there is none. */
function offsetAfterLast(character: number, bytes: Uint8Array, encoding: TextEncoding): number {
  if (encoding === 'utf-8') return bytes.lastIndexOf(character) + 1;
  const low = encoding === 'utf-16le' ? 0 : 1;
  for (let at = bytes.length - (bytes.length % 2) - 2; at >= 0; at -= 2)
    if (bytes[at + low] === character && bytes[at + 1 - low] === 0) return at + 2;
  return 0;
}

function dropCarriageReturn(line: string): string {
  return line.endsWith('\r') ? line.slice(0, -1) : line;
}

function linesOf(text: string, lineEnd: number): string[] {
  const lines = text.split(String.fromCharCode(lineEnd));
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

function refusing<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TextDecodingError)) throw error;
    const place = error.line === undefined ? file : `${file}, line ${error.line}:`;
    throw new ExchangeError(`${place} ${error.message}.`, { cause: error });
  }
}

function tooLong(file: string, number: number, lineBytesMax: number): ExchangeError {
  return new ExchangeError(
    `${file}, line ${number}: the line is longer than the limit of ${lineBytesMax / 2 ** 20} MiB for this format. Export the file again from its source.`,
  );
}

function openToRead(file: string): number {
  try {
    // Check the type first, because opening a pipe blocks until a writer connects.
    if (statSync(file).isFile()) return openSync(file, 'r');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'ENOENT' ? 'The file does not exist.' : `The file cannot be read (${message}).`;
    throw new ExchangeError(`${file}: ${why} Check its path and permissions.`, { cause: error });
  }
  throw new ExchangeError(`${file} is not a regular file. Specify a file to import.`);
}
