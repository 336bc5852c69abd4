/** Operator commands for basic Paxos. Commands that need a leader are rejected. */
import { PAXOS_REFUSES } from '../paxos/operator-commands.ts';
import { refuse } from '../paxos/learner-state.ts';
import { snapshotByHand } from '../paxos/snapshot.ts';
import { changedOptions } from '../protocol-record.ts';
import type { OperatorInput } from '../replica.ts';
import { flawOfBasicPaxosChanges, type BasicPaxosOptionChanges } from './options.ts';
import type { BasicPaxosState } from './state.ts';

const NOBODY_LEADS = 'basic Paxos has no leader: every node proposes for its own clients';

/** The operator commands that basic Paxos does not support, each with the reason. */
export const BASIC_PAXOS_REFUSES = {
  ...PAXOS_REFUSES,
  campaign: NOBODY_LEADS,
  'forget-leader': NOBODY_LEADS,
  'transfer-leadership': NOBODY_LEADS,
} as const satisfies Partial<Record<OperatorInput['kind'], string>>;

/** Executes an operator command, or records why it was rejected. */
export function obeyOperator(basic: BasicPaxosState, command: OperatorInput): void {
  switch (command.kind) {
    case 'snapshot':
      snapshotByHand(basic);
      return;
    case 'set-options':
      changeOptions(basic, command.options);
      return;
    default:
      refuse(basic, command.kind, basic.id, BASIC_PAXOS_REFUSES[command.kind]);
  }
}

function changeOptions(basic: BasicPaxosState, changes: BasicPaxosOptionChanges): void {
  const { options, id, now, heartbeatAt } = basic;
  const flaw = flawOfBasicPaxosChanges(options, changes);
  if (flaw !== undefined) {
    refuse(basic, 'set-options', id, flaw);
    return;
  }
  basic.options = changedOptions(options, changes);
  basic.heartbeatAt = Math.min(heartbeatAt, now + basic.options.heartbeatMs);
}
