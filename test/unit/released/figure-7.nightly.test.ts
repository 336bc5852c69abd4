/** Runs `figure-7` with the flags of the releases. Its steps are exact, so an option can easily disturb them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readScenarioList } from '../../released/stored-releases.ts';
import { callCli } from '../../support/call-cli.ts';

const { probes, groups } = readScenarioList();
const { refused } = groups.find(({ names }) => names.includes('figure-7'))!;
/** These change the logs or the elections, so no release met the expectations with them. */
const UNMET = [
  '--bug ack-before-durable',
  '--bug no-log-check',
  '--option advanceOnRestart=true',
  '--option checkQuorum=true',
  '--option priorities.n1=1000',
  '--option termStartNoOp=true',
];
const NEEDS_REAL_DISKS = '--bug applied-not-atomic';
const FLAGS = probes.filter(
  (probe) => /^--(?:bug|option) /.test(probe) && ![...refused, NEEDS_REAL_DISKS].includes(probe),
);

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-figure-7-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('figure-7', () => {
  it.each(FLAGS)('has the released verdict with %s', async (flag) => {
    const trace = path.join(folder, `${FLAGS.indexOf(flag)}.qlab`);
    const { code, stdout, stderr } = await callCli(
      ...`run figure-7 --engine simulation --seed 1 --json ${flag}`.split(' '),
      `--trace=${trace}`,
    );
    expect(code, stderr).toBe(UNMET.includes(flag) ? 1 : 0);
    expect(JSON.parse(stdout).ok).toBe(!UNMET.includes(flag));
  });

  it('has an answer in What if', async () => {
    const { code, stdout, stderr } = await callCli('what-if', 'figure-7', '--trials=2', '--json');
    expect(code, stderr).toBe(0);
    const { baseline, changes } = JSON.parse(stdout);
    expect(baseline.values).toHaveLength(2);
    expect(changes).toContainEqual(expect.objectContaining({ name: 'pre-vote' }));
  });
});
