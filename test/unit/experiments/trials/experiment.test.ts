import { describe, expect, it } from 'vitest';
import {
  parseExperiment,
  readExperiment,
  getBuiltInExperimentPath,
  listBuiltInExperiments,
  getMinTrialCount,
} from '../../../../src-main/experiments/trials/experiment.ts';
import { schemaInFile, schemaText } from '../../../golden/schemas.ts';

const head = `format: quorum-lab/experiment
version: 1
title: A test
`;
const crash = `scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  workload: { clients: 2, pause: 2ms to 12ms }
  steps: [{ kill: leader }, { wait: leader elected }, { end: run }]
`;
const parse = (...lines: string[]) => parseExperiment('a.yaml', head + lines.join('\n'));

describe('an experiment', () => {
  it('has a configuration for every combination of its parameters, with the last one varying fastest', () => {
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

  it('substitutes a field of a parameter value into a string', () => {
    const { points } = parse(
      crash.replace('<nodes>', '3').replace('kill: leader', 'kill: leader, after: <pause.long>ms'),
      'grid: { pause: { some: { long: 40 } } }',
      'measures: [election]',
    );
    expect(points[0]?.scenario.steps[0]?.after).toEqual({ min: 40, max: 40, unit: 'ms' });
  });

  it('can use a shipped scenario with overrides', () => {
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

  it('with a stopping rule runs at least as many trials as its quantiles need', () => {
    const rule = (...more: string[]) => parse(crash.replace('<nodes>', '3'), 'measures: [election]', ...more);
    const documented = rule('trials: { atLeast: 30, atMost: 1000, medianWithin: 0.05 }');
    expect(getMinTrialCount(documented)).toBe(100);
    expect(getMinTrialCount({ ...documented, quantiles: [50, 90] })).toBe(30);
    expect(() => rule('trials: { atMost: 60, medianWithin: 0.05 }', 'quantiles: [50, 99]')).toThrow(
      '60 trials are too few for the quantile p99',
    );
  });

  it.each([
    ['pause: follower, for: 2s', ''],
    ['kill: $one', ', options: { preVote: true }'],
    ['partition: { isolate: follower }', ''],
  ])('can measure elections with the step %s', (step, options) => {
    const scenario = crash
      .replace('<nodes>', '3')
      .replace('raft-paper', `raft-paper${options}`)
      .replace('{ kill: leader }', `{ let: { $one: leader } }, { ${step} }`);
    expect(parse(scenario, 'measures: [election]').points).toHaveLength(1);
  });

  const lines = (grid: string, more = 'measures: [election]') => [crash, grid, more];
  it.each([
    ['an empty grid', lines('grid: {}'), '9:7', 'the grid is empty; add a parameter'],
    ['a parameter without values', lines('grid: { nodes: [] }'), '9:16', 'the grid is empty'],
    [
      'too many configurations',
      lines(
        `grid: { ${[...'abcdefghij'].map((name) => `${name}: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]`).join(', ')} }`,
      ),
      '9:7',
      'the grid has 10000000000 configurations, but the limit is 1000',
    ],
    [
      'a closed form whose timeout is not a range',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 2, latencyMs: 1, timeoutMs: <nodes> }',
      ),
      '11:68',
      'expected a range such as { min: 150, max: 300 }',
    ],
    [
      'a closed form with more servers up than exist',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 4, latencyMs: 1, timeoutMs: { min: 1, max: 2 } }',
      ),
      '11:13',
      '"alive" must not be greater than "servers"',
    ],
    [
      'a closed form whose minimum timeout exceeds its maximum',
      lines(
        'grid: { nodes: [3] }',
        'measures: [election]\nclosedForm: { servers: <nodes>, alive: 2, latencyMs: 1, timeoutMs: { min: 3, max: 2 } }',
      ),
      '11:68',
      'min must not be greater than max',
    ],
    ['an unused parameter', lines('grid: { nodes: [3], n: [1] }'), '9:24', 'the scenario never uses <n>'],
    [
      'a placeholder that the grid does not define',
      lines('grid: { size: [3] }'),
      '5:22',
      'the grid does not define <nodes>.\nAvailable parameters: size',
    ],
    [
      'a value that makes the scenario invalid',
      lines('grid: { nodes: [3, 30] }'),
      '5:21',
      'a cluster has 1 to 9 nodes, or up to 50 with "groups" (at nodes 30)',
    ],
    [
      'an unknown measure',
      lines('grid: { nodes: [3] }', 'measures: [speed]'),
      '10:12',
      'unknown value "speed".\nThe measure must be one of unavailable, leaderless',
    ],
    [
      'a measure that the scenario cannot produce',
      [
        crash.replace('{ kill: leader }, { wait: leader elected }', '{ put: { key: a, value: b } }'),
        'grid: { nodes: [3] }',
        'measures: [election]',
      ],
      '10:12',
      'cannot produce the measure election: no step removes the leader',
    ],
    [
      'faults that do not remove the leader',
      lines('grid: { nodes: [3] }').map((line) => line.replace('kill: leader', 'kill: follower')),
      '10:12',
      'cannot produce the measure election: its faults do not remove the leader',
    ],
    [
      'a slow follower that cannot disrupt the leader',
      ['scenario: slow-follower', 'measures: [election]'],
      '5:12',
      'cannot produce the measure election: its faults do not remove the leader',
    ],
    [
      'leaderless time under a protocol without a leader',
      [
        'scenario: { cluster: { nodes: 3, profile: raft-paper, protocol: basic-paxos }, steps: [{ kill: n1 }, { end: run }] }',
        'measures: [leaderless]',
      ],
      '5:12',
      'cannot produce the measure leaderless: Basic Paxos has no leader',
    ],
    [
      'downtime without clients',
      [crash.replace('clients: 2', 'clients: 0'), 'grid: { nodes: [3] }', 'measures: [downtime]'],
      '10:12',
      'cannot produce the measure downtime: there are no client operations',
    ],
    [
      'too few trials for a quantile',
      lines('grid: { nodes: [3] }', 'measures: [election]\ntrials: 50\nquantiles: [99]'),
      '11:9',
      '50 trials are too few for the quantile p99, which needs at least 100',
    ],
    [
      'an unknown scenario',
      ['scenario: nowhere', 'measures: [election]'],
      '4:11',
      'unknown scenario "nowhere"',
    ],
    [
      'unknown published curves',
      lines('grid: { nodes: [3] }', 'measures: [election]\npublished: { curves: mine, by: nodes }'),
      '11:22',
      'unknown publication "mine"',
    ],
  ])('with %s is rejected with line and column', (_, text, place, sentence) => {
    expect(() => parse(...text)).toThrow(sentence);
    expect(() => parse(...text)).toThrow(new RegExp(`^a\\.yaml:${place}: `));
  });
});

describe('shipped experiments', () => {
  it('can be parsed, name the schema in their first line, and have a description', () => {
    for (const name of listBuiltInExperiments()) {
      const { experiment, text } = readExperiment(getBuiltInExperimentPath(name));
      expect(text.split('\n')[0]).toBe('# yaml-language-server: $schema=../schemas/experiment.schema.json');
      expect(experiment.description.length).toBeGreaterThan(40);
    }
  });

  it('have a JSON Schema that matches the parser (regenerate it with "npm run rewrite -- schemas")', async () => {
    expect(schemaInFile('experiment')).toBe(await schemaText('experiment'));
  });
});
