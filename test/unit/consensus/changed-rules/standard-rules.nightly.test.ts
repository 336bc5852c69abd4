import { expect, it } from 'vitest';
import {
  CHANGEABLE_RULES,
  listChangeableRules,
} from '../../../../src-main/consensus/changed-rules/catalog.ts';
import { runSchedule } from '../../../../src-main/simulation/run.ts';
import { generateSchedule } from '../../../../src-main/simulation/schedule/generate.ts';

it.each(['raft', 'paxos', 'basic-paxos'] as const)(
  '%s runs 150 schedules in the same way with the standard rules typed in',
  (protocol) => {
    // The parentheses make a rule count as changed, so that the replicas evaluate the expression.
    const rules = Object.fromEntries(
      listChangeableRules(protocol).map((name) => [name, `(${CHANGEABLE_RULES[name].standard})`]),
    );
    const options =
      protocol === 'raft' ? { electionTimer: 'random' as const } : { quorums: { prepare: 0, accept: 0 } };
    for (let seed = 1; seed <= 150; seed++) {
      const schedule = generateSchedule(seed, { protocol, options });
      const typed = runSchedule({ ...schedule, options: { ...schedule.options, rules } });
      expect(typed.hash, `seed ${seed}`).toBe(runSchedule(schedule).hash);
    }
  },
  300_000,
);
