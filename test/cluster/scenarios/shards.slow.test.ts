/** Runs experiments in shards from the command line, and the manual's recipes in a real shell. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { dumpResults } from '../../support/dump-results.ts';
import { isFullSize } from '../../support/full-size.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { cli, root, runCli } from '../harness/run-cli.ts';

let folder: string;
const at = (name: string): string => path.join(folder, name);
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  writeFileSync(at('quorum-lab'), `#!/bin/sh\nexec "${process.execPath}" "${cli}" "$@"\n`, { mode: 0o755 });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const RULED = `format: quorum-lab/experiment
version: 1
title: Until the median is precise
scenario:
  cluster: { nodes: 3, profile: raft-paper, options: { electionTimeoutMs: { min: 150, max: <max> } } }
  steps: [{ after: 200ms, kill: leader }, { wait: leader elected }, { end: run }]
grid: { max: [200, 900] }
trials: { atLeast: 10, atMost: 60, medianWithin: 0.15 }
quantiles: [50]
measures: [election]
`;

describe('an experiment in shards', () => {
  it('stops where a run in one piece stops, also after a shard was killed', async () => {
    writeFileSync(at('ruled.yaml'), RULED);
    const run = ['experiment', at('ruled.yaml'), '--workers', '1', '--json'];
    const shard = (index: number): string[] => [
      ...run,
      '--shard',
      `${index}/2`,
      '--out',
      at(`part-${index}`),
    ];
    const merge = ['experiment', 'merge', at('part-1'), at('part-2'), '--json', '--out', at('joined')];
    const whole = JSON.parse((await runCli(...run, '--out', at('whole'))).stdout) as {
      points: { trials: number }[];
    };
    const [narrow = 0, wide = 0] = whole.points.map(({ trials }) => trials);
    expect(narrow).toBeLessThan(wide);

    expect(await runCli(...shard(1))).toMatchObject({ code: 0 });
    const missing = await runCli(...merge);
    expect(missing).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Missing: shard 2/2') as string,
    });
    expect(existsSync(at('joined'))).toBe(false);

    const killed = spawn(process.execPath, [cli, ...shard(2)], { stdio: ['ignore', 'ignore', 'pipe'] });
    killed.stderr.on('data', (text: Buffer) => {
      if (text.includes('of 60 trials')) killed.kill('SIGKILL');
    });
    await once(killed, 'close');
    expect(killed.killed).toBe(true);
    expect(await runCli(...shard(2))).toMatchObject({ code: 0 });

    const merged = await runCli(...merge);
    expect(JSON.parse(merged.stdout)).toEqual({ ...whole, results: at('joined/results.db') });
    expect(dumpResults(at('joined'))).toEqual(dumpResults(at('whole')));
  });
});

// Runs only in the exhaustive campaign, because the test above also runs and merges shards.
if (isFullSize)
  describe('the recipe for many machines', () => {
    it('runs as written in the manual', async (context) => {
      skipIfMissing(context, missingTools({ parallel: 'parallel' }));
      const page = readFileSync(path.join(root, 'resources/docs/experiments.md'), 'utf8');
      const [, recipe] = /^```bash\n([^]*?)^```$/m.exec(page)!;
      const script = `${recipe}quorum-lab experiment election-latency --out one-piece`.replaceAll(
        'election-latency',
        'election-latency --trials 8 --quantiles 50 --only range=150-300,12-24',
      );
      const PATH = `${folder}${path.delimiter}${process.env['PATH']}`;
      await promisify(execFile)('bash', ['-ec', script], {
        cwd: folder,
        env: { ...process.env, PATH, PARALLEL_HOME: folder },
      });
      const whole = dumpResults(at('one-piece'));
      expect(whole.trial).toHaveLength(16);
      expect(dumpResults(at('study'))).toEqual(whole);
    });
  });
