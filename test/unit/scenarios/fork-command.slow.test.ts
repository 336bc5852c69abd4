/** Tests `quorum-lab fork` on a simulated run, through the command line. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createWorkloadOnlyScenario } from '../../../src-main/scenarios/forking/fork-steps.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { cli } from '../../cluster/harness/run-cli.ts';

let folder: string;
let first: string;
let second: string;
let env: NodeJS.ProcessEnv;
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  const home = path.join(folder, 'home');
  mkdirSync(home);
  env = { ...process.env, QUORUM_LAB_HOME: home };
  first = path.join(folder, 'first.qlab');
  second = path.join(folder, 'second.qlab');
  const text = createWorkloadOnlyScenario('Nothing happens', { clients: 1 }, 2_000);
  const scenario = parseScenario('first', text);
  const { options } = readProfile('workshop');
  const header = createRunHeader({
    title: scenario.title,
    profile: 'workshop',
    options,
    nodes: 1,
    seed: 5,
    scenario: text,
  });
  await recordSimulatedScenario({ scenario, header, options, folder, traceFile: first });
  copyFileSync(first, second);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const args = (...more: string[]) => [cli, 'fork', first, '--at', '1s', ...more];

function fork(...more: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, args(...more), { env }, (error, stdout, stderr) => {
      resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, stdout, stderr });
    });
  });
}

const traces = () => readdirSync(folder).filter((name) => name !== 'home');

describe('quorum-lab fork', () => {
  it('replaces an existing trace only when the new one is complete', async () => {
    const older = readFileSync(second);
    const refused = await fork('--trace', second, '--option', 'clientSessions=false');
    expect(refused.stderr).toContain(
      'The option clientSessions cannot be changed while the cluster is running',
    );
    expect(refused.code).toBe(2);
    expect(readFileSync(second).equals(older)).toBe(true);
    const { code, stdout, stderr } = await fork('--trace', second, '--seed', '6', '--json');
    expect(stderr).toBe('');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      engine: 'simulation',
      trace: second,
    });
    expect(readFileSync(second).equals(older)).toBe(false);
    expect(traces()).toEqual(['first.qlab', 'second.qlab']);
  });

  it.each(['simulation', 'process'])('leaves no run behind if the fork is rejected: %s', async (engine) => {
    const { code, stderr } = await fork('--engine', engine, '--option', 'electionTimeoutMs.min=9000');
    expect(stderr).toContain('electionTimeoutMs');
    expect(code).toBe(2);
    expect(readdirSync(path.join(folder, 'home', 'runs'))).toEqual([]);
  });

  it('never overwrites the run being forked', async () => {
    const before = readFileSync(first);
    const { code, stderr } = await fork('--trace', first);
    expect(stderr).toContain('first.qlab is an input, so it cannot be overwritten');
    expect(code).toBe(2);
    expect(readFileSync(first).equals(before)).toBe(true);
  });

  it('leaves no files behind when interrupted', async (context) => {
    if (process.platform === 'win32') context.skip('Windows cannot send SIGINT to a single process');
    const long = path.join(folder, 'home', 'long.json');
    writeFileSync(long, createWorkloadOnlyScenario('For an hour', { clients: 8 }, 3_600_000));
    const child = spawn(process.execPath, args('--trace', second, '--scenario', long), { env });
    let said = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said += text));
    const closed = once(child, 'close');
    try {
      // Wait for a file with this specific prefix. Before the command installs its Ctrl+C handler, it briefly
      // creates another file to probe the folder.
      const isWriting = () => traces().some((name) => name.startsWith('.quorum-lab-fork-'));
      await expect.poll(isWriting, { timeout: 30_000 }).toBe(true);
    } finally {
      child.kill('SIGINT');
    }
    expect((await closed)[0]).toBe(1);
    expect(said).toContain('The fork was interrupted. Nothing was saved.');
    expect(traces()).toEqual(['first.qlab', 'second.qlab']);
  });
});
