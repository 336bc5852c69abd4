import type { LogIndex } from '../../consensus/replica.ts';

const SNAPSHOTS_KEPT = 2;

/**
 * Returns the stored snapshots that can be deleted. The latest two stay, and so does any snapshot that is
 * ahead of the state machine, because that one came from a leader and has yet to be restored. A slow link can
 * deliver several such snapshots at once.
 *
 * @param isNeeded Returns true for a snapshot that the log or a transfer depends on.
 */
export function selectObsoleteSnapshots(
  stored: Iterable<LogIndex>,
  applied: LogIndex,
  isNeeded: (index: LogIndex) => boolean,
): LogIndex[] {
  return [...stored]
    .sort((left, right) => left - right)
    .slice(0, -SNAPSHOTS_KEPT)
    .filter((index) => index <= applied && !isNeeded(index));
}
