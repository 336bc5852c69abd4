import { describe, expect, it } from 'vitest';
import {
  parseExperiment,
  readExperiment,
  shippedExperimentFile,
  shippedExperiments,
  trialsMin,
} from '../../../../src-main/experiments/trials/experiment.ts';
import { schemaInFile, schemaText } from '../../../golden/schemas.ts';

const head = `format: quorum-lab/experiment
version: 1
title: A test
`;
const crash = `scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  workload: { clients: 2 }
  steps: [{ kill: leader }, { wait: leader elected }, { end: run }]
`;
const parse = (...lines: string[]) => parseExperiment('a.yaml', head + lines.join('\n'));

describe('an experiment', () => {
  it('has a point for every combination of its parameters, the last changing first', () => {
    const { points } = parse(
      crash.replace('raft-paper }', 'raft-paper, options: <timers> }'),
      'grid:',
      '  nodes: [3, 5]',
      '  timers:',
      '    quick: { electionTimeoutMs: { min: 50, max: 100 }, heartbeatMs: 20 }',
      '    usual: {}',
      'measures: [election]',
    );
    expect(points.map(({ labels }) => labels)).toEqual([
      { nodes: 3, timers: 'quick' },
      { nodes: 3, timers: 'usual' },
      { nodes: 5, timers: 'quick' },
      { nodes: 5, timers: 'usual' },
    ]);
    expect(points[2]?.scenario.cluster.nodes).toBe(5);
    expect(points[2]?.options.electionTimeoutMs).toEqual({ min: 50, max: 100 });
    expect(points[3]?.options.electionTimeoutMs).toEqual({ min: 150, max: 300 });
  });

  it('puts a field of a value into a text', () => {
    const { points } = parse(
      crash.replace('<nodes>', '3').replace('kill: leader', 'kill: leader, after: <pause.long>ms'),
      'grid: { pause: { some: { long: 40 } } }',
      'measures: [election]',
    );
    expect(points[0]?.scenario.steps[0]?.after).toEqual({ min: 40, max: 40, unit: 'ms' });
  });

  it('takes a shipped scenario, with other things laid over it', () => {
    const { points } = parse(
      'scenario: leader-crash',
      'with: { cluster: { nodes: 3, profile: <profile> } }',
      'grid: { profile: [etcd, raft-paper] }',
      'measures: [downtime]',
    );
    expect(points.map(({ scenario }) => scenario.cluster)).toMatchObject([
      { nodes: 3, profile: 'etcd' },
      { nodes: 3, profile: 'raft-paper' },
    ]);
    expect(points[0]?.scenario.workload.clients).toBe(8);
  });

  it('that stops by a rule runs as many trials at least as its quantiles need', () => {
    const rule = (...more: string[]) => parse(crash.replace('<nodes>', '3'), 'measures: [election]', ...more);
    const documented = rule('trials: { atLeast: 30, atMost: 1000, medianWithin: 0.05 }');
    expect(trialsMin(documented)).toBe(100);
    expect(trialsMin({ ...documented, quantiles: [50, 90] })).toBe(30);
    expect(() => rule('trials: { atMost: 60, medianWithin: 0.05 }')).toThrow(
      '60 trials are too few for the quantile p99',
    );
  });

  it.each([
    ['pause: follower, for: 2s', ''],
    ['kill: $one', ', options: { preVote: true }'],
    ['partition: { isolate: follower }', ''],
  ])('may measure elections where a step says %s', (step, options) => {
    const scenario = crash
      .replace('<nodes>', '3')
      .replace('raft-paper', `raft-paper${options}`)
      .replace('{ kill: leader }', `{ let: { $one: leader } }, { ${step} }`);
    expect(parse(scenario, 'measures: [election]').points).toHaveLength(1);
  });

  const lines = (grid: string, more = 'measures: [election]') => [crash, grid, more];
  it.each([
    ['an empty grid', lines('grid: {}'), '9:7', 'the grid is empty: name a parameter'],
    ['a parameter without values', lines('grid: { nodes: [] }'), '9:16', 'the grid is empty'],
    [
      'more points than anybody can count',
      lines(
        `grid: { ${[...'abcdefghij'].map((name) => `${name}: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]`).join(', ')} }`,
      ),
      '9:7',
      'the grid has 10000000000 points, more than 1000',
    ],
    [
      'an election for the closed form that its grid does not give',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 2, latencyMs: 1, timeoutMs: <nodes> }',
      ),
      '11:13',
      'timeouts such as { min: 150, max: 300 }',
    ],
    [
      'an election of the closed form in which more are up than there are',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 4, latencyMs: 1, timeoutMs: { min: 1, max: 2 } }',
      ),
      '11:13',
      'no more servers are up (alive) than there are (servers)',
    ],
    [
      'an election of the closed form whose shortest timeout is above the longest',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 2, latencyMs: 1, timeoutMs: { min: 3, max: 2 } }',
      ),
      '11:68',
      'the shortest timeout is not above the longest',
    ],
    [
      'a parameter that nothing uses',
      lines('grid: { nodes: [3], n: [1] }'),
      '9:24',
      'nothing in the scenario says <n>',
    ],
    [
      'a place that the grid does not fill',
      lines('grid: { size: [3] }'),
      '5:21',
      'the grid has nothing for <nodes>; its parameters are size',
    ],
    [
      'a value that makes no scenario',
      lines('grid: { nodes: [3, 30] }'),
      '5:21',
      'a cluster has 1 to 9 nodes (at nodes 30)',
    ],
    [
      'a measure that there is not',
      lines('grid: { nodes: [3] }', 'measures: [speed]'),
      '10:12',
      'there is no measure "speed"; there are leaderless, election',
    ],
    [
      'a measure that the scenario cannot yield',
      [
        crash.replace('{ kill: leader }, { wait: leader elected }', '{ put: { key: a, value: b } }'),
        'grid: { nodes: [3] }',
        'measures: [election]',
      ],
      '10:12',
      'cannot yield the measure election: no step takes a leader away',
    ],
    [
      'a leader whom its faults leave in office',
      lines('grid: { nodes: [3] }').map((line) => line.replace('kill: leader', 'kill: follower')),
      '10:12',
      'cannot yield the measure election: its faults leave the leader in office',
    ],
    [
      'one follower that is slow and may not disturb',
      ['scenario: slow-follower', 'measures: [election]'],
      '5:12',
      'cannot yield the measure election: its faults leave the leader in office',
    ],
    [
      'leaderless time under a protocol without a leader',
      [
        'scenario: { cluster: { nodes: 3, profile: raft-paper, protocol: basic-paxos }, steps: [{ kill: n1 }, { end: run }] }',
        'measures: [leaderless]',
      ],
      '5:12',
      'cannot yield the measure leaderless: nobody leads in Basic Paxos',
    ],
    [
      'downtime without clients',
      [crash.replace('clients: 2', 'clients: 0'), 'grid: { nodes: [3] }', 'measures: [downtime]'],
      '10:12',
      'cannot yield the measure downtime: no client does anything',
    ],
    [
      'too few trials for a quantile',
      lines('grid: { nodes: [3] }', 'measures: [election]\ntrials: 50'),
      '11:9',
      '50 trials are too few for the quantile p99, which needs 100 at least',
    ],
    [
      'a scenario that there is not',
      ['scenario: nowhere', 'measures: [election]'],
      '4:11',
      'There is no scenario "nowhere"',
    ],
    [
      'curves that there are not',
      lines('grid: { nodes: [3] }', 'measures: [election]\npublished: { curves: mine, by: nodes }'),
      '11:22',
      'There are no published curves "mine"',
    ],
  ])('with %s is refused with line and column', (_, text, place, sentence) => {
    expect(() => parse(...text)).toThrow(sentence);
    expect(() => parse(...text)).toThrow(new RegExp(`^a\\.yaml:${place}: `));
  });
});

describe('shipped experiments', () => {
  it('can be read, name the schema in their first line, and say what they are about', () => {
    for (const name of shippedExperiments()) {
      const { experiment, text } = readExperiment(shippedExperimentFile(name));
      expect(text.split('\n')[0]).toBe('# yaml-language-server: $schema=../schemas/experiment.schema.json');
      expect(experiment.description.length).toBeGreaterThan(40);
    }
  });

  it('have the schema that their reader reads by; "npm run schema:rewrite" writes it anew', async () => {
    expect(schemaInFile('experiment')).toBe(await schemaText('experiment'));
  });
});
