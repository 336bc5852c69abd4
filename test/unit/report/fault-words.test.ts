/** Tests how sentences name faults and expectations. */
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { countLostWrites } from '../../../src-main/checks/model/count-lost-writes.ts';
import { describeInjection, describePendingFault } from '../../../src-main/explain/wording/fault-phrases.ts';
import { evaluateExpectation } from '../../../src-main/scenarios/expectations.ts';
import { describeExpectation } from '../../../src-main/scenarios/language/describe-expectation.ts';
import { expectationSchema } from '../../../src-main/scenarios/language/expectation.ts';
import { listFaultsInStep, stepSchema } from '../../../src-main/scenarios/language/step.ts';
import { listLinksBetweenGroups } from '../../../src-main/trace/model/faults/links.ts';
import { formatDefiniteFaultNoun } from '../../../src-main/trace/wording/fault-nouns.ts';
import { FAULT_CATALOGUE } from '../../../src-main/trace/wording/faults/catalogue.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const partition = (shape: string, ...groups: string[][]) => ({
  type: 'partition',
  targets: listLinksBetweenGroups(groups, NODES),
  parameters: { shape },
});

it.each([
  [
    partition('groups n5 n1 | n2 n3 n4', ['n5', 'n1'], ['n2', 'n3', 'n4']),
    'n1 and n5 were cut off from n2, n3 and n4',
    'the partition of n1 and n5 from n2, n3 and n4',
  ],
  [partition('n2 isolated', ['n2'], ['n1', 'n3', 'n4', 'n5']), 'n2 was isolated', 'the isolation of n2'],
  [
    partition('unhealthy nodes isolated', ['n2'], ['n1', 'n3', 'n4', 'n5']),
    'n2 was cut off from n1, n3, n4 and n5',
    'the partition of n2 from n1, n3, n4 and n5',
  ],
  [
    partition('split', ['n1'], ['n2', 'n3'], ['n4', 'n5']),
    'the network was partitioned into three parts',
    expect.stringMatching(/^the partition on /),
  ],
  [
    { type: 'partition', targets: ['n1>n2'], parameters: { shape: 'one way' } },
    'messages on n1 → n2 were blocked',
    'the partition on n1 → n2',
  ],
  [
    { type: 'kill', targets: ['n3'], parameters: { point: 'answer-before-send', nth: 4 } },
    'n3 was killed just before it answered a client',
    'the kill of n3 just before it answered a client',
  ],
  [
    { type: 'slow-restore', targets: ['n1'], parameters: {} },
    'slow snapshot restores on n1 occurred',
    'the slow snapshot restores on n1',
  ],
  [
    { type: 'bitflip', targets: ['n1'], parameters: {} },
    'a bitflip fault on n1 occurred',
    'the bitflip fault on n1',
  ],
])('describes the fault %j', (fault, clause, noun) => {
  expect([describeInjection(fault), formatDefiniteFaultNoun(fault)]).toEqual([clause, noun]);
});

it.each(FAULT_CATALOGUE)('says what the examples of $type did', ({ type, scope, examples }) => {
  for (const example of examples) {
    const [fault] = listFaultsInStep(stepSchema.parse(parse(example)));
    expect(fault?.type, example).toBe(type);
    // The delays between regions are known only when the step runs.
    if (example.includes('wan')) continue;
    const targets = [scope === 'node' ? 'n1' : 'n1>n2'];
    expect(describeInjection({ type, targets, parameters: fault! })).not.toMatch(/occurred|undefined/);
  }
});

it('says that a fault which waits for a write has not happened yet', () => {
  expect(describePendingFault({ type: 'power-loss', targets: ['n1'], parameters: {} })).toBe(
    'n1 was set to lose power during a write',
  );
});

it.each([
  ['leaderChanges: { atMost: 0 }', 'the leader does not change'],
  ['leaderChanges: { atLeast: 1, atMost: 3 }', 'the leader changes at least once and at most 3 times'],
  ['termsWithoutLeader: { atMost: 0 }', 'no term ends without a leader'],
  ['snapshotsInstalled: { atLeast: 2, atMost: 2 }', 'exactly 2 snapshots are installed'],
  ['writesGoOn: 1s', 'at least 1 write is acknowledged in 1,000 ms'],
  ['writeLatency: { p50: { atMost: 5ms } }', 'the median write takes at most 5 ms'],
  ['finding: any', 'the checks find a violation'],
  ['finding: election-safety', 'the checks find a violation of the rule “Election safety”'],
  ['configuration: { voters: [n2, n1], learners: [n3] }', 'the voters are n1 and n2, and the learner is n3'],
])('describes the expectation %s', (yaml, text) => {
  expect(describeExpectation(expectationSchema.parse(parse(yaml)))).toBe(text);
});

it('distinguishes two named faults of one kind by their order', () => {
  const faults = ['f1', 'f2'].map((id) => ({
    id,
    fromNs: 0,
    toNs: 1,
    ...partition('n1 isolated', ['n1'], ['n2']),
  }));
  const describe = (named: object): string =>
    evaluateExpectation({ noLeaderChange: { during: 'b' } }, { faults, named, elections: [] } as never).text;
  expect(describe({ b: ['f2'] })).toBe('the leader does not change during the partition');
  expect(describe({ a: ['f1'], b: ['f2'] })).toBe('the leader does not change during the second partition');
});

it('counts the writes that no disk holds from the data of the finding, whatever its text', () => {
  const rule = {
    id: 'acknowledged-never-lost',
    findings: [{ origin: 'disks', text: 'Reworded.', lostWrites: 7 }],
  };
  expect(countLostWrites([rule] as never)).toBe(7);
});
