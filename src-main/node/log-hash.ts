import { extendChainHash } from '../consensus/chain-hash.ts';
import type { ChainHash, LogIndex } from '../consensus/replica.ts';
import type { InspectableReplica } from '../consensus/status.ts';

/**
 * Returns the chain hash (a cumulative hash of the entries) of the log up to `index`, even if those entries
 * are not known to be committed. Returns undefined if the log does not include `index` or has a gap before
 * it.
 */
export function computeLogHashAt(
  { log, status }: InspectableReplica,
  index: LogIndex | undefined,
): ChainHash | undefined {
  if (index === undefined || index < log.start.index || index > log.lastIndex) return undefined;
  const { commitIndex: settledTo } = status;
  if (index <= settledTo) return log.hashAt(index);
  let hash = log.hashAt(settledTo);
  for (let at = settledTo + 1; at <= index; at++) {
    if (log.termAt(at) === 0) return undefined;
    hash = extendChainHash(hash, log.entryAt(at));
  }
  return hash;
}
