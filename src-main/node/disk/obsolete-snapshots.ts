import type { LogIndex } from '../../consensus/replica.ts';

const SNAPSHOTS_KEPT = 2;

/** What a node still does with its snapshots. */
interface SnapshotUse {
  /** The snapshot that the synced log depends on, or 0 if there is none. */
  readonly oldestNeeded: LogIndex;
  /** The state machine's applied index. */
  readonly applied: LogIndex;
  /** The snapshots that are being sent to other nodes. */
  readonly sending: readonly LogIndex[];
}

/**
 * Returns the stored snapshots that a real or simulated disk can delete. Every snapshot from `oldestNeeded` onwards
 * stays, because a write that is not synced yet can make the log depend on any of them. The latest two stay as
 * well, and so does one that the state machine has yet to restore.
 */
export function selectObsoleteSnapshots(
  stored: Iterable<LogIndex>,
  { oldestNeeded, applied, sending }: SnapshotUse,
): LogIndex[] {
  return [...stored]
    .sort((left, right) => left - right)
    .slice(0, -SNAPSHOTS_KEPT)
    .filter((index) => index < oldestNeeded && index <= applied && !sending.includes(index));
}
