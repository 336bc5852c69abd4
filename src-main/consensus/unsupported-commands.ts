/** The operator commands that the Paxos replicas reject. The table of abilities includes these reasons. */
import type { OperatorInput } from './replica.ts';

const FIXED = 'Paxos membership is fixed when the cluster starts';

/** The operator commands that Multi-Paxos does not support, each with the reason. */
export const PAXOS_UNSUPPORTED_COMMANDS = {
  'change-membership': FIXED,
  'leave-joint': FIXED,
  'force-new-cluster': FIXED,
  'append-no-ops': 'only Raft can start from given logs',
  'transfer-leadership':
    'Paxos has no leadership transfer: any node that starts a ballot can win, even if its log is behind',
} as const satisfies Partial<Record<OperatorInput['kind'], string>>;

const NO_LEADER = 'basic Paxos has no leader: every node proposes for its own clients';

/** The operator commands that basic Paxos does not support, each with the reason. */
export const BASIC_PAXOS_UNSUPPORTED_COMMANDS = {
  ...PAXOS_UNSUPPORTED_COMMANDS,
  campaign: NO_LEADER,
  'forget-leader': NO_LEADER,
  'transfer-leadership': NO_LEADER,
} as const satisfies Partial<Record<OperatorInput['kind'], string>>;
