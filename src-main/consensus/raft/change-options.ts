/** Changes the timers and options of a running Raft replica. */
import { resetElectionTimer, recordRejection, type RaftState } from './state.ts';
import { validateReplicationOptionChanges } from '../log-options.ts';
import { mergeOptionChanges, type OptionUpdates } from '../protocol-definition.ts';
import { validateRaftOptions, type RaftOptions } from './options.ts';

/** New option values for a running Raft replica. */
export type RaftOptionChanges = OptionUpdates<RaftOptions>;

/**
 * Returns an error message if the changes cannot be made at runtime, or undefined if they can. The message
 * starts with the option's name.
 */
export function validateRaftOptionChanges(
  options: RaftOptions,
  changes: RaftOptionChanges,
): string | undefined {
  const changed = mergeOptionChanges(options, changes);
  return validateReplicationOptionChanges(options, changed) ?? validateRaftOptions(changed);
}

/**
 * Applies option changes, or records why they were rejected. The election timer is restarted if its bounds
 * change.
 */
export function changeOptions(raft: RaftState, changes: RaftOptionChanges): void {
  const flaw = validateRaftOptionChanges(raft.options, changes);
  if (flaw !== undefined) {
    recordRejection(raft, 'set-options', raft.id, flaw);
    return;
  }
  const before = raft.options;
  raft.options = mergeOptionChanges(before, changes);
  const { electionTimeoutMs, heartbeatMs } = raft.options;
  if (raft.role === 'leader') {
    if (raft.deadline !== undefined) raft.deadline = Math.min(raft.deadline, raft.now + heartbeatMs);
    return;
  }
  const { min, max } = before.electionTimeoutMs;
  if (min !== electionTimeoutMs.min || max !== electionTimeoutMs.max) resetElectionTimer(raft);
}
