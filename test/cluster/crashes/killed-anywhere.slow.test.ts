/**
 * Kills commands at various stages, and checks that the next command removes all temporary files and loses no
 * user data.
 */
import { spawn } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { cli, runCli, root } from '../harness/run-cli.ts';

const older = path.join(root, 'test/golden/traces/v4.qlab');

let folder: string;
let text: string;
const at = (name: string): string => path.join(folder, name);
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'killed-anywhere-'));
  text = at('text.ndjson');
  vi.stubEnv('QUORUM_LAB_HOME', at('home'));
  await runCli('trace', 'export', older, '--format', 'ndjson', '--out', text);
  mkdirSync(at('temporary'));
  vi.stubEnv('TMPDIR', at('temporary'));
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

function names(...parts: string[]): string[] {
  const there = path.join(folder, ...parts);
  return existsSync(there) ? readdirSync(there) : [];
}

it.each([
  [
    'run, before its nodes are up',
    ['run', 'leader-crash', '--force', '--trace'],
    () => names('mine').includes('run.qlab.older'),
    'older',
  ],
  [
    'run, with its nodes up',
    ['run', 'leader-crash', '--force', '--trace'],
    (said: string) => said.includes('nodes up'),
    'truncated',
  ],
  [
    'run in the simulation',
    ['run', 'random', '--engine', 'simulation', '--for', '10h', '--force', '--trace'],
    () => names('mine').includes('run.qlab.making'),
    'older',
  ],
  [
    'trace import',
    ['trace', 'import', '', '--force', '--out'],
    () => names('mine').some((name) => name.includes('.part')),
    'older',
  ],
] as const)('%s', async (_, args, isThere, holds) => {
  mkdirSync(at('mine'));
  const out = path.join(at('mine'), 'run.qlab');
  copyFileSync(older, out);
  const command = [...args.map((one) => (one === '' ? text : one)), out];
  const killed = spawn(process.execPath, [cli, ...command], { stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = new Promise((resolve) => killed.once('exit', resolve));
  let said = '';
  killed.stderr.on('data', (more: Buffer) => (said += more.toString()));
  await vi.waitFor(() => expect(isThere(said)).toBe(true), { timeout: 60_000, interval: 1 });
  killed.kill('SIGKILL');
  await ended;

  // Retry, because the children of the killed process may still be exiting.
  await vi.waitFor(
    async () => {
      await runCli('trace', 'events', text);
      expect([names('temporary'), names('home', 'recordings'), names('mine')]).toEqual([
        [],
        [],
        ['run.qlab'],
      ]);
    },
    { timeout: 60_000 },
  );
  if (holds === 'older') expect(readFileSync(out).equals(readFileSync(older))).toBe(true);
  else {
    const { stdout } = await runCli('trace', 'info', out, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ status: holds });
  }
  rmSync(at('mine'), { recursive: true });
});
