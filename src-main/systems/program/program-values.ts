/** Reads the values in a program's messages, in which a number may be a `RawNumber`. */
import { createHash } from 'node:crypto';
import { isRawNumber } from '../../text/exact-json.ts';
import { isRecord } from '../../text/records.ts';

const TEXT_LENGTH_MAX = 300;
const DIGEST_LENGTH = 12;

export function isJsonObject(value: unknown): value is Record<string, unknown> {
  return isRecord(value) && !isRawNumber(value);
}

export function isJsonNumber(value: unknown): boolean {
  return typeof value === 'number' || isRawNumber(value);
}

/** Formats a value as JSON of limited length. */
export function formatValue(value: unknown): string {
  return shorten(JSON.stringify(value));
}

/** A long text ends in a digest, so that different texts stay different. */
export function shorten(text: string): string {
  if (text.length <= TEXT_LENGTH_MAX) return text;
  const digest = createHash('sha256').update(text).digest('hex').slice(0, DIGEST_LENGTH);
  // The copy keeps the caller from retaining the whole text through a slice of it.
  return Buffer.from(`${text.slice(0, TEXT_LENGTH_MAX)}… ${digest}`).toString();
}
