/** Operator commands for basic Paxos. Commands that need a leader are rejected. */
import { PAXOS_UNSUPPORTED_COMMANDS } from '../paxos/operator-commands.ts';
import { recordRejection } from '../paxos/learner-state.ts';
import { handleSnapshotCommand } from '../paxos/snapshot.ts';
import { mergeOptionChanges } from '../protocol-definition.ts';
import type { OperatorInput } from '../replica.ts';
import { validateBasicPaxosOptionChanges, type BasicPaxosOptionChanges } from './options.ts';
import type { BasicPaxosState } from './state.ts';

const NO_LEADER = 'basic Paxos has no leader: every node proposes for its own clients';

/** The operator commands that basic Paxos does not support, each with the reason. */
export const BASIC_PAXOS_UNSUPPORTED_COMMANDS = {
  ...PAXOS_UNSUPPORTED_COMMANDS,
  campaign: NO_LEADER,
  'forget-leader': NO_LEADER,
  'transfer-leadership': NO_LEADER,
} as const satisfies Partial<Record<OperatorInput['kind'], string>>;

/** Executes an operator command, or records why it was rejected. */
export function handleOperatorCommand(basic: BasicPaxosState, command: OperatorInput): void {
  switch (command.kind) {
    case 'snapshot':
      handleSnapshotCommand(basic);
      return;
    case 'set-options':
      changeOptions(basic, command.options);
      return;
    default:
      recordRejection(basic, command.kind, basic.id, BASIC_PAXOS_UNSUPPORTED_COMMANDS[command.kind]);
  }
}

function changeOptions(basic: BasicPaxosState, changes: BasicPaxosOptionChanges): void {
  const { options, id, now, heartbeatAt } = basic;
  const flaw = validateBasicPaxosOptionChanges(options, changes);
  if (flaw !== undefined) {
    recordRejection(basic, 'set-options', id, flaw);
    return;
  }
  basic.options = mergeOptionChanges(options, changes);
  basic.heartbeatAt = Math.min(heartbeatAt, now + basic.options.heartbeatMs);
}
