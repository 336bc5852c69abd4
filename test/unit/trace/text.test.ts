/** Tests decoding text files in common encodings, and rejecting other files. */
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
  ['big-endian UTF-16 with a BOM', bigEndian(`\ufeff${TEXT}`)],
])('decodes %s', (_, bytes) => {
  expect(decodeTextFile(bytes)).toBe(TEXT);
});

it('converts classic Mac line endings (CR) to line feeds, and keeps CRLF', () => {
  expect(decodeTextFile(Buffer.from('a: 1\rb: 2\r'))).toBe('a: 1\nb: 2\n');
  expect(decodeTextFile(Buffer.from('a: 1\r\nb: 2\r\n'))).toBe('a: 1\r\nb: 2\r\n');
});

it('accepts an empty file', () => {
  expect(decodeTextFile(new Uint8Array(0))).toBe('');
  expect(decodeTextFile(Buffer.from('\ufeff'))).toBe('');
});

it.each([
  ['Windows-1252', Buffer.from('a: 1\nkey: é\n', 'latin1')],
  ['truncated UTF-8', Buffer.from('a: é').subarray(0, 4)],
  ['truncated UTF-16', Buffer.from('\ufeffa\nb', 'utf16le').subarray(0, 7)],
  ['UTF-16 without a BOM', Buffer.from('a: 1', 'utf16le')],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
  ['a gzip file', Buffer.from([0x1f, 0x8b, 8, 0])],
])('rejects %s', (_, bytes) => {
  expect(() => decodeTextFile(bytes)).toThrow(TextDecodingError);
});
