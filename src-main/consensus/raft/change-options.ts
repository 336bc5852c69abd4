/** Changes the timers and options of a running Raft replica. */
import { resetElectionTimer, refuse, type RaftState } from './state.ts';
import { flawOfLogChanges } from '../log-options.ts';
import { changedOptions, type Changes } from '../protocol-record.ts';
import { flawOfRaftOptions, type RaftOptions } from './options.ts';

/** New option values for a running Raft replica. */
export type RaftOptionChanges = Changes<RaftOptions>;

/**
 * Returns why the changes cannot be made at runtime, or undefined if they can. The message starts with the
 * option's name.
 */
export function flawOfOptionChanges(options: RaftOptions, changes: RaftOptionChanges): string | undefined {
  const changed = changedOptions(options, changes);
  return flawOfLogChanges(options, changed) ?? flawOfRaftOptions(changed);
}

/**
 * Applies option changes, or records why they were rejected. The election timer is restarted if its bounds
 * change.
 */
export function changeOptions(raft: RaftState, changes: RaftOptionChanges): void {
  const flaw = flawOfOptionChanges(raft.options, changes);
  if (flaw !== undefined) {
    refuse(raft, 'set-options', raft.id, flaw);
    return;
  }
  const before = raft.options;
  raft.options = changedOptions(before, changes);
  const { electionTimeoutMs, heartbeatMs } = raft.options;
  if (raft.role === 'leader') {
    if (raft.deadline !== undefined) raft.deadline = Math.min(raft.deadline, raft.now + heartbeatMs);
    return;
  }
  const { min, max } = before.electionTimeoutMs;
  if (min !== electionTimeoutMs.min || max !== electionTimeoutMs.max) resetElectionTimer(raft);
}
