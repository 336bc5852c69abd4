/**
 * The snapshot image of a store: a header line with the format and checksum, followed by JSON. The same state
 * always produces the same bytes.
 */
import type { LogIndex } from '../replica.ts';
import type { CachedResult, SessionRecord } from './sessions.ts';

export interface StoreSnapshot {
  readonly applied: LogIndex;
  readonly pairs: Iterable<readonly [key: string, value: string]>;
  /** The client sessions, least recently used first. */
  readonly sessions: Iterable<SessionRecord>;
}

const FORMAT = 'quorum-lab-kv 1';

export function encodeStoreSnapshot({ applied, pairs, sessions }: StoreSnapshot): Uint8Array {
  const sorted = [...pairs].sort(([left], [right]) => (left < right ? -1 : 1));
  const rows = Array.from(sessions, ({ client, usedAt, forgotten, numbers, results }) => [
    client,
    usedAt,
    forgotten,
    numbers,
    results,
  ]);
  const body = JSON.stringify({ applied, pairs: sorted, sessions: rows });
  return new TextEncoder().encode(`${FORMAT} ${checksum(body)}\n${body}`);
}

/** Decodes an image from its chunks. Returns an error message if they do not form a valid image. */
export function decodeStoreSnapshot(parts: readonly Uint8Array[]): StoreSnapshot | string {
  const text = decodeText(parts);
  const line = text.indexOf('\n');
  const [head, body] = [text.slice(0, line), text.slice(line + 1)];
  if (!head.startsWith(`${FORMAT} `)) return `the snapshot does not start with "${FORMAT}"`;
  if (head !== `${FORMAT} ${checksum(body)}`) return "the snapshot's checksum does not match its contents";
  const image = readBody(body);
  return image ?? 'the snapshot does not contain a valid key-value store';
}

function decodeText(parts: readonly Uint8Array[]): string {
  const decoder = new TextDecoder();
  let text = '';
  for (const part of parts) text += decoder.decode(part, { stream: true });
  return text + decoder.decode();
}

function readBody(body: string): StoreSnapshot | undefined {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    return undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  const { applied, pairs, sessions } = value as { readonly [field: string]: unknown };
  if (!Number.isSafeInteger(applied) || !Array.isArray(pairs) || !Array.isArray(sessions)) return undefined;
  if (!pairs.every(isPair)) return undefined;
  const read = sessions.map(readSession);
  if (!read.every((session) => session !== undefined)) return undefined;
  return { applied: applied as LogIndex, pairs, sessions: read };
}

function isPair(pair: unknown): pair is [string, string] {
  return (
    Array.isArray(pair) && pair.length === 2 && typeof pair[0] === 'string' && typeof pair[1] === 'string'
  );
}

function readSession(row: unknown): SessionRecord | undefined {
  if (!Array.isArray(row)) return undefined;
  const [client, usedAt, forgotten, numbers, results] = row as unknown[];
  const sound =
    typeof client === 'string' &&
    Number.isSafeInteger(usedAt) &&
    Number.isSafeInteger(forgotten) &&
    Array.isArray(numbers) &&
    Array.isArray(results) &&
    numbers.length === results.length &&
    numbers.every((number) => Number.isSafeInteger(number)) &&
    results.every(isRemembered);
  if (!sound) return undefined;
  return {
    client,
    usedAt: usedAt as LogIndex,
    forgotten: forgotten as number,
    numbers: numbers as number[],
    results,
  };
}

function isRemembered(value: unknown): value is CachedResult {
  if (value === null) return true;
  if (typeof value !== 'object') return false;
  const result = value as { readonly [field: string]: unknown };
  return (
    typeof result['ok'] === 'boolean' && (result['value'] === null || typeof result['value'] === 'string')
  );
}

/** Computes the 32-bit FNV-1a hash of the text's UTF-16 code units (Fowler, Noll, Vo; draft-eastlake-fnv). */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
