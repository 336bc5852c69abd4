/** Tests what the commands say about a run with changed rules. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { callCli } from '../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'changed-rules-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const FLEXIBLE = {
  raft: { votesNeeded: '4', copiesNeeded: '2' },
  paxos: { promisesNeeded: '4', acceptsNeeded: '2' },
};
const LOSE_TWO = [
  { after: '500ms', kill: 'follower' },
  { after: '300ms', kill: 'leader' },
  { after: '2s', end: 'run' },
];
const WORKLOAD = { clients: 2, perSecond: 20 };
let files = 0;

function createPath(extension: string): string {
  return path.join(folder, `${++files}.${extension}`);
}

/** Runs a command, and undoes the wrapping of its lines. */
async function say(...args: string[]): Promise<string> {
  const { stdout, stderr } = await callCli(...args);
  return `${stdout} ${stderr}`.replaceAll(/\s+/g, ' ');
}

async function readJson(...args: string[]) {
  return JSON.parse((await callCli(...args, '--json')).stdout);
}

function writeScenario(cluster: object, steps: object[], rest: object = {}): string {
  const file = createPath('yaml');
  const head = { format: 'quorum-lab/scenario', version: 1, title: 'Test', workload: WORKLOAD };
  writeFileSync(file, JSON.stringify({ ...head, cluster, steps, ...rest }));
  return file;
}

async function record(protocol: string, rules: object, steps: object[], engine = 'simulation', options = {}) {
  const scenario = writeScenario({ nodes: 5, protocol, options: { ...options, rules } }, steps);
  const trace = createPath('qlab');
  const result = await readJson('run', scenario, '--engine', engine, '--seed', '1', '--trace', trace);
  return { scenario, trace, result };
}

describe.each(['raft', 'paxos'] as const)('%s with quorums of four and two', (protocol) => {
  it.each(['simulation', 'process'])('commits while three followers are down (%s)', async (engine) => {
    const steps = [
      { after: '500ms', kill: 'follower' },
      { kill: 'follower' },
      { kill: 'follower' },
      { after: '1s', expect: [{ commitWithin: '5s' }] },
      { end: 'run' },
    ];
    // A busy machine must not cause an election.
    const timers = { electionTimeoutMs: { min: 2_000, max: 3_000 } };
    const { result } = await record(protocol, FLEXIBLE[protocol], steps, engine, timers);
    expect(result).toMatchObject({ ok: true, violations: 0, operations: { lost: 0, underReplicated: 0 } });
    expect(result.leaderless).toEqual([]);
  });

  it('explains an election that lacks a fourth node', async () => {
    const { trace } = await record(protocol, FLEXIBLE[protocol], LOSE_TWO);
    const text = await say('diagnose', trace);
    expect(text).toContain('because 2 of 5 nodes were down');
    expect(text).toMatch(
      /could not reach a quorum \(n\d and n\d were down, which left 3 \w+ of the 4 needed\)/,
    );
    expect(await say('diagnose', trace, '--json')).not.toMatch(
      /had enough|lost its quorum|wide enough|majority of/,
    );
  });
});

describe('a run with a changed rule', () => {
  const expression = 'term == 1 || candidate.lastIndex > voter.lastIndex + 5';
  const sentence = `This run uses a changed rule: vote = ${expression}.`;
  const changedRules = [{ name: 'vote', expression }];
  let run: Awaited<ReturnType<typeof record>>;
  beforeAll(async () => {
    run = await record('raft', { vote: expression }, LOSE_TWO);
  });

  it.each([
    ['diagnose'],
    ['check'],
    ['trace info'],
    ['trace state', '--at', '1s'],
    ['trace events'],
    ['fork', '--at', '1s'],
  ])('is named by %s', async (command, ...flags) => {
    const args = [...command.split(' '), run.trace, ...flags];
    expect(await say(...args)).toContain(sentence);
    expect(await readJson(...args)).toMatchObject({ changedRules });
  });

  it('is named by run, which also says which check does not apply', async () => {
    expect(run.result).toMatchObject({ changedRules });
    const text = await say('run', run.scenario, '--engine', 'simulation', '--seed', '1');
    expect(text).toContain(sentence);
    expect(text).toContain('The check “Leader completeness” does not apply');
  });

  it.each(['html', 'md'])('is named in a redacted %s report', async (extension) => {
    const out = createPath(extension);
    await callCli('report', run.trace, '--redact', '--out', out);
    expect(readFileSync(out, 'utf8')).toContain('This run uses a changed rule: vote = term == 1');
  });

  it.each(['ndjson', 'perfetto', 'shiviz'])('is stored in a %s export', async (format) => {
    const out = createPath('txt');
    await callCli('trace', 'export', run.trace, '--format', format, '--redact', '--out', out);
    expect(readFileSync(out, 'utf8')).toContain(expression);
  });

  it('is named on the terminal for a format without a place for it', async () => {
    const text = await say('trace', 'export', run.trace, '--format', 'jepsen', '--out', createPath('edn'));
    expect(text).toContain(`${sentence} The format jepsen has no place for a changed rule.`);
  });

  it('keeps the rule as a scenario', async () => {
    const out = createPath('yaml');
    await callCli('trace', 'scenario', run.trace, '--out', out);
    expect(readFileSync(out, 'utf8')).toContain(expression);
  });

  it('blames the rule for a refused vote, and not the timeouts', async () => {
    const text = await say('diagnose', run.trace);
    expect(text).toContain('the changed rule made voters refuse');
    expect(text).toContain('What to check: Whether it also happens with the standard rule vote.');
  });

  it('does not change that rule in a fork, or drop it in what-if', async () => {
    for (const engine of ['simulation', 'process'])
      expect(
        await callCli('fork', run.trace, '--at', '1s', '--engine', engine, '--rule', 'vote=true'),
      ).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(/rules\.vote cannot be changed|can change only the rule timeout/),
      });
    expect(await say('what-if', run.trace, '--protocol', 'paxos')).toContain(
      'a changed rule that Paxos does not have',
    );
  });
});

it('does not blame a log that is behind if a changed rule refused it', async () => {
  const steps = [
    { after: '300ms', kill: 'n1' },
    { after: '500ms', kill: 'leader' },
    { restart: 'n1' },
    { campaign: 'n1' },
    { after: '1s', end: 'run' },
  ];
  const standard = await record('raft', {}, steps);
  const changed = await record('raft', { vote: 'candidate.lastIndex >= voter.lastIndex' }, steps);
  expect(JSON.stringify(standard.result.elections)).toContain('log-behind');
  expect(JSON.stringify(changed.result.elections)).toContain('changed-rule');
  expect(JSON.stringify(changed.result.elections)).not.toContain('log-behind');
});

it('names a timeout rule from the time of its step, and expects the wait that it gives', async () => {
  const expression = '2000 + 300 * node';
  const { trace, result } = await record('raft', {}, [
    { after: '500ms', options: { rules: { timeout: expression } } },
    { after: '500ms', kill: 'leader' },
    { after: '4s', end: 'run' },
  ]);
  expect(result.changedRules).toEqual([{ name: 'timeout', expression, fromNs: expect.any(Number) }]);
  const text = await say('diagnose', trace);
  expect(text).toMatch(/a changed rule: from 0\.\d+ s, timeout = 2000 \+ 300 \* node\./);
  expect(text).not.toMatch(/unknown/i);
});

it.each(['simulation', 'process'])('continues after a node stops on an assertion (%s)', async (engine) => {
  // Each side commits alone, so one of them must later overwrite a committed entry.
  const steps = [
    { after: '300ms', isolate: 'leader' },
    { put: { key: 'a', value: '1' }, refused: 'allowed' },
    { after: '1500ms', heal: 'all' },
    { after: '1s', end: 'run' },
  ];
  const { result } = await record('raft', { copiesNeeded: '1' }, steps, engine);
  expect(result).toMatchObject({ failure: null, interrupted: false });
  expect(result.downUnasked).toHaveLength(1);
  expect(result.findings.map(({ rule }) => rule)).toContain('state-machine-safety');
});

it('refuses a changed rule for given logs', async () => {
  const scenario = writeScenario({ logs: { n1: [1], n2: [1], n3: [] } }, [{ end: 'run' }], {
    workload: undefined,
  });
  expect(await say('run', scenario, '--rule', 'vote=true')).toContain(
    'the given logs need the standard rules',
  );
});
