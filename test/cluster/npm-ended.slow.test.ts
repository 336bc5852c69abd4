/** A lab that was started by npm, which somebody ends from outside. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, it } from 'vitest';
import { root } from './the-lab.ts';

/** Longer than any test may take. */
const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Long
cluster: { nodes: 3, profile: raft-paper }
steps:
  - { after: 10m, end: run }
`;

let home: string;
let scenario: string;
beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), 'npm-ended-'));
  scenario = path.join(home, 'long.yaml');
  writeFileSync(scenario, SCENARIO);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

it.each(['SIGTERM', 'SIGKILL'] as const)('the lab ends with its npm: %s', async (signal) => {
  const npm = spawn('npm', ['run', '-s', 'lab', '--', 'run', scenario], {
    cwd: root,
    env: { ...process.env, QUORUM_LAB_HOME: home },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  // Everybody who may write there has ended.
  const ended = new Promise((resolve) => npm.stderr.on('close', resolve));
  await new Promise<void>((resolve) => {
    npm.stderr.on('data', (text: Buffer) => {
      if (text.toString().includes('nodes up')) resolve();
    });
  });
  npm.kill(signal);
  await ended;
});
