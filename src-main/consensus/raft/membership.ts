/**
 * Membership changes (§6; dissertation §4). A configuration becomes active as soon as it is appended to the
 * log.
 */
import { isJointConfiguration, isMember, isVoter, listMembers } from '../members.ts';
import type { ConfigurationEntry } from '../status.ts';
import type { Configuration, Entry, LogIndex, MembershipChange, NodeId } from '../replica.ts';
import {
  changeConfiguration,
  serializeConfiguration,
  isChangeRejected,
  leaveJointConfiguration,
  readConfiguration,
  type ConfigurationChangeResult,
} from '../configuration.ts';
import { appendEntry, recordAppendedEntries } from './persistence.ts';
import { FIRST_ROUND, createReplicationProgress } from './progress.ts';
import {
  incrementHeartbeatRound,
  emitFollowerProgressTransition,
  sendHeartbeat,
  sendPendingEntries,
  startHeartbeats,
} from './replication.ts';
import { becomeFollower, stepDown } from './roles.ts';
import {
  getActiveConfiguration,
  mayVote,
  recordRejection,
  describeKnownLeader,
  type RaftState,
} from './state.ts';
import { resetElectionTimer } from './election-timer.ts';

export function changeMembership(
  raft: RaftState,
  changes: readonly MembershipChange[],
  transition: 'auto' | 'simple' | 'joint' | 'joint-explicit',
): void {
  propose(raft, 'change-membership', () =>
    changeConfiguration(getActiveConfiguration(raft), changes, transition),
  );
}

export function handleLeaveJointCommand(raft: RaftState): void {
  propose(raft, 'leave-joint', () => leaveJointConfiguration(getActiveConfiguration(raft)));
}

function propose(raft: RaftState, what: string, change: () => ConfigurationChangeResult): void {
  const refusal = checkChangeAllowed(raft);
  const changed: ConfigurationChangeResult = refusal === undefined ? change() : { refusal };
  if (isChangeRejected(changed)) recordRejection(raft, what, raft.id, changed.refusal);
  else appendConfiguration(raft, raft.rules.firstConfiguration(changed.configuration));
}

function checkChangeAllowed(raft: RaftState): string | undefined {
  if (raft.role !== 'leader') return describeKnownLeader(raft);
  if (raft.transfer !== null) return `leadership is being transferred to ${raft.transfer.to}`;
  return raft.rules.checkMembershipChange(raft);
}

function appendConfiguration(raft: RaftState, configuration: Configuration): void {
  activateAppendedConfiguration(raft, appendConfigurationEntry(raft, configuration));
  for (const progress of raft.progress.values()) sendPendingEntries(raft, progress);
}

/** Appends and activates a configuration that no leader has proposed. */
export function appendForcedConfiguration(raft: RaftState, configuration: Configuration): void {
  const { index } = appendConfigurationEntry(raft, configuration);
  raft.configurations.push({ index, configuration });
  raft.out.transitions.push({ kind: 'configuration', stage: 'adopted', index, configuration, forced: true });
}

function appendConfigurationEntry(raft: RaftState, configuration: Configuration): Entry {
  const index = raft.log.lastIndex + 1;
  const data = serializeConfiguration(configuration);
  const entry: Entry = { index, term: raft.term, kind: 'configuration', data };
  appendEntry(raft, entry);
  recordAppendedEntries(raft, index, [{ data }]);
  return entry;
}

/** Activates a newly appended entry if it is a configuration. */
export function activateAppendedConfiguration(raft: RaftState, entry: Entry): void {
  if (entry.kind === 'configuration' && raft.rules.adoptsOnAppend) adopt(raft, entry);
}

/**
 * Activates the configurations among applied entries `from..to`. This has an effect only with the
 * `config-at-apply` bug, because a correct replica activates a configuration when it is appended.
 */
export function activateAppliedConfigurations(raft: RaftState, from: LogIndex, to: LogIndex): void {
  if (raft.rules.adoptsOnAppend) return;
  for (let index = Math.max(from, raft.log.start.index + 1); index <= to; index++) {
    const entry = raft.log.entryAt(index);
    const known = raft.configurations[raft.configurations.length - 1]!.index;
    if (entry.kind !== 'configuration' || index <= known) continue;
    adopt(raft, entry);
    const adopted = raft.configurations[raft.configurations.length - 1]!;
    raft.out.transitions.push({ kind: 'configuration', stage: 'committed', ...adopted });
    finishMembershipChange(raft);
  }
}

function adopt(raft: RaftState, { index, data }: Entry): void {
  const configuration = readConfiguration(data);
  if (raft.role === 'leader') forgetReplacedDisks(raft, configuration);
  raft.configurations.push({ index, configuration });
  raft.out.transitions.push({ kind: 'configuration', stage: 'adopted', index, configuration });
  enforce(raft, `the configuration in entry ${index} became active`);
}

/** Discards the configurations of truncated entries, from index `first` onwards. */
export function rollBackConfigurations(raft: RaftState, first: LogIndex): void {
  const { configurations } = raft;
  if (configurations[configurations.length - 1]!.index < first) return;
  while (configurations.length > 1 && configurations[configurations.length - 1]!.index >= first)
    configurations.pop();
  const { index, configuration } = configurations[configurations.length - 1]!;
  raft.out.transitions.push({ kind: 'configuration', stage: 'rolled-back', index, configuration });
  enforce(raft, `rolled back to the configuration in entry ${index}`);
}

/** Replaces all known configurations with the one from a snapshot. */
export function restoreConfiguration(raft: RaftState, entry: ConfigurationEntry): void {
  raft.configurations.splice(0, raft.configurations.length, entry);
  raft.out.transitions.push({ kind: 'configuration', stage: 'restored', ...entry });
  enforce(raft, `restored the configuration from the snapshot at entry ${entry.index}`);
}

/** Returns the configuration that was active at the committed entry `index`. */
export function getConfigurationAtIndex(raft: RaftState, index: LogIndex): Configuration {
  const { configurations } = raft;
  for (let at = configurations.length - 1; at > 0; at--) {
    if (configurations[at]!.index <= index) return configurations[at]!.configuration;
  }
  return configurations[0]!.configuration;
}

/** Updates the role, the timers and the leader's progress tracking to match the active configuration. */
function enforce(raft: RaftState, reason: string): void {
  if (raft.role === 'leader') {
    followMembers(raft);
    return;
  }
  const votes = mayVote(raft);
  if (raft.role === 'learner' ? votes : !votes) {
    becomeFollower(raft, reason);
    resetElectionTimer(raft);
  }
}

/**
 * Resets the leader's replication progress for members whose disk was replaced, because they have lost all
 * the entries that they acknowledged.
 */
function forgetReplacedDisks(raft: RaftState, { storage }: Configuration): void {
  const before = getActiveConfiguration(raft).storage;
  for (const peer of raft.progress.keys()) {
    const replaced = before[peer] !== undefined && storage[peer] !== undefined;
    if (replaced && before[peer] !== storage[peer]) dropPeer(raft, peer);
  }
}

function dropPeer(raft: RaftState, peer: NodeId): void {
  raft.progress.delete(peer);
  raft.droppedInRound.set(peer, raft.round);
}

/**
 * Returns the first heartbeat round from which the leader trusts a newly added peer's replies. A node that
 * was removed and added again may have a new disk, while acknowledgements for data on its old disk are still
 * in flight. Replies to earlier rounds must therefore be ignored.
 */
function firstRoundOf(raft: RaftState, peer: NodeId): number {
  const parted = raft.droppedInRound.get(peer);
  if (parted === undefined) return FIRST_ROUND;
  if (raft.round === parted) incrementHeartbeatRound(raft);
  return raft.round;
}

/**
 * Starts replicating to new members. Removed members are notified and dropped later, in
 * `finishMembershipChange`.
 */
function followMembers(raft: RaftState): void {
  for (const peer of listMembers(getActiveConfiguration(raft))) {
    if (peer === raft.id || raft.progress.has(peer)) continue;
    const progress = createReplicationProgress(peer, raft.log.lastIndex, raft.now, firstRoundOf(raft, peer));
    raft.progress.set(peer, progress);
    emitFollowerProgressTransition(raft, progress);
    if (!sendPendingEntries(raft, progress)) sendHeartbeat(raft, progress);
  }
  if (raft.deadline === undefined) startHeartbeats(raft);
}

/**
 * Called when the commit index advances past `from`. Records the newly committed configurations and acts on
 * them.
 */
export function onConfigurationsCommitted(raft: RaftState, from: LogIndex): void {
  const { configurations, commitIndex } = raft;
  for (let at = 1; at < configurations.length; at++) {
    const { index, configuration } = configurations[at]!;
    if (index <= from || index > commitIndex) continue;
    raft.out.transitions.push({ kind: 'configuration', stage: 'committed', index, configuration });
  }
  finishMembershipChange(raft);
}

/**
 * Runs on the leader once the active configuration is committed. It stops replicating to removed members. It
 * then proposes to end joint consensus if the configuration is joint, or steps down if it is no longer a
 * voter.
 */
function finishMembershipChange(raft: RaftState): void {
  if (raft.role !== 'leader') return;
  const { index, configuration } = raft.configurations[raft.configurations.length - 1]!;
  if (index > raft.commitIndex) return;
  for (const progress of raft.progress.values()) {
    if (isMember(configuration, progress.peer)) continue;
    // Send one last message, from which the peer may learn that it was removed.
    sendHeartbeat(raft, progress);
    dropPeer(raft, progress.peer);
  }
  if (isJointConfiguration(configuration)) {
    const mayLeave = configuration.autoLeave && raft.rules.checkMembershipChange(raft) === undefined;
    const left = mayLeave ? leaveJointConfiguration(configuration) : undefined;
    if (left !== undefined && !isChangeRejected(left)) appendConfiguration(raft, left.configuration);
  } else if (!isVoter(configuration, raft.id) && raft.options.stepDownOnRemoval) {
    stepDown(raft, `the configuration in entry ${index} is committed, and ${raft.id} is no longer a voter`);
  }
}
