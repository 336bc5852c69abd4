import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { listStages } from '../../../src-main/scenarios/scenario.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { callCli } from '../../support/call-cli.ts';
import { runCli } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

async function writeStarter(language, name) {
  const file = path.join(folder.path, name);
  expect(await callCli('starter', language, file)).toMatchObject({ code: 0 });
  return file;
}

it("passes Maelstrom's echo test with the Python starter", async (context) => {
  skipIfMissing(context, missingTools({ python3: 'python3' }));
  const file = await writeStarter('python', 'raft.py');
  const flags = ['-w', 'echo', '--node-count', '2', '--time-limit', '1', '--rate', '20', '--log-stderr'];
  const { code, stdout, stderr } = await runCli(
    'test',
    'test',
    ...flags,
    '--trace',
    folder.trace(),
    '--bin',
    file,
  );
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.stringContaining('echo test of raft.py: PASSED'),
  });
  expect(stderr).toContain('n0  n0 started');
});

it('passes only the first stage with the JavaScript starter', async () => {
  const file = await writeStarter('javascript', 'raft.mjs');
  const { code, stdout, stderr } = await runCli(
    'test',
    '--stages',
    '--json',
    '--trace',
    folder.trace(),
    '--bin',
    process.execPath,
    file,
  );
  const { ok, passed, stages } = JSON.parse(stdout);
  expect({ code, ok, passed }).toEqual({ code: 1, ok: false, passed: 1 });
  expect(stages.slice(0, 3).map(({ name, verdict }) => `${name} ${verdict}`)).toEqual([
    'echo passed',
    'elects failed',
    'replicates not-run',
  ]);
  expect(stages[1].failure).toContain('sent no messages to each other');
  expect(stages[1].atFailure.nodes[0]).toMatchObject({
    node: 'n0',
    status: 'running',
    role: null,
    term: null,
    lastSent: null,
    said: [{ text: 'n0 started' }],
  });
  expect(stderr).toMatch(/Stage elects \(2 of \d+\).*\n(?:.*\n)? {2}Waiting until .*leader/);
});

const MISBEHAVING = [
  '--bin',
  process.execPath,
  path.join(import.meta.dirname, '../programs/misbehaving.mjs'),
];

async function runStage(name, mistake) {
  const flags = ['--stage', name, '--json', '--trace', folder.trace()];
  return JSON.parse((await runCli('test', ...flags, ...MISBEHAVING, mistake)).stdout).stages[0];
}

it('passes the first stage with a program that exits on echo, but answers a read', async () => {
  expect(await runStage('echo', 'exit-on-echo')).toMatchObject({
    verdict: 'passed',
    unansweredEcho: { firstFinding: { text: expect.stringContaining('code 4') } },
  });
});

it('ends a stage at its first finding', async () => {
  expect(await runStage('elects', 'garbage')).toMatchObject({
    verdict: 'failed',
    endedAtFinding: true,
    interrupted: false,
    firstFinding: { rule: 'well-behaved' },
  });
});

it('fails the first stage at a wrong echo', async () => {
  const stage = await runStage('echo', 'none');
  expect(stage).toMatchObject({ verdict: 'failed', reason: expect.stringContaining('the same "echo"') });
  expect(stage).not.toHaveProperty('unansweredEcho');
});

it.each([
  [['--keep-going'], 'use it with --stages or --from-stage'],
  [['--stage', 'echo', '--keep-going'], 'without --stage'],
  [['--stage', 'echo', '--from-stage', 'elects'], 'either --stage'],
  [['--from-stage', 'nothing'], '--from-stage must be one of echo, elects'],
  [['--stages', '--keep-going', '--trace', 'run.qlab'], 'cannot be used with --trace'],
])('rejects %j', async (flags, reason) => {
  const { code, stderr } = await callCli('test', ...flags, ...MISBEHAVING);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(reason) });
});

it('starts at the stage of --from-stage, and reports only once that the program cannot start', async () => {
  const { code, stdout } = await runCli(
    'test',
    '--from-stage',
    'elects',
    '--keep-going',
    ...MISBEHAVING,
    'crash',
  );
  expect(code).toBe(1);
  expect(stdout.match(/^Stage \S+: .*?(?= \()/gm)).toEqual(['Stage elects: FAILED']);
  expect(stdout).toMatch(/Reason\nelects +FAILED .*code 7.*\n\S+ +not run\n/);
});

it('lists every stage in its JSON, also if the first one fails', async () => {
  const file = folder.write('exits.mjs', 'process.exit(3);');
  const program = ['--bin', process.execPath, file];
  const { code, stdout } = await runCli('test', '--stages', '--json', '--trace', folder.trace(), ...program);
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    ok: false,
    passed: 0,
    stages: { 0: { name: 'echo' }, length: listStages().length },
  });
});

it('prints one JSON object if the program crashes at its start', async () => {
  const file = folder.write('crash.mjs', 'console.error("no luck"); process.exit(3);');
  const { code, stdout } = await runCli(
    'test',
    '--json',
    '--trace',
    folder.trace(),
    '--bin',
    process.execPath,
    file,
  );
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    ok: false,
    failure: expect.stringMatching(/code 3[^]*no luck/),
    findings: [],
    rules: [],
  });
});
