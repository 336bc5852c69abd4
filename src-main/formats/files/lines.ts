/** Reads an untrusted text file line by line, with size limits. */
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { decodeChunks, TextDecodingError } from '../../text/text-decoding.ts';
import { findSqliteHeader, readFileHead } from '../../trace/reader/compressed-header.ts';
import { ExchangeError } from './exchange-error.ts';

export interface NumberedLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly text: string;
}

export interface ReadLinesOptions {
  /** Compared with the number of characters, which is at most the number of bytes. */
  readonly lineBytesMax: number;
  /**
   * Accepts invalid characters, and treats null bytes as line breaks. A log has null bytes where the machine lost
   * power, or where the file was truncated while it was open.
   */
  readonly toleratesDamage?: boolean;
  /** Keeps the spaces at both ends of a line. */
  readonly keepsSpaces?: boolean;
  /** Also yields the lines that are empty or have only spaces. */
  readonly keepsBlankLines?: boolean;
  /** Set this for a log, which gets no-break spaces when it is copied from a web page or a chat. */
  readonly replacesNoBreakSpaces?: boolean;
  /** Called as the file is read. */
  readonly progress?: (bytesRead: number, bytesTotal: number) => void;
}

/** A chunk's text must be small enough to be collected as short-lived garbage, or memory use doubles. */
const CHUNK_BYTES = 64 * 1024;
const ESCAPE = '\u001b';

/**
 * Yields the non-empty lines. A line ends with LF, CRLF or CR.
 *
 * @throws ExchangeError if the file cannot be read, is not text, or has a line that is too long.
 */
export function* readLines(
  file: string,
  {
    lineBytesMax,
    toleratesDamage = false,
    keepsSpaces = false,
    keepsBlankLines = false,
    replacesNoBreakSpaces = false,
    progress,
  }: ReadLinesOptions,
): Generator<NumberedLine> {
  const head = readFileHead(file);
  // A trace quotes the logs that it was made from, and would be taken for a damaged log.
  if (head !== undefined && findSqliteHeader(head) !== undefined)
    throw new ExchangeError(
      `${file} is a trace or another SQLite database: open it instead of importing it.`,
    );
  let number = 1;
  let line = '';
  try {
    for (const chunk of withLineFeeds(decodeChunks(readChunks(file, progress), toleratesDamage))) {
      // Null bytes end a line, but do not count as one. Searching first is much faster than the pattern alone.
      const parts = chunk.includes('\0') ? chunk.split(/\0+/) : [chunk];
      for (const [part, text] of parts.entries()) {
        const pieces = (replacesNoBreakSpaces ? text.replaceAll('\u00A0', ' ') : text).split('\n');
        for (let at = 0; at < pieces.length; at++) {
          if (part > 0 || at > 0) {
            // A log copied from a terminal contains colour codes.
            const plain = line.includes(ESCAPE) ? stripVTControlCharacters(line) : line;
            const trimmed = plain.trim();
            if (trimmed !== '' || keepsBlankLines) yield { number, text: keepsSpaces ? plain : trimmed };
            line = '';
          }
          if (at > 0) number++;
          line += pieces[at];
          if (line.length > lineBytesMax) throw tooLong(file, number, lineBytesMax);
        }
      }
    }
  } catch (error) {
    if (!(error instanceof TextDecodingError)) throw error;
    throw new ExchangeError(`${file} ${error.message}.`, { cause: error });
  }
}

/** The next chunk overwrites the previous one. */
function* readChunks(file: string, progress: ReadLinesOptions['progress']): Generator<Uint8Array> {
  const fd = openToRead(file);
  try {
    const total = fstatSync(fd).size;
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    for (let done = 0, length; (length = readSync(fd, buffer)) > 0;) {
      yield buffer.subarray(0, length);
      progress?.((done += length), total);
    }
  } finally {
    closeSync(fd);
  }
}

/** Turns every line ending into a line feed, and ends the last line. */
function* withLineFeeds(chunks: Iterable<string>): Generator<string> {
  let previous = '';
  for (const chunk of chunks) {
    const isInsideCrLf = previous.endsWith('\r') && chunk.startsWith('\n');
    const text = isInsideCrLf ? chunk.slice(1) : chunk;
    yield text.replaceAll('\r\n', '\n').replaceAll('\r', '\n');
    previous = chunk;
  }
  yield '\n';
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
