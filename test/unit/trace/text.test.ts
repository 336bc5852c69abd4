/** Tests decoding text files in common encodings, and rejecting other files with a specific error. */
import { expect, it } from 'vitest';
import { TextDecodingError, decodeTextFile } from '../../../src-main/text/text-decoding.ts';

const TEXT = 'key: é\nother: 選挙 🗳\n';

function bigEndian(text: string): Buffer {
  return Buffer.from(text, 'utf16le').swap16();
}

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a BOM', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16 with a BOM', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16 without a BOM', Buffer.from(TEXT, 'utf16le')],
  ['big-endian UTF-16 with a BOM', bigEndian(`\ufeff${TEXT}`)],
  ['big-endian UTF-16 without a BOM', bigEndian(TEXT)],
])('decodes %s', (_, bytes) => {
  expect(decodeTextFile(bytes)).toBe(TEXT);
});

it('converts classic Mac line endings (CR) to line feeds', () => {
  expect(decodeTextFile(Buffer.from('a: 1\rb: 2\r'))).toBe('a: 1\nb: 2\n');
  expect(decodeTextFile(Buffer.from('a: 1\r\nb: "\r"'))).toBe('a: 1\r\nb: "\r"');
});

it('accepts an empty file', () => {
  expect(decodeTextFile(new Uint8Array(0))).toBe('');
  expect(decodeTextFile(Buffer.from('\ufeff'))).toBe('');
});

it('shows only the part of a long line around the invalid UTF-8', () => {
  const line = Buffer.concat([
    Buffer.alloc(500, 'a'),
    Buffer.from(' key é ', 'latin1'),
    Buffer.alloc(500, 'b'),
  ]);
  expect(() => decodeTextFile(line)).toThrow(/reads "…a+ key é b+…"/);
});

it.each([
  [
    'Windows-1252',
    Buffer.from('a: 1\nkey: é', 'latin1'),
    2,
    /not valid UTF-8 \(as Windows-1252 it reads "key: é"\)/,
  ],
  ['truncated UTF-8', Buffer.from('a: é').subarray(0, 4), 1, /not valid UTF-8/],
  ['truncated UTF-16', Buffer.from('a\nb', 'utf16le').subarray(0, 5), 2, /incomplete UTF-16 character/],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), undefined, /UTF-32/],
  ['a gzip file', Buffer.from([0x1f, 0x8b, 8, 0]), undefined, /gzip/],
  ['a spreadsheet', Buffer.from('PK\u0003\u0004…'), undefined, /spreadsheet/],
  ['a binary file', Buffer.from('ab\ncd\0\u0001'), 2, /not a text file/],
])('rejects %s with a specific error', (_, bytes, line, sentence) => {
  let refusal: unknown;
  try {
    decodeTextFile(bytes);
  } catch (error) {
    refusal = error;
  }
  expect(refusal).toBeInstanceOf(TextDecodingError);
  expect(refusal).toMatchObject({ line, message: expect.stringMatching(sentence) as string });
});
