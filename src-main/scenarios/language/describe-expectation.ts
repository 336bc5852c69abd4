/** Describes an expectation as a clause in the present tense, such as `no acknowledged write is lost`. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { formatExactNumber, formatPercent, formatShortSize } from '../../text/amounts.ts';
import { formatList, pluralizePlain } from '../../text/words.ts';
import { describeCondition, describeNodeTarget } from './describe-condition.ts';
import { EXPECTATION_NAMES, type CountBounds, type Expectation } from './expectation.ts';

/** What a run knows about the names in its scenario. */
export interface KnownNames {
  /** Returns the node that a target, such as `leader` or `$old`, stands for. */
  readonly findNode?: (target: string) => string | undefined;
  /** Returns a noun phrase for the fault that a step gave this name. */
  readonly findFault?: (name: string) => string | undefined;
}

interface Words {
  readonly node: (target: string) => string;
  /** Returns a phrase such as ` during the partition`, or nothing without a name. */
  readonly during: (name: string | undefined) => string;
  readonly names: KnownNames;
}

type Name = (typeof EXPECTATION_NAMES)[number];
type Clauses = { readonly [N in Name]: (value: NonNullable<Expectation[N]>, words: Words) => string };

/** More rules than this make a clause too long. */
const NAMED_MAX = 2;

const LATENCY_SUBJECTS = [
  ['p50', 'the median write takes'],
  ['p99', 'the 99th percentile of write latency is'],
  ['max', 'the slowest write takes'],
] as const;

const CLAUSES: Clauses = {
  newLeaderWithin: (ms) => `a new leader is elected within ${formatMs(ms)} of losing the old one`,
  acknowledgedWritesLost: () => 'no acknowledged write is lost',
  leader: (node) => (node === 'any' ? 'there is a leader' : `${node} is the leader`),
  configuration: ({ voters, learners }) =>
    [describeRole(voters, 'voter'), ...(learners.length > 0 ? [describeRole(learners, 'learner')] : [])].join(
      ', and ',
    ),
  logCompacted: () => 'every node takes a snapshot and compacts its log',
  leaderWithin: (ms) => `there is a leader within ${formatMs(ms)}`,
  noLeader: ({ for: ms, among }, { node }) =>
    `${among ? `none of ${formatList(among.map(node))}` : 'no node'} is the leader for ${formatMs(ms)}`,
  writesStop: (interval, { during }) =>
    `no write is acknowledged${during(interval.during) || ` for ${formatMs(interval.for ?? 0)}`}`,
  writesGoOn: (interval, { during }) =>
    `at least ${pluralizePlain(Number(interval['atLeast'] ?? 1), 'write is', 'writes are')} acknowledged${during(interval.during) || ` in ${formatMs(interval.for ?? 0)}`}`,
  writeLatency: (expected, { during }) =>
    LATENCY_SUBJECTS.flatMap(([name, subject]) =>
      expected[name] ? `${subject} ${formatBounds(expected[name], formatMs)}` : [],
    ).join(', and ') + during(expected.during),
  snapshotsInstalled: describeCount('snapshot is installed', 'snapshots are installed'),
  logsIdentical: () => 'all running nodes have identical logs',
  log: ({ node: target, terms }, { node }) =>
    `the log of ${node(target)} ${terms.length === 0 ? 'is empty' : `has entries with the terms ${terms.join(' ')}`}`,
  finding: (rules) =>
    `the checks find a violation${rules.length > NAMED_MAX ? '' : ` of the rule ${formatRuleNames(rules, 'or')}`}`,
  noFinding: () => 'no rule is violated',
  acknowledged: (least) =>
    `at least ${typeof least === 'number' ? pluralizePlain(least, 'operation is', 'operations are') : `${least} of the operations are`} acknowledged`,
  commitWithin: (ms) => `a write is committed within ${formatMs(ms)}`,
  noLeaderChange: (interval, { during }) =>
    `the leader does not change${during(interval.during) || ` for ${formatMs(interval.for ?? 0)}`}`,
  leaderChanges: ({ atLeast = 0, atMost, during: name }, { during }) => {
    if (atMost === 0) return `the leader does not change${during(name)}`;
    const times = formatBounds({ atLeast: atLeast || undefined, atMost }, (count) =>
      count === 1 ? 'once' : `${count} times`,
    );
    return `the leader changes ${times}${during(name)}`;
  },
  termsWithoutLeader: describeCount('term ends without a leader', 'terms end without a leader'),
  ballotsOutbid: describeCount('ballot is preempted', 'ballots are preempted'),
  unavailableShare: (bounds) =>
    `${formatBounds(bounds, formatPercent)} of the ranges have an outage at the peak`,
  rangesRecoverWithin: (ms) => `every range recovers within ${formatMs(ms)}`,
  gaps: () => 'the trace has no gaps',
  memoryUnder: (bytes) => `every process uses less than ${formatShortSize(bytes)} of memory`,
  nodeDown: ({ node: target, saying }, { node }) =>
    `${node(target)} is down${saying === undefined ? '' : ` with the error "${saying}"`}`,
  that: (condition, { names }) => describeCondition(condition, names.findNode),
};

export function describeExpectation(expectation: Expectation, names: KnownNames = {}): string {
  const words: Words = {
    names,
    node: (target) => names.findNode?.(target) ?? describeNodeTarget(target),
    during: (name) =>
      name === undefined ? '' : ` during ${names.findFault?.(name) ?? `the fault “${name}”`}`,
  };
  const describe = <N extends Name>(name: N): string[] => {
    const value = expectation[name];
    return value === undefined ? [] : [CLAUSES[name](value, words)];
  };
  return EXPECTATION_NAMES.flatMap(describe).join(', and ');
}

function formatMs(ms: number): string {
  return `${formatExactNumber(ms)} ms`;
}

function formatBounds(
  { atLeast, atMost }: Pick<CountBounds, 'atLeast' | 'atMost'>,
  format: (value: number) => string,
): string {
  if (atLeast !== undefined && atLeast === atMost) return `exactly ${format(atLeast)}`;
  return [
    ...(atLeast === undefined ? [] : [`at least ${format(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${format(atMost)}`]),
  ].join(' and ');
}

/** @param one What follows the count, such as `ballot is preempted`. */
function describeCount(one: string, many: string): (bounds: CountBounds, words: Words) => string {
  return (bounds, { during }) => {
    const amount = bounds.atMost === 0 ? 'no' : formatBounds(bounds, String);
    return `${amount} ${(bounds.atMost ?? bounds.atLeast ?? 0) <= 1 ? one : many}${during(bounds.during)}`;
  };
}

function describeRole(nodes: readonly string[], role: string): string {
  return `the ${nodes.length === 1 ? `${role} is` : `${role}s are`} ${formatList(nodes.toSorted())}`;
}
