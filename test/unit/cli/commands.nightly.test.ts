import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { callCli } from '../../support/call-cli.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'commands-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.restoreAllMocks());

function pipe(input: string | Buffer, line: string, ...more: string[]): ReturnType<typeof callCli> {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as typeof process.stdin);
  return callCli(...line.split(' '), ...more);
}

it.each([
  ['diagnos', 'diagnose'],
  ['-q help trace exprot', 'export'],
  ['run --sede 1', '--seed'],
  ['run leader-crsh', 'leader-crash'],
  ['scenarios cloudflare-2020', 'incidents/cloudflare-2020'],
  ['run duel --engine sim', 'simulation'],
  ['run duel --system ectd', 'etcd'],
  ['run duel --option prevote=true', 'preVote'],
  ['experiment election-latnecy', 'election-latency'],
  ['exercise run split-vot', 'split-vote'],
  ['bench througput', 'throughput'],
  ['check a.qlab --model cas-regster', 'cas-register'],
  ['starter pyton', 'python'],
  ['run unrelated', undefined],
  ['starter go', undefined],
])('answers "%s" with the suggestion %s', async (line, nearest) => {
  const { code, stdout, stderr } = await callCli(...line.split(' '));
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toMatch(/^error: (?!error)/);
  expect(/Did you mean "?([^"?]+)/.exec(stderr)?.[1]).toBe(nearest);
});

it('lists the scenarios with their titles', async () => {
  const { stdout } = await callCli('scenarios');
  expect(stdout).toMatch(/^leader-crash +Leader crash$[^]+^incidents\/[^]+^bugs\//m);
});

it('prints a scenario, runs it from a pipe, and reads its trace from a pipe', async () => {
  const file = path.join(folder, 'run.qlab');
  const { stdout: text } = await callCli('scenarios', 'split-vote');
  expect(text).toMatch(/^format: /);
  const run = await pipe(text, '--quiet run - --engine simulation --seed 1 --trace', file);
  expect(run).toEqual({ code: 0, stdout: expect.stringContaining('within 15,000 ms'), stderr: '' });
  const check = await pipe(readFileSync(file), 'check - --json --verbose');
  expect(JSON.parse(check.stdout)).toMatchObject({ trace: '-', ok: true });
  expect(check.stderr).toContain('debug: exit code 0');
});

it.each(['run -', 'trace info -', 'simulate --replay -', 'plan --zones a=3 --fsync -'])(
  'names standard input in an error of %s',
  async (line) => {
    expect(await pipe('nonsense', `${line} -q`)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/^error: .*stdin/),
    });
  },
);
