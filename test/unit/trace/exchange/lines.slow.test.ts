/** Reading long files line by line, with common encodings and line endings. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readLines } from '../../../../src-main/trace/exchange/lines.ts';

const LINE_BYTES_MAX = 4 * 1024 * 1024;

let folder: string;
beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-lines-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function linesOf(bytes: Uint8Array | string): (readonly [number, string])[] {
  const file = path.join(folder, 'a.ndjson');
  writeFileSync(file, bytes);
  return Array.from(readLines(file, { lineBytesMax: LINE_BYTES_MAX }), ({ number, text }) => [number, text]);
}

it.each([
  ['of Linux', 'é\n\n 2 \n3'],
  ['of Windows', 'é\r\n\r\n 2 \r\n3\r\n'],
  ['of old Macs', 'é\r\r 2 \r3\r'],
])('lines that end as those %s have their numbers and no space around them', (_, text) => {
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

it.each(['utf8', 'utf16le'] as const)(
  'no character is torn in a file of some megabytes in %s',
  (encoding) => {
    const lines = Array.from({ length: 60_000 }, (_, at) => `${at} ${'選é🗳'.repeat(at % 7)}.`);
    lines[30_000] = '選'.repeat(1_000_000);
    expect(linesOf(Buffer.from(lines.join('\n'), encoding)).map(([, text]) => text)).toEqual(lines);
  },
);

it.each(['utf8', 'utf16le'] as const)(
  'a long file whose lines end as on old Macs is read line by line in %s',
  (encoding) => {
    const lines = Array.from({ length: 400_000 }, (_, at) => `${at} is a line.`);
    expect(linesOf(Buffer.from(lines.join('\r'), encoding)).map(([, text]) => text)).toEqual(lines);
  },
);

it('a line feed that was not read yet still belongs to the end of its line', () => {
  const first = 'a'.repeat(1024 * 1024 - 1);
  expect(linesOf(`${first}\r\nb\r\nc`).map(([number, { length }]) => [number, length])).toEqual([
    [1, first.length],
    [2, 1],
    [3, 1],
  ]);
});

it('a line in another encoding is refused with its number, far into the file as well', () => {
  const before = `${'é'.repeat(99)}\n`.repeat(20_000);
  const file = Buffer.concat([Buffer.from(before), Buffer.from('{"key":"è"}\n', 'latin1')]);
  expect(() => linesOf(file)).toThrow(
    /a\.ndjson, line 20001: is not UTF-8 \(in Windows-1252 it reads "\{"key":"è"\}"\)/,
  );
});

it('the colours of a terminal are no part of a line', () => {
  expect(linesOf('\u001b[32mINFO\u001b[0m :read \u001b[1mnil\u001b[0m')).toEqual([[1, 'INFO :read nil']]);
});

it('a line beyond the bound is refused before the rest of the file is read', () => {
  expect(() => linesOf(`1\n${'a'.repeat(3 * LINE_BYTES_MAX)}`)).toThrow(/line 2: is longer than 4 MiB/);
});
