/** Tests `simulate --rule` as a user calls it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { callCli } from '../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'simulate-rules-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const simulate = (...args: string[]) => callCli('simulate', '--out', folder, ...args);

describe('simulate --rule', { timeout: 120_000 }, () => {
  it('tells the harm, marks the difference, and saves a scenario that fails only with the rule', async () => {
    const rule = ['--rule', 'votesNeeded=nodes > 3 ? 2 : floor(nodes / 2) + 1'];
    const { code, stdout } = await simulate(...rule);
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^With your rule, one term has two leaders\. It takes four nodes and four messages\./,
    );
    expect(stdout).toContain('→ That is enough for your rule, and the standard rule needs 3.');
    const { harm } = JSON.parse((await simulate(...rule, '--json')).stdout);
    expect(harm).toMatchObject({ kind: 'two-leaders', messages: 4, format: 'scenario' });
    const run = (...flags: string[]) =>
      callCli(
        'run',
        harm.scenario,
        '--engine',
        'simulation',
        '--trace',
        path.join(folder, `${flags.length}.qlab`),
        ...flags,
      );
    expect((await run()).code).toBe(1);
    expect((await run('--rule', 'votesNeeded=floor(nodes / 2) + 1')).code).toBe(0);
  });

  it('says what it tried, and never calls a rule safe', async () => {
    const rule = [
      '--option',
      'rules.timeout=attempt > 0 ? maxMs * (1 + random) : minMs * (1 + random)',
      '--schedules',
      '3',
    ];
    const { code, stdout } = await simulate(...rule);
    expect(code).toBe(0);
    expect(stdout.replaceAll('\n', ' ')).toMatch(
      /^No harm was found\. The lab tried 4 scenarios and 3 random schedules\. This is no proof/,
    );
    expect(stdout).not.toMatch(/safe/i);
    expect(JSON.parse((await simulate(...rule, '--json')).stdout).harm).toBeNull();
  });

  it.each([
    [['--rule', 'commit=copies = 2'], /character 8: write ==.*\n.*copies = 2\n {9}\^/],
    [['--rule', 'votes=2'], /unknown rule "votes"/],
    [['--rule', 'copies == 2'], /expected name=expression/],
    [['--rule', 'accept=true'], /not a rule of Raft, but of Paxos/],
    [['--rule', 'commit=true', '--bug', 'stale-read'], /cannot be combined with --bug/],
  ])('refuses %j before anything runs', async (args, message) => {
    const { code, stdout, stderr } = await simulate(...args);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(message);
  });
});
