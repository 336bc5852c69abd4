/** Operator commands for a Raft replica. */
import type { OperatorInput } from '../replica.ts';
import { changeOptions } from './change-options.ts';
import { campaign } from './election.ts';
import { forceNewCluster } from './force-new-cluster.ts';
import { changeMembership, handleLeaveJointCommand } from './membership.ts';
import { appendNoOp, sendPendingEntries } from './replication.ts';
import { changeLeader } from './roles.ts';
import { handleSnapshotCommand } from './snapshot.ts';
import { recordRejection, describeKnownLeader, type RaftState } from './state.ts';
import { getLeaseRefusalReason, transferLeadership } from './transfer.ts';

/** Executes an operator command, or records why it was rejected. */
export function handleOperatorCommand(raft: RaftState, command: OperatorInput): void {
  switch (command.kind) {
    case 'campaign':
      campaignOnRequest(raft);
      return;
    case 'transfer-leadership':
      transferLeadership(raft, command.to);
      return;
    case 'change-membership':
      changeMembership(raft, command.changes, command.transition);
      return;
    case 'leave-joint':
      handleLeaveJointCommand(raft);
      return;
    case 'snapshot':
      handleSnapshotCommand(raft);
      return;
    case 'forget-leader':
      forgetLeader(raft);
      return;
    case 'append-no-ops':
      appendNoOps(raft, command.count);
      return;
    case 'force-new-cluster':
      forceNewCluster(raft, command.term);
      return;
    case 'set-options':
      changeOptions(raft, command.options);
  }
}

function campaignOnRequest(raft: RaftState): void {
  const refusal =
    raft.role === 'leader'
      ? `${raft.id} is already the leader of term ${raft.term}`
      : getLeaseRefusalReason(raft);
  if (refusal !== undefined) {
    recordRejection(raft, 'campaign', raft.id, refusal);
    return;
  }
  // Forget when the leader was last heard from, so that this node no longer ignores vote requests (leader
  // stickiness). If a quorum of nodes receive this command, they can then elect a new leader (as in
  // etcd-io/raft).
  raft.leaderHeardAt = -Infinity;
  campaign(raft, 'an operator requested an election');
}

/**
 * Makes a follower forget its leader, so that a quorum can elect a new one immediately when the leader is
 * known to be down (as in etcd-io/raft).
 */
function forgetLeader(raft: RaftState): void {
  const refusal =
    raft.role === 'leader'
      ? `${raft.id} is the leader of term ${raft.term}`
      : raft.leader === null
        ? describeKnownLeader(raft)
        : getLeaseRefusalReason(raft);
  if (refusal !== undefined) {
    recordRejection(raft, 'forget-leader', raft.id, refusal);
    return;
  }
  raft.leaderHeardAt = -Infinity;
  changeLeader(raft, null);
}

function appendNoOps(raft: RaftState, count: number): void {
  if (raft.role !== 'leader') {
    recordRejection(raft, 'append-no-ops', raft.id, `${raft.id} is not the leader`);
    return;
  }
  for (let appended = 0; appended < count; appended++) appendNoOp(raft, raft.log.lastIndex + 1);
  for (const progress of raft.progress.values()) sendPendingEntries(raft, progress);
}
