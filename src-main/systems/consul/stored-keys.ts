/**
 * Converts between the lab's keys and the names under which Consul stores them. Consul reads keys as URL paths, and
 * versions since 1.21.5 refuse various characters. Every byte but letters, digits and `-` is therefore stored as `_`
 * and two hexadecimal digits.
 */
import type { KeyRange } from '../../trace/model/outside-request.ts';
import { toKeyRange } from '../observer/outside-entry.ts';

export function toStoredKey(key: string): string {
  return escapeBytes(Buffer.from(key));
}

/** Reverses {@link toStoredKey}. Returns undefined if no key of the lab is stored under this name. */
export function fromStoredKey(stored: string): Buffer | undefined {
  const bytes = Buffer.from(
    stored.replace(/_([\da-f]{2})/g, (_escape, code: string) => String.fromCharCode(parseInt(code, 16))),
    'latin1',
  );
  return escapeBytes(bytes) === stored ? bytes : undefined;
}

/** Returns the lab's keys whose stored names start with `prefix`, which may end in the middle of an escape. */
export function fromStoredPrefix(prefix: string): KeyRange[] {
  const partial = /_[\da-f]?$/.exec(prefix)?.[0] ?? '';
  const start = fromStoredKey(prefix.slice(0, prefix.length - partial.length));
  if (start === undefined) return [];
  const append = (byte: number): Buffer => Buffer.concat([start, Buffer.of(byte)]);
  // UTF-8 never contains the byte 0xff.
  if (partial === '') return [toKeyRange(start, append(0xff))];
  const matches = (byte: number): boolean => byte < 0xff && escapeBytes(Buffer.of(byte)).startsWith(partial);
  const ranges: KeyRange[] = [];
  for (let byte = 0; byte < 0xff; byte++) {
    const first = byte;
    while (matches(byte)) byte++;
    if (byte > first) ranges.push(toKeyRange(append(first), append(byte)));
  }
  return ranges;
}

function escapeBytes(bytes: Buffer): string {
  return bytes
    .toString('latin1')
    .replace(/[^A-Za-z\d-]/g, (byte) => `_${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
}
