import { expect, it } from 'vitest';
import { createInvariantChecker } from '../../../src-main/checks/model/checks.ts';
import { getHarmKind } from '../../../src-main/checks/model/harms.ts';
import { toProtocolSettings } from '../../../src-main/checks/model/protocol-settings.ts';
import { listSuspendedChecks } from '../../../src-main/checks/model/suspended-checks.ts';
import {
  CHANGEABLE_RULES,
  CHANGEABLE_RULE_NAMES,
} from '../../../src-main/consensus/changed-rules/catalog.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';

function listChecks(rules: object): string[] {
  const facts = toProtocolSettings('raft', { rules });
  return createInvariantChecker({ facts }).reports.map(({ rule }) => rule);
}

it('never suspends a harm', () => {
  const changedRules = CHANGEABLE_RULE_NAMES.map((name) => ({ name, expression: '1' }));
  const suspended = listSuspendedChecks({ changedRules }).map(({ id }) => id);
  expect(suspended).toContain('leader-completeness');
  expect(suspended.filter((id) => getHarmKind(id) !== undefined)).toEqual([]);
});

it('leaves out only the checks that follow from a rule that really changed', () => {
  const all = listChecks({});
  expect(listChecks({ timeout: 'minMs', vote: CHANGEABLE_RULES.vote.standard })).toEqual(all);
  expect(listChecks({ vote: 'true' })).toEqual(all.filter((id) => id !== 'leader-completeness'));
});

it.each([
  ['raft', { logCheck: 'true' }, 'state-machine-safety'],
  ['paxos', { accept: 'true' }, 'chosen-once'],
  ['paxos', { acceptsNeeded: '1' }, 'chosen-once'],
  ['basic-paxos', { adopt: '0' }, 'chosen-once'],
] as const)('lets %s with %o run on to its harm', (protocol, rules, harm) => {
  const options = protocol === 'raft' ? {} : { quorums: { prepare: 0, accept: 0 } };
  const found = new Set<string>();
  for (let seed = 1; seed <= 60 && !found.has(harm); seed++) {
    const schedule = generateSchedule(seed, { protocol, options });
    const { finding } = runSchedule({ ...schedule, options: { ...schedule.options, rules } });
    if (finding !== undefined && finding.rule !== 'replica-failed') found.add(finding.rule);
  }
  expect(found).toContain(harm);
  expect([...found].filter((id) => getHarmKind(id) === undefined)).toEqual([]);
});
