import type { StorageId } from '../../consensus/replica.ts';
import { BOOTSTRAP_TERM } from '../../trace/model/elections/logged-leaderless.ts';
import type { PayloadOf } from './rule-handlers.ts';

/**
 * True if a node starts on another disk than the one with the id `before`. Server logs have no disk ids, so
 * there a start with no state at all, or from a restored snapshot, counts as a new disk.
 */
export function startsOnAnotherDisk(
  { storageId, untold, term, lastIndex, applied }: PayloadOf<'node-started'>,
  before: StorageId | undefined,
): boolean {
  if (untold?.includes('log') === true)
    return !untold.includes('disk') && term <= BOOTSTRAP_TERM && lastIndex === applied;
  return storageId !== undefined && before !== undefined && storageId !== before;
}
