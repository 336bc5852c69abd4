/** Runs experiments with changed rules, and checks what the terminal, the window and the exports say. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  CHANGEABLE_RULES,
  listChangeableRules,
  type ChangedRules,
} from '../../../../src-main/consensus/changed-rules/catalog.ts';
import type { ProtocolId } from '../../../../src-main/consensus/protocols.ts';
import { describeExperimentRules } from '../../../../src-main/experiments/model/changed-rules.ts';
import { writeRulesExperiment } from '../../../../src-main/experiments/questions/write-rules-experiment.ts';
import { queryHandlers } from '../../../../src-main/experiments/results/query-handlers.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { canRunTrialsOnSystem } from '../../../../src-main/experiments/trials/trial-systems.ts';
import { callCli } from '../../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'changed-rules-'));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;

/** Runs an experiment, and checks that the terminal and the figure quote the same rules as the window. */
async function run(text: string, trials = 6) {
  const id = `study/${++count}`;
  const inFolder = (ending: string): string => path.join(folder, `${count}.${ending}`);
  writeFileSync(inFolder('yaml'), text);
  const command = [
    'experiment',
    inFolder('yaml'),
    '--out',
    path.join(folder, id),
    '--trials',
    `${trials}`,
    '--quantiles',
    '50',
  ];
  const { stdout } = await callCli(...command, '--figure', inFolder('svg'));
  const { conclusion, points } = JSON.parse((await callCli(...command, '--json')).stdout);
  const window = await queryHandlers.outcome(folder, { id });
  const rules = describeExperimentRules(window.points, window.names);
  const drawn = readFileSync(inFolder('svg'), 'utf8')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>');
  for (const output of [stdout, drawn]) expect(output.replaceAll(/\s+/g, ' ')).toContain(rules.join(' '));
  return { answer: conclusion.join(' '), points, rules, csv: readFileSync(inFolder('csv'), 'utf8') };
}

const measure = (protocol: ProtocolId, rules: ChangedRules, trials?: number) =>
  run(writeRulesExperiment(protocol, rules).text, trials);

const HEAD = 'format: quorum-lab/experiment\nversion: 1\ntitle: Rules\n';
const varyVote = (...values: string[]): string => `${HEAD}scenario:
  cluster: { nodes: 3, options: { rules: { vote: <vote> } } }
  steps: [{ after: 300ms, kill: leader }, { wait: leader elected }, { end: run }]
measures: [election]
grid:
  vote:
${values.map((value) => `    - ${value}\n`).join('')}`;

describe('the comparison of a changed rule with the standard one', () => {
  it.each(['raft', 'paxos', 'basic-paxos'] as const)('is a valid file for any rules of %s', (protocol) => {
    const names = listChangeableRules(protocol);
    const typed = names.map((name) => [
      name,
      `1 < 2 ? ${CHANGEABLE_RULES[name].standard} : ${CHANGEABLE_RULES[name].standard}`,
    ]);
    const measures = [...typed.map((one) => [one]), typed].map((rules) => {
      const { file, text } = writeRulesExperiment(protocol, Object.fromEntries(rules));
      return parseExperiment(file, text, null).measures[0];
    });
    const ofElections = names.filter((_, at) => measures[at] === 'election');
    expect(ofElections).toEqual(
      {
        raft: ['vote', 'votesNeeded', 'timeout'],
        paxos: ['promise', 'promisesNeeded', 'adopt'],
        'basic-paxos': [],
      }[protocol],
    );
  });

  it.each(['minMs', 'minMs / 4 + random * 10'])('gives a lower bound for the timeout %s', async (timeout) => {
    const { answer, points, rules, csv } = await measure('raft', { timeout });
    expect(answer).toMatch(
      /was at least 3\.\d\d s with the changed rule\. .* was 2\d\d ms with the standard rule/,
    );
    expect(points[1]).toMatchObject({
      p50: null,
      censored: 6,
      changedRules: [{ name: 'timeout', expression: timeout }],
    });
    expect(points[0]).not.toHaveProperty('changedRules');
    expect(rules).toEqual([`Changed rule: timeout = ${timeout}.`]);
    expect(csv).toContain(`timeout = ${timeout}`);
  });

  it.each([
    ['raft', { commit: 'false' }],
    ['paxos', { accept: 'ballot > promised' }],
    ['basic-paxos', { promise: 'false' }],
  ] as const)('gives a lower bound if %s commits nothing with %o', async (protocol, rules) => {
    const { answer } = await measure(protocol, rules, 2);
    expect(answer).toContain('The median write latency was at least 2.00 s with the changed rule.');
  });

  it('says that no leader was elected if voters refuse everyone', async () => {
    const { answer, points } = await measure('raft', { vote: 'false' }, 2);
    expect(answer).toContain('With the changed rule, 2 of 2 trials gave no value (no leader was elected)');
    expect(points[1].measures.downtime.atLeast.p50).toBeGreaterThan(2_000);
  });

  it('says first that nodes stopped on an error, although the election was faster', async () => {
    const { answer } = await measure('raft', { vote: 'true' });
    expect(answer).toMatch(
      /^(?:Safety was .*)?With the changed rule, \d of 6 trials had a node that stopped/,
    );
  });

  it('shows that a fourth copy waits for the next node, which is 10 ms further away', async () => {
    const { points } = await measure('raft', { copiesNeeded: '4' });
    expect(points[1].p50 - points[0].p50).toBeCloseTo(10, 0);
  });
});

describe('a grid of rules', () => {
  it('labels long expressions by position, and quotes each once', async () => {
    const long = '-1 < min(candidate.lastIndex, voter.lastIndex)';
    const { points, rules, csv } = await run(
      varyVote(CHANGEABLE_RULES.vote.standard, 'true', `"${long}"`),
      2,
    );
    expect(points.map(({ vote }: { vote: string }) => vote)).toEqual(['standard', '#2', '#3']);
    expect(rules).toEqual([
      'Changed rule for vote = #2: vote = true.',
      `Changed rule for vote = #3: vote = ${long}.`,
    ]);
    expect(csv).toContain(`,"vote = ${long}"`);
  });

  it('reports a mistake at the value that has it', () => {
    expect(() => parseExperiment('a.yaml', varyVote('true', 'term = 3'))).toThrow(
      /^a\.yaml:11:7: rules\.vote has a mistake at character 6: /,
    );
  });

  it('reports a mistake in the rule of a nested step', () => {
    const text = `${HEAD}scenario:
  cluster: { nodes: 3 }
  steps: [{ repeat: { times: 1, steps: [{ options: { rules: { timeout: <policy.rule> } } }] } }]
measures: [leaderChanges]
grid:
  policy:
    good: { rule: 200 }
    bad: { rule: minMs + maxMS }`;
    expect(() => parseExperiment('a.yaml', text)).toThrow(
      /^a\.yaml:11:\d+: rules\.timeout has a mistake at character 9: /,
    );
  });

  it('runs on another system only with the standard rule', () => {
    const { points } = parseExperiment('a.yaml', varyVote(CHANGEABLE_RULES.vote.standard, 'true'));
    expect(points.map((point) => canRunTrialsOnSystem([point], ['election'], 'etcd'))).toEqual([true, false]);
  });
});

it('finds no violation and no outage with four votes and two copies while three followers are down', async () => {
  const { answer, points, rules } = await run(
    `${HEAD}scenario:
  cluster: { nodes: 5, options: { rules: { votesNeeded: 4, copiesNeeded: 2 } } }
  workload: { perSecond: 50 }
  steps: [{ after: 500ms, kill: <dead> followers }, { after: 2s, end: run }]
grid: { dead: [0, 3] }
measures: [unavailable, throughput, lostWrites]`,
    4,
  );
  expect(answer).toBe('None of 8 trials had an outage.');
  expect(rules).toEqual(['Changed rules: votesNeeded = 4; copiesNeeded = 2.']);
  for (const point of points)
    expect(point).toMatchObject({
      checked: 4,
      violated: 0,
      max: 0,
      measures: { throughput: { p50: 50 }, lostWrites: { max: 0 } },
    });
});

it('halves the election time with a short candidate timeout, as in Raft Refloated', async () => {
  const flags = ['--trials', '40', '--out', path.join(folder, 'policies'), '--json'];
  const { points } = JSON.parse((await callCli('experiment', 'timeout-policies', ...flags)).stdout);
  const [standard, candidate, backoff, both] = points.map(({ p50 }: { p50: number }) => p50);
  expect(2 * Math.max(candidate, both)).toBeLessThan(Math.min(standard, backoff));
});
