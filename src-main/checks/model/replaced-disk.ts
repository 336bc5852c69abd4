import type { StorageId } from '../../consensus/replica.ts';
import type { PayloadOf } from './rule-handlers.ts';

/**
 * True if a node starts on another disk than the one with the id `before`. Server logs have no disk ids, so
 * there a start with no state at all counts as a new disk.
 */
export function startsOnAnotherDisk(
  { storageId, untold, term, lastIndex }: PayloadOf<'node-started'>,
  before: StorageId | undefined,
): boolean {
  if (untold?.includes('log') === true) return !untold.includes('disk') && term === 0 && lastIndex === 0;
  return storageId !== undefined && before !== undefined && storageId !== before;
}
