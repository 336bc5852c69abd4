/** Checks that `quorum-lab run` never reports success when it is stopped before the scenario has finished. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cli, runCli } from '../harness/run-cli.ts';

const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Ended
cluster: { nodes: 3, profile: raft-paper }
steps:
  - { after: 10m, expect: [{ leader: any }] }
  - end: run
expect:
  - noFinding: true
`;

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-ended-'));
  writeFileSync(path.join(folder, 'ended.yaml'), SCENARIO);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * Runs a scenario through the CLI.
 * @param until Sends the signal once stderr matches this pattern.
 */
function lab(
  args: readonly string[],
  until?: RegExp,
  file = 'ended.yaml',
  { command = 'run', signal = 'SIGINT' }: { command?: string; signal?: NodeJS.Signals } = {},
): Promise<{ code: number | null; result: unknown; said: string }> {
  const env = { ...process.env, QUORUM_LAB_HOME: path.join(folder, 'home') };
  const child = spawn(process.execPath, [cli, command, file, '--json', ...args], { cwd: folder, env });
  let [said, answer] = ['', ''];
  let isAsked = false;
  child.stdout.on('data', (text: Buffer) => (answer += text.toString()));
  child.stderr.on('data', (text: Buffer) => {
    said += text.toString();
    if (isAsked || until?.test(said) !== true) return;
    isAsked = true;
    child.kill(signal);
  });
  return new Promise((resolve) =>
    child.on('close', (code) => resolve({ code, said, result: JSON.parse(answer || 'null') as unknown })),
  );
}

it.each([
  ['on real processes, by Ctrl-C', [], /is the leader of term/],
  ['on real processes, by --for', ['--for', '2s'], undefined],
  ['in the simulation, by --for', ['--engine', 'simulation', '--for', '2s'], undefined],
] as const)('a run that is stopped early reports failure: %s', async (_, args, until) => {
  const { code, result, said } = await lab(args, until);
  expect(code).toBe(1);
  expect(said).not.toMatch(/was (?:stopped|killed)/);
  expect(result).toMatchObject({
    ok: false,
    interrupted: true,
    failure: null,
    expectations: [
      { text: 'there is a leader', met: false, judged: false, step: 1 },
      { text: 'no rule is violated', met: false, judged: false },
    ],
  });
});

it('a fork on real processes shuts down gracefully at SIGTERM', async (context) => {
  if (process.platform === 'win32') context.skip('Windows cannot send SIGTERM');
  await lab(['--engine', 'simulation', '--for', '1s', '--trace', 'original.qlab']);
  const args = ['--at', '900ms', '--for', '10m', '--engine', 'process'];
  const { result } = await lab(args, /3 nodes, run/, 'original.qlab', { command: 'fork', signal: 'SIGTERM' });
  expect(result).toMatchObject({ interrupted: true });
  const { stdout } = await runCli('trace', 'info', (result as { trace: string }).trace, '--json');
  expect(JSON.parse(stdout)).toMatchObject({ status: 'complete', gaps: 0 });
});

it('an interrupted simulation reports its progress while it finishes', async (context) => {
  if (process.platform === 'win32') context.skip('Windows cannot send SIGINT to a single process');
  writeFileSync(path.join(folder, 'busy.yaml'), `${SCENARIO}workload: { clients: 1 }\n`);
  const { result, said } = await lab(['--engine', 'simulation'], /simulated nodes/, 'busy.yaml');
  expect(result).toMatchObject({ interrupted: true, trace: { complete: true } });
  expect(said).toMatch(/Indexing the trace…\n[^]*Checking linearizability…/);
  expect(said).not.toContain('%');
});
