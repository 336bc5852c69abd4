/** Operator commands for basic Paxos. Commands that need a leader are rejected. */
import { BASIC_PAXOS_UNSUPPORTED_COMMANDS } from '../unsupported-commands.ts';
import { recordRejection } from '../paxos/learner-state.ts';
import { handleSnapshotCommand } from '../paxos/snapshot.ts';
import { mergeOptionChanges } from '../protocol-definition.ts';
import type { OperatorInput } from '../replica.ts';
import { validateBasicPaxosOptionChanges, type BasicPaxosOptionChanges } from './options.ts';
import type { BasicPaxosState } from './state.ts';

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
