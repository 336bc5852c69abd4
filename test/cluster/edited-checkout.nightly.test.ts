/** Edits a protocol in a copy of the checkout, between two commands and during one. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { hashTrialSources, listTrialSources } from '../../src-main/experiments/trials/code-identity.ts';
import { findLoaded } from './harness/loaded-files.ts';
import { root, runCli, type CliResult } from './harness/run-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-edited-'));
const at = (file: string): string => path.join(folder, file);
const TIMER = 'src-main/consensus/raft/election-timer.ts';
const CLI = at('src-main/cli/main.ts');
// The built child processes would run the code of the real checkout.
const options = {
  cwd: folder,
  env: { ...process.env, QUORUM_LAB_CHILDREN: '', QUORUM_LAB_HOME: at('home') },
};
const STUDY = ['experiment', at('study.yaml'), '--workers=1', '--json'];

beforeAll(() => {
  for (const name of ['src-main', 'resources', 'package.json'])
    cpSync(path.join(root, name), at(name), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), at('node_modules'), 'junction');
  writeFileSync(
    at('study.yaml'),
    `format: quorum-lab/experiment
version: 1
title: Crashes
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  steps: [{ after: 200ms, kill: leader }, { wait: leader elected }, { end: run }]
trials: 4
quantiles: [50]
traces: none
measures: [election]`,
  );
});
afterEach(() => cpSync(path.join(root, TIMER), at(TIMER)));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function lab(...args: string[]): Promise<CliResult> {
  return new Promise((resolve) =>
    execFile(process.execPath, [CLI, ...args], options, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
    ),
  );
}

function doubleTimeouts(): void {
  const text = readFileSync(at(TIMER), 'utf8');
  const edited = text.replace(
    'return min + (max - min) * random();',
    'return 2 * (min + (max - min) * random());',
  );
  expect(edited).not.toBe(text);
  writeFileSync(at(TIMER), edited);
}

it('covers every file that a trial can load', () => {
  const covered = listTrialSources(path.join(root, 'src-main'));
  const loaded = [...findLoaded(root, 'src-main/experiments/trials/run-experiment.ts')];
  expect(loaded).toEqual(expect.arrayContaining([TIMER, 'src-main/node/main.ts']));
  expect(loaded.filter((file) => file.endsWith('.ts') && !covered.has(path.join(root, file)))).toEqual([]);
});

it('keeps the identity in another folder, and after an edit that cannot affect a trial', () => {
  for (const file of ['cli/program.ts', 'lab/lab.ts', 'experiments/conclusion/write-conclusion.ts'])
    appendFileSync(at(`src-main/${file}`), '// A comment.\n');
  expect(hashTrialSources(at('src-main'))).toBe(hashTrialSources(path.join(root, 'src-main')));
});

it('reuses the trials of a build, and after an edit shows them only on request', async () => {
  const before = JSON.parse((await runCli(...STUDY, '--trials=3', '--out', at('study'))).stdout);
  expect(before.reuse).toBeUndefined();
  const resumed = JSON.parse((await lab(...STUDY, '--out=study')).stdout);
  expect([resumed.reuse, resumed.corrections]).toEqual([{ reused: 3, ran: 1 }, undefined]);
  await lab(...STUDY, '--shard=1/2', '--out=shard-1');

  doubleTimeouts();
  const shown = await lab('experiment', '--json', '--out=study', '--figure=figure.svg');
  expect(shown.stderr).toContain('or an edited one, ran these trials');
  expect(readFileSync(at('figure.svg'), 'utf8')).toContain('edited');
  expect(JSON.parse(shown.stdout)).toMatchObject({
    points: resumed.points,
    reuse: { reused: 4, ran: 0 },
    corrections: { measures: [] },
  });
  const refusal = { code: 2, stdout: '', stderr: expect.stringContaining('an edited one') };
  expect(await lab(...STUDY, '--out=study')).toMatchObject(refusal);
  await lab(...STUDY, '--shard=2/2', '--out=shard-2');
  expect(await lab('experiment', 'merge', 'shard-1', 'shard-2', '--out=merged')).toMatchObject(refusal);
  const edited = JSON.parse((await lab(...STUDY, '--out=other')).stdout);
  expect(edited.points[0].p50).toBeGreaterThan(1.5 * resumed.points[0].p50);
});

it('stops if the sources change between two trials on real processes', async () => {
  const child = spawn(
    process.execPath,
    [CLI, ...STUDY, '--engine=process', '--trials=50', '--out=live'],
    options,
  );
  let stderr = '';
  child.stderr.on('data', (text) => (stderr += text));
  const closed = once(child, 'close');
  await expect.poll(() => stderr, { timeout: 100_000 }).toMatch(/\d of 50 trials/);
  doubleTimeouts();
  expect([(await closed)[0], stderr]).toEqual([
    2,
    expect.stringContaining('were edited while the experiment ran'),
  ]);
});
