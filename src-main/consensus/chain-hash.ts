/**
 * The chain hash of a log. Each entry is hashed together with the hash of all earlier entries, so two logs
 * with the same hash at an index are identical up to that index. It detects accidental differences and is not
 * cryptographically secure.
 */
import type { ChainHash, Entry } from './replica.ts';

/** The hash of the empty log. */
export const EMPTY_LOG_HASH: ChainHash = 0;

const TWO_TO_32 = 0x1_0000_0000;
/**
 * Odd multipliers for the two 32-bit halves of the hash. They differ so that the halves collide
 * independently.
 */
const LOW_MULTIPLIER = 0x85ebca6b;
const HIGH_MULTIPLIER = 0xc2b2ae35;

/**
 * Returns the hash of a log after `entry` is appended, given the `previous` hash. The result is an integer
 * below 2^53.
 */
export function extendChainHash(previous: ChainHash, entry: Omit<Entry, 'index'>): ChainHash {
  let low = (previous % TWO_TO_32) ^ 0x9e3779b9;
  let high = Math.floor(previous / TWO_TO_32) ^ 0x7f4a7c15;
  const id = entry.id ?? '';
  const data = entry.data;
  // Hash the lengths first, so that two different entries never produce the same input sequence.
  const shape = (entry.kind === 'command' ? 1 : 2) + (entry.id === undefined ? 4 : 0);
  low = Math.imul(low ^ shape ^ (id.length << 3), LOW_MULTIPLIER);
  high = Math.imul(high ^ data.length, HIGH_MULTIPLIER);
  low = Math.imul(low ^ (entry.term % TWO_TO_32), LOW_MULTIPLIER);
  high = Math.imul(high ^ (entry.term % TWO_TO_32) ^ (low >>> 15), HIGH_MULTIPLIER);
  for (let at = 0; at < id.length; at++) {
    const unit = id.charCodeAt(at);
    low = Math.imul(low ^ unit, LOW_MULTIPLIER);
    high = Math.imul(high ^ unit ^ (low >>> 15), HIGH_MULTIPLIER);
  }
  for (let at = 0; at < data.length; at++) {
    const unit = data.charCodeAt(at);
    low = Math.imul(low ^ unit, LOW_MULTIPLIER);
    high = Math.imul(high ^ unit ^ (low >>> 15), HIGH_MULTIPLIER);
  }
  low = Math.imul(low ^ (low >>> 16) ^ (high >>> 13), HIGH_MULTIPLIER);
  high = Math.imul(high ^ (high >>> 15) ^ (low >>> 16), LOW_MULTIPLIER);
  low ^= high >>> 14;
  return ((high >>> 0) % 0x20_0000) * TWO_TO_32 + (low >>> 0);
}
