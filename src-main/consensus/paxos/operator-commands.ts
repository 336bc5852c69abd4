/** Handles operator commands for Multi-Paxos. */
import type { OperatorInput } from '../replica.ts';
import { mergeOptionChanges } from '../protocol-definition.ts';
import { handleCampaignCommand, getLeaseRefusalReason } from './candidate.ts';
import { recordRejection } from './learner-state.ts';
import { validatePaxosOptionChanges, type PaxosOptionChanges } from './options.ts';
import { changeLeader } from './roles.ts';
import { handleSnapshotCommand } from './snapshot.ts';
import { resetElectionTimer, describeKnownLeader, type PaxosState } from './state.ts';
import { PAXOS_UNSUPPORTED_COMMANDS } from '../unsupported-commands.ts';

/** Executes an operator command, or records why it was rejected. */
export function handleOperatorCommand(paxos: PaxosState, command: OperatorInput): void {
  switch (command.kind) {
    case 'campaign':
      handleCampaignCommand(paxos);
      return;
    case 'snapshot':
      handleSnapshotCommand(paxos);
      return;
    case 'forget-leader':
      forgetLeader(paxos);
      return;
    case 'set-options':
      changeOptions(paxos, command.options);
      return;
    default:
      recordRejection(paxos, command.kind, paxos.id, PAXOS_UNSUPPORTED_COMMANDS[command.kind]);
  }
}

/**
 * Makes a follower forget its leader, so that it can support another candidate immediately when the leader is
 * known to be down.
 */
function forgetLeader(paxos: PaxosState): void {
  const refusal =
    paxos.role === 'leader' || paxos.leader === null
      ? describeKnownLeader(paxos)
      : getLeaseRefusalReason(paxos);
  if (refusal !== undefined) {
    recordRejection(paxos, 'forget-leader', paxos.id, refusal);
    return;
  }
  paxos.leaderHeardAt = -Infinity;
  changeLeader(paxos, null);
}

/**
 * Applies option changes, or records why they were rejected. The election timer is restarted if its bounds
 * change.
 */
function changeOptions(paxos: PaxosState, changes: PaxosOptionChanges): void {
  const { options: before, id, now, deadline } = paxos;
  const flaw = validatePaxosOptionChanges(before, changes);
  if (flaw !== undefined) {
    recordRejection(paxos, 'set-options', id, flaw);
    return;
  }
  paxos.options = mergeOptionChanges(before, changes);
  const { electionTimeoutMs, heartbeatMs } = paxos.options;
  if (paxos.role === 'leader') {
    if (deadline !== undefined) paxos.deadline = Math.min(deadline, now + heartbeatMs);
    return;
  }
  const { min, max } = before.electionTimeoutMs;
  if (min !== electionTimeoutMs.min || max !== electionTimeoutMs.max) resetElectionTimer(paxos);
}
