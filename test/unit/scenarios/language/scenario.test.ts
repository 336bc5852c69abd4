import { describe, expect, it } from 'vitest';
import { parseScenario, listBuiltInScenarios } from '../../../../src-main/scenarios/scenario.ts';

const head = `format: quorum-lab/scenario
version: 1
title: A test
cluster: { nodes: 3, profile: raft-paper }
`;
const firstStep = head.split('\n').length + 1;

/** Returns a three-node scenario with the given steps, one per line. */
function withSteps(...steps: string[]): string {
  return `${head}steps:\n${[...steps, 'end: run'].map((step) => `  - { ${step} }\n`).join('')}`;
}

const parse = (text: string) => parseScenario('a.yaml', text);

describe('a step', () => {
  it('accepts one node or several', () => {
    const { steps } = parse(
      withSteps('add: { node: n4 }', 'add: [{ node: n5, as: voter }]', 'promote: n4', 'remove: [n1, n2]'),
    );
    expect(steps).toMatchObject([
      { add: [{ node: 'n4', as: 'learner' }] },
      { add: [{ node: 'n5', as: 'voter' }] },
      { promote: ['n4'] },
      { remove: ['n1', 'n2'] },
      { end: 'run' },
    ]);
  });

  it('can make several membership changes at once', () => {
    const together = 'add: { node: n4, as: voter }, remove: n1, demote: n2, transition: joint-explicit';
    expect(parse(withSteps(together, 'leave: joint')).steps).toHaveLength(3);
  });

  it.each([
    [
      'kill: n1, promote: n2',
      'a step must have exactly one action (in steps.0).\nAvailable actions: kill, pause',
    ],
    ['after: 1s', '"after" needs an action'],
    ['transfer: n1, transition: joint', '"transition" applies only to a membership change'],
    ['wait: { leader: any, operations: 5 }', 'must wait for exactly one of'],
    ['wait: {}', 'must wait for exactly one of'],
    ['add: 4', 'expected a mapping such as { node: n6, as: learner }'],
    ['add: { node: n10 }', 'a new node must have a name from n1 to n9'],
    ['add: { node: n4, as: king }', 'a node must join as learner or voter'],
    ['transfer: leader', 'the new leader must be follower or a node'],
    ['promote: []', 'at least one'],
    ['within: 5, snapshot: all', 'is not a valid duration'],
  ])('%s is rejected', (step, sentence) => {
    expect(() => parse(withSteps(step))).toThrow(sentence);
  });
});

describe('a step with a delay', () => {
  it.each([
    ['2s', { min: 2_000, max: 2_000, unit: 'ms' }],
    ['100ms to 1s', { min: 100, max: 1_000, unit: 'ms' }],
    ['1 heartbeat', { min: 1, max: 1, unit: 'heartbeats' }],
    ['2 to 3.5 heartbeats', { min: 2, max: 3.5, unit: 'heartbeats' }],
  ])('%s', (after, rest) => {
    expect(parse(withSteps(`after: ${after}, kill: n1`)).steps[0]?.after).toEqual(rest);
  });

  it.each([
    ['2s to 1s', 'the lower bound must not be greater than the upper bound'],
    ['soon', '"soon" is not a valid duration'],
    ['1s to lunch', '"lunch" is not a valid duration'],
  ])('%s is rejected', (after, sentence) => {
    expect(() => parse(withSteps(`after: ${after}, kill: n1`))).toThrow(sentence);
  });
});

describe('options changed during a run', () => {
  it('are rejected with their position if the replicas cannot apply them', () => {
    const step = 'options: { heartbeatMs: 500 }';
    expect(() => parse(withSteps(step))).toThrow(
      `a.yaml:${firstStep}:16: a heartbeat every 500 ms is too slow for followers`,
    );
    expect(() => parse(withSteps('options: { clientSessions: false }'))).toThrow(
      'clientSessions cannot be changed while the cluster is running',
    );
    expect(
      parse(withSteps('options: { electionTimeoutMs: { min: 1000, max: 2000 } }', step)).steps,
    ).toHaveLength(3);
  });
});

describe('an invalid membership change', () => {
  it.each([
    [
      'the removal of every voter',
      ['remove: [n1, n2, n3]'],
      'remove',
      /would leave the cluster without any voters/,
    ],
    [
      'a removal that leaves only learners',
      ['demote: [n1, n2]', 'remove: n3'],
      'remove',
      /would leave the cluster without any voters/,
    ],
    [
      'adding a node twice',
      ['add: [{ node: n4, as: voter }, { node: n4 }]'],
      'add',
      /n4 appears in more than one change/,
    ],
    [
      'promoting and demoting the same node',
      ['promote: n2, demote: n2'],
      'promote',
      /n2 appears in more than one change/,
    ],
    ['the promotion of a voter', ['promote: n2'], 'promote', /n2 is already a voter/],
    ['the demotion of a learner', ['demote: n2', 'demote: n2'], 'demote', /n2 is already a learner/],
    ['the addition of an existing node', ['add: { node: n2 }'], 'add', /node n2 already exists/],
    ['an unknown node', ['promote: n7'], 'promote', /there is no node n7 in a cluster of 3/],
    [
      'a node that was removed',
      ['remove: n3', 'kill: n3'],
      'kill',
      /there is no node n3 in the cluster at this step, which has n1, n2/,
    ],
    [
      'adding a removed node back as a voter',
      ['remove: n3', 'add: { node: n3, as: voter }'],
      'add',
      /n3 was removed and would rejoin with a new disk.*add it as a learner, then promote it/,
    ],
    [
      'a transfer to a learner',
      ['add: { node: n4 }', 'transfer: n4'],
      'transfer',
      /n4 is not a voter.*promote it/,
    ],
    [
      'two voters in one simple change',
      ['remove: [n1, n2], transition: simple'],
      'remove',
      /2 voters would change at once/,
    ],
    [
      'a change during a joint configuration',
      ['remove: n1, transition: joint-explicit', 'remove: n2'],
      'remove',
      /the cluster is in a joint configuration \(n1 n2 n3 → n2 n3\): leave it before/,
    ],
    [
      'leaving a configuration that is not joint',
      ['leave: joint'],
      'leave',
      /the cluster is not in a joint configuration/,
    ],
    [
      'the replacement of the only voter',
      ['remove: [n2, n3]', 'replace: n1'],
      'replace',
      /would leave the cluster without any voters/,
    ],
  ])('%s is rejected with its line and column', (_what, steps, field, sentence) => {
    const line = firstStep + steps.length - 1;
    const last = `  - { ${steps.at(-1) ?? ''} }`;
    const valueAt = last.indexOf(`${field}: `) + field.length + 3;
    expect(() => parse(withSteps(...steps))).toThrow(sentence);
    expect(() => parse(withSteps(...steps))).toThrow(`a.yaml:${line}:${valueAt}: `);
  });

  it('is not reported after a step whose target is only known at run time', () => {
    expect(parse(withSteps('remove: leader', 'remove: n1', 'promote: n2')).steps).toHaveLength(4);
    expect(() => parse(withSteps('remove: leader', 'promote: n7'))).toThrow('there is no node n7');
  });

  it('is rejected in an expectation too', () => {
    const both = `${withSteps('heal: all')}expect:\n  - configuration: { voters: [n1, n2], learners: [n2] }\n`;
    expect(() => parse(both)).toThrow(
      /a\.yaml:\d+:\d+: n2 is listed as both a voter and a learner \(in expect/,
    );
    const nobody = `${withSteps('heal: all')}expect:\n  - configuration: { voters: [] }\n`;
    expect(() => parse(nobody)).toThrow('at least one voter is required');
  });
});

describe('options of a scenario', () => {
  const with_ = (options: string) =>
    withSteps('heal: all').replace('profile: raft-paper', `profile: raft-paper, options: { ${options} }`);

  it('are rejected if they make a lease unsafe, with the position of the option', () => {
    const text = with_('preVote: true, reads: lease');
    const column = (text.split('\n')[3] ?? '').indexOf('lease') + 1;
    expect(() => parse(text)).toThrow(`a.yaml:4:${column}: reads is set to lease, but checkQuorum is off`);
    expect(parse(with_('checkQuorum: true, reads: lease')).cluster.options.reads).toBe('lease');
  });

  it.each([
    ['preVote: 1', 'true or false (in cluster.options.preVote)'],
    ['maxInflightMessages: 0', 'a number of messages from 1 to 100000'],
    ['clockDriftBound: 0.5', 'at most 0.4'],
    ['priorities: { leader: 1 }', 'priorities'],
    ['electionTimeoutMs: { min: 400 }', 'electionTimeoutMs.max must be at least electionTimeoutMs.min (400)'],
  ])('%s is rejected', (options, sentence) => {
    expect(() => parse(with_(options))).toThrow(sentence);
  });
});

describe('shipped scenarios', () => {
  it('can all be parsed', () => {
    expect(listBuiltInScenarios().map(({ name }) => name)).toContain('membership');
  });
});
