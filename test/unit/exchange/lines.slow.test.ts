/** Tests reading long files line by line, with common encodings and line endings. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readLines } from '../../../src-main/formats/files/lines.ts';

const LINE_BYTES_MAX = 4 * 1024 * 1024;

let folder: string;
beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-lines-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function linesOf(bytes: Uint8Array | string, toleratesDamage = false): (readonly [number, string])[] {
  const file = path.join(folder, 'a.ndjson');
  writeFileSync(file, bytes);
  return Array.from(
    readLines(file, { lineBytesMax: LINE_BYTES_MAX, toleratesDamage }),
    ({ number, text }) => [number, text],
  );
}

it.each([
  ['Linux', 'é\n\n 2 \n3'],
  ['Windows', 'é\r\n\r\n 2 \r\n3\r\n'],
  ['classic Mac', 'é\r\r 2 \r3\r'],
])('numbers and trims lines with %s line endings', (_, text) => {
  const lines = [
    [1, 'é'],
    [3, '2'],
    [4, '3'],
  ];
  expect(linesOf(text)).toEqual(lines);
  expect(linesOf(`\ufeff${text}`)).toEqual(lines);
  expect(linesOf(Buffer.from(`\ufeff${text}`, 'utf16le'))).toEqual(lines);
  expect(linesOf(Buffer.from(`\ufeff${text}`, 'utf16le').swap16())).toEqual(lines);
});

it.each(['utf8', 'utf16le'] as const)('splits no character in a %s file of several megabytes', (encoding) => {
  const lines = Array.from({ length: 60_000 }, (_, at) => `${at} ${'選é🗳'.repeat(at % 7)}.`);
  lines[30_000] = '選'.repeat(1_000_000);
  expect(linesOf(Buffer.from(`\ufeff${lines.join('\n')}`, encoding)).map(([, text]) => text)).toEqual(lines);
});

it.each(['utf8', 'utf16le'] as const)('reads a long %s file with classic Mac line endings', (encoding) => {
  const lines = Array.from({ length: 400_000 }, (_, at) => `${at} is a line.`);
  expect(linesOf(Buffer.from(`\ufeff${lines.join('\r')}`, encoding)).map(([, text]) => text)).toEqual(lines);
});

it('treats a CRLF that spans two chunks as one line ending', () => {
  const first = 'a'.repeat(1024 * 1024 - 1);
  expect(linesOf(`${first}\r\nb\r\nc`).map(([number, { length }]) => [number, length])).toEqual([
    [1, first.length],
    [2, 1],
    [3, 1],
  ]);
});

it('rejects a line in another encoding with the name of the file, even far into the file', () => {
  const before = `${'é'.repeat(99)}\n`.repeat(20_000);
  const file = Buffer.concat([Buffer.from(before), Buffer.from('{"key":"è"}\n', 'latin1')]);
  expect(() => linesOf(file)).toThrow(/a\.ndjson is not text in UTF-8/);
});

it('reads past a run of null bytes that is longer than the length limit, if it tolerates damage', () => {
  const text = `a\nb${'\0'.repeat(2 * LINE_BYTES_MAX)}c\n\0\0\nd`;
  expect(linesOf(text, true)).toEqual([
    [1, 'a'],
    [2, 'b'],
    [2, 'c'],
    [4, 'd'],
  ]);
  expect(() => linesOf(text)).toThrow(/a\.ndjson is not text/);
});

it('strips terminal colour codes', () => {
  expect(linesOf('\u001b[32mINFO\u001b[0m :read \u001b[1mnil\u001b[0m')).toEqual([[1, 'INFO :read nil']]);
});

it('rejects a line over the length limit before reading the rest of the file', () => {
  expect(() => linesOf(`1\n${'a'.repeat(3 * LINE_BYTES_MAX)}`)).toThrow(
    /line 2: the line is longer than the limit of 4 MiB/,
  );
});
