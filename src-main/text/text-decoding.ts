/** The encodings that are detected in input files: UTF-8 or UTF-16, with or without a byte order mark. */

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Thrown when bytes cannot be decoded as text. The message is meant to follow the file name: "is not valid
 * UTF-8: …".
 */
export class TextDecodingError extends Error {
  /** The 1-based line number, or undefined if the error is not on a specific line. */
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(message);
    this.line = line;
  }
}

/**
 * The magic numbers of binary file types that users often try to import as text, each with its error message.
 */
const OTHER_FILES = [
  [
    'SQLite format 3\0',
    'is a trace or another SQLite database, not a text file: open it instead of importing it',
  ],
  ['PK\u0003\u0004', 'is a ZIP archive or a spreadsheet, not a text file: extract it, or save it as text'],
  ['\u001f\u008b', 'is compressed with gzip: decompress it first'],
  ['\u00ff\u00fe\0\0', 'is encoded in UTF-32: save it as UTF-8'],
  ['\0\0\u00fe\u00ff', 'is encoded in UTF-32: save it as UTF-8'],
] as const;

const MARKS = [
  ['\u00ef\u00bb\u00bf', 'utf-8'],
  ['\u00ff\u00fe', 'utf-16le'],
  ['\u00fe\u00ff', 'utf-16be'],
] as const;

/**
 * Detects a file's encoding and the length of its byte order mark from its first bytes.
 *
 * @throws TextDecodingError if the bytes belong to a known unsupported format.
 */
export function detectEncoding(first: Uint8Array): {
  readonly encoding: TextEncoding;
  readonly markBytes: number;
} {
  for (const [signature, what] of OTHER_FILES)
    if (startsWith(first, signature)) throw new TextDecodingError(what);
  for (const [mark, encoding] of MARKS)
    if (startsWith(first, mark)) return { encoding, markBytes: mark.length };
  // Every supported format starts with an ASCII character, so a single zero in the first two bytes indicates
  // UTF-16.
  const [one, other] = first;
  if (one === 0 && other !== 0 && other !== undefined) return { encoding: 'utf-16be', markBytes: 0 };
  if (other === 0 && one !== 0) return { encoding: 'utf-16le', markBytes: 0 };
  return { encoding: 'utf-8', markBytes: 0 };
}

/**
 * Decodes a whole file.
 *
 * @throws TextDecodingError with the line number and a suggested fix.
 */
export function decodeTextFile(bytes: Uint8Array): string {
  const { encoding, markBytes } = detectEncoding(bytes);
  const text = decodeText(bytes.subarray(markBytes), encoding);
  // Convert classic Mac line endings, because YAML would read the whole file as one line.
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

/**
 * Decodes bytes that contain only complete lines and no byte order mark. `firstLine` is the line number of
 * the first line, for error messages.
 *
 * @throws TextDecodingError with the line number and a suggested fix.
 */
export function decodeText(bytes: Uint8Array, encoding: TextEncoding, firstLine = 1): string {
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw encoding === 'utf-8' ? notUtf8(bytes, firstLine) : notUtf16(bytes, encoding, firstLine);
  }
  const zeroAt = text.indexOf('\0');
  if (zeroAt < 0) return text;
  throw new TextDecodingError(
    'contains a null byte, so it is not a text file',
    lineAt(text, zeroAt, firstLine),
  );
}

const LINE_FEED = 0x0a;
const QUOTED_BEFORE = 30;
const QUOTED_MAX = 80;

/**
 * Builds the error for the first invalid line. A multi-byte UTF-8 character never contains a line feed byte,
 * so each line can be decoded separately.
 */
function notUtf8(bytes: Uint8Array, firstLine: number): TextDecodingError {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let from = 0;
  for (let number = firstLine; ; number++) {
    const end = bytes.indexOf(LINE_FEED, from);
    const line = bytes.subarray(from, end < 0 ? bytes.length : end);
    try {
      decoder.decode(line);
    } catch {
      return new TextDecodingError(
        `is not valid UTF-8 (as Windows-1252 it reads "${excerpt(line)}"): save the file as UTF-8`,
        number,
      );
    }
    if (end < 0) return new TextDecodingError('is not valid UTF-8: save the file as UTF-8');
    from = end + 1;
  }
}

/** Returns the part of a line around its first invalid UTF-8 byte. */
function excerpt(line: Uint8Array): string {
  const readable = new TextDecoder().decode(line).split('\ufffd', 1)[0] ?? '';
  const from = Math.max(0, new TextEncoder().encode(readable).length - QUOTED_BEFORE);
  const decoded = new TextDecoder('windows-1252').decode(line.subarray(from, from + QUOTED_MAX)).trim();
  return `${from > 0 ? '…' : ''}${decoded}${from + QUOTED_MAX < line.length ? '…' : ''}`;
}

function notUtf16(bytes: Uint8Array, encoding: TextEncoding, firstLine: number): TextDecodingError {
  const text = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
  return new TextDecodingError(
    'contains an incomplete UTF-16 character: copy the file again from its source, or save it as UTF-8',
    lineAt(text, text.indexOf('\ufffd'), firstLine),
  );
}

function lineAt(text: string, at: number, firstLine: number): number {
  return firstLine + text.slice(0, Math.max(0, at)).split('\n').length - 1;
}

/**
 * True if the bytes start with the signature.
 *
 * @param signature The expected bytes, one per character.
 */
function startsWith(bytes: Uint8Array, signature: string): boolean {
  return [...signature].every((character, at) => bytes[at] === character.charCodeAt(0));
}
