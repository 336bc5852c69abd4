/** What the trace of a user's program records, and the rules that it cannot be checked against. */
import type { UserProgram } from '../../node/node-messages.ts';
import { createPartialCoverage, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { RULES_BEYOND_THE_OBSERVER } from '../observer/excluded-rules.ts';

const PLAIN_COVERAGE = createPartialCoverage({
  messages: 'full',
  messageSizes: 'full',
  clients: 'full',
  faults: 'full',
  setup: 'full',
  times: 'exact',
  subject: 'program',
  excludedRules: {
    'committed-is-durable': 'the lab cannot see when a program syncs its log',
    configuration: 'the lab does not change the membership of a program',
    'exactly-once': 'the clients of a program never retry',
    'acknowledged-never-lost': 'the final reads show lost writes instead',
    'lease-and-read-index': RULES_BEYOND_THE_OBSERVER['lease-and-read-index'],
    'stale-reads': 'the workload has no stale reads',
  },
});

/** Everything about Raft is partial, because a change of state shows only in the member's next message. */
export const RAFT_COVERAGE: Coverage = {
  ...PLAIN_COVERAGE,
  roles: 'partial',
  terms: 'partial',
  votes: 'partial',
  logs: 'partial',
  commits: 'partial',
};

const STATELESS_COVERAGE: Coverage = {
  ...PLAIN_COVERAGE,
  excludedRules: { ...PLAIN_COVERAGE.excludedRules, linearizability: 'the workload stores nothing' },
};

export function looksForRaft({ workload, isPlain }: UserProgram): boolean {
  return workload === 'lin-kv' && isPlain !== true;
}

export function getProgramCoverage(program: UserProgram): Coverage {
  if (looksForRaft(program)) return RAFT_COVERAGE;
  return program.workload === 'lin-kv' ? PLAIN_COVERAGE : STATELESS_COVERAGE;
}
