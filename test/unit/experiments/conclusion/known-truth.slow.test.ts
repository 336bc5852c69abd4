/** Runs small experiments whose right answer is known. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCliWith } from '../../../cluster/harness/run-cli.ts';

async function runSweep({ measures, values, steps, trials = 6 }) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'conclusion-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(
    path.join(cwd, 'sweep.yaml'),
    `{ format: quorum-lab/experiment, version: 1, title: Sweep, trials: ${trials}, quantiles: [50], traces: none,
       measures: [${measures}], grid: { x: [${values}] }, scenario: { cluster: { nodes: 3, profile: raft-paper },
       steps: [${steps}, { after: 500ms, end: run }] } }`,
  );
  const { stdout, stderr } = await runCliWith({ cwd }, 'experiment', 'sweep.yaml', '--out', 'out');
  return (stdout + stderr).replaceAll('\n', ' ');
}

describe('an experiment', () => {
  it('measures the same window after a fault of size zero', async () => {
    const steps =
      '{ workload: { clients: 1 } }, { pause: all, for: 2s }, { after: 2500ms, delay: { on: all, by: <x> } }';
    expect(await runSweep({ measures: 'throughput', values: '0, 1ms', steps })).toMatch(
      /^In the simulation, the median write throughput was .* high(er)? with x = 0 /,
    );
  });

  it('says which trials never recovered', async () => {
    const output = await runSweep({
      measures: 'unavailable',
      values: 'leader, all',
      steps: '{ after: 100ms, kill: <x> }',
    });
    expect(output).toContain('With x = all, 6 of 6 trials ended during an outage');
  });

  it('does not favour a row whose slowest trials were dropped', async () => {
    const steps = '{ after: 4 to 5 heartbeats, kill: leader }, { wait: leader elected, within: <x> }';
    expect(await runSweep({ measures: 'unavailable', values: '180ms, 5s', steps, trials: 100 })).toMatch(
      /^No difference was found/,
    );
  });

  it('begins with lost writes, even if they are not its first measure', async () => {
    const steps =
      '{ lyingDisk: all }, { workload: { clients: <x> } }, { after: 50ms, powerLoss: { node: all, kept: 0 } }, { after: 100ms, heal: all }';
    expect(await runSweep({ measures: 'unavailable, lostWrites', values: '1', steps, trials: 2 })).toMatch(
      /^Acknowledged writes were lost in 2 of 2 trials/,
    );
  });
});
