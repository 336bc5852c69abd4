/** `quorum-lab bench throughput` must report what a scenario with the same load gets. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import type { ThroughputResult } from '../../src-main/bench/throughput.ts';
import { interpolateMedian } from '../../src-main/runtime/quantile.ts';
import { root } from '../cluster/harness/run-cli.ts';
import { temporaryFolders } from '../unit/node/disk-folder.ts';
import { describeRatios, getBuiltCli, timeRun, writeLoadScenario } from './timed-run.ts';

const ROUNDS = 2;

const createFolder = temporaryFolders();

it('a scenario with 64 clients reaches at least 0.8 of the throughput that bench reports', async () => {
  const args = [getBuiltCli(root), 'bench', 'throughput', '--clients', '64', '--json'];
  const env = { ...process.env, QUORUM_LAB_HOME: createFolder() };
  const ratios: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const { stdout } = await promisify(execFile)(process.execPath, args, { env });
    const { seconds, traced, untraced } = JSON.parse(stdout) as ThroughputResult;
    const { writesPerSecond } = await timeRun(root, writeLoadScenario(createFolder(), seconds));
    const [recorded, unrecorded] = [traced[0]!.opsPerSecond, untraced[0]!.opsPerSecond];
    console.log(
      `Writes per second: scenario ${writesPerSecond.toFixed(0)}, bench ${recorded.toFixed(0)}, bench without recording ${unrecorded.toFixed(0)}`,
    );
    ratios.push(writesPerSecond / recorded);
  }
  console.log(`scenario / bench: ${describeRatios(ratios)}`);
  expect(interpolateMedian(ratios)).toBeGreaterThanOrEqual(0.8);
});
