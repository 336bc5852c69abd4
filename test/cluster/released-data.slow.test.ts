/** Opens the data folders that releases wrote, with this installation and with one whose built-in files differ. */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { StageOverview } from '../../src-main/api/stage-types.ts';
import { main } from '../../src-main/cli/program.ts';
import { createAppBackend } from '../../src-main/lab/lab.ts';
import { callCli, captureCli } from '../support/call-cli.ts';
import { root } from './harness/run-cli.ts';

const SAMPLES = path.join(root, 'test/golden/releases');
const FAILOVER = path.join(SAMPLES, 'failover.yaml');
/** The medians are those that the releases printed. */
const ELECTIONS = [{ p50: 1670.101221 }, { p50: 1778.609988 }];
const RELEASES = ['00fe8b83', 'aa1083f2'];

const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-releases-'));
const current = { main, createAppBackend };
let later: typeof current;

/** The lab finds its resources beside its code, so a later release needs a copy of both. */
beforeAll(async () => {
  const at = (file: string): string => path.join(folder, 'later', file);
  const edit = (file: string, from: RegExp, to: string): void =>
    writeFileSync(at(file), readFileSync(at(file), 'utf8').replace(from, to));
  for (const name of ['src-main', 'resources', 'package.json'])
    cpSync(path.join(root, name), at(name), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), at('node_modules'), 'junction');
  rmSync(at('resources/profiles/nomad.yaml'));
  rmSync(at('resources/scenarios/leader-crash.yaml'));
  for (const name of ['raft-paper', 'workshop'])
    edit(`resources/profiles/${name}.yaml`, /heartbeatMs: \d+/, 'heartbeatMs: 61');
  edit('resources/experiments/election-latency.yaml', /max: 4ms/, 'max: 5ms');
  edit('package.json', /"version": ".*"/, '"version": "99.0.0"');
  const load = (file: string): Promise<typeof current> => import(pathToFileURL(at(file)).href);
  later = { ...(await load('src-main/cli/program.ts')), ...(await load('src-main/lab/lab.ts')) };
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Makes a copy of a release's files the data folder, and returns a function that resolves paths in it. */
function useDataFolder(release: string): (file: string) => string {
  const home = mkdtempSync(path.join(folder, 'home-'));
  cpSync(path.join(SAMPLES, release), home, { recursive: true });
  vi.stubEnv('QUORUM_LAB_HOME', home);
  return (file) => path.join(home, file);
}

describe.each(RELEASES.flatMap((release) => [false, true].map((isChanged) => ({ release, isChanged }))))(
  'the data of $release (built-in files changed: $isChanged)',
  ({ release, isChanged }) => {
    const changes = { corrections: { ranWithoutBug: false } };
    const corrections = { corrections: { measures: ['throughput'] } };
    const getInstallation = (): typeof current => {
      // The built child processes would read the resources of the checkout.
      if (isChanged) vi.stubEnv('QUORUM_LAB_CHILDREN', '');
      return isChanged ? later : current;
    };

    it('opens on the command line', async () => {
      const at = useDataFolder(release);
      const run = async (...args: string[]): Promise<{ stderr: string }> => {
        const { code, stdout, stderr } = await captureCli(() => getInstallation().main([...args, '--json']));
        expect(code, stderr).toBe(0);
        return { ...JSON.parse(stdout), stderr };
      };
      const print = (out: string, ...args: string[]) =>
        run('experiment', ...args, '--workers=1', '--out', at(`experiments/${out}`));

      const failover = { points: ELECTIONS, system: { version: '0.1.0' }, ...changes };
      const whole = await print('failover/whole', '--figure', at('figure.svg'));
      expect(whole).toMatchObject(failover);
      expect(readFileSync(at('figure.csv'), 'utf8')).toContain('1670.1');
      expect(await print('failover/shard-1')).toMatchObject({
        trials: 4,
        ...changes,
      });
      expect(whole.stderr.match(/^warning: /gm)).toHaveLength(1);
      expect(await print('throughput/shard-1')).toMatchObject(corrections);
      const latency = await print('election-latency/whole');
      expect(latency).toMatchObject({ points: [{ p50: 172.61936400000002 }] });

      expect(
        await run('exercise', 'grade', at('exercise-results.json'), '--exercise', at('course.yaml')),
      ).toMatchObject({
        results: [{ name: 'Student A', solved: true, wording: { title: 'Small cluster' } }],
      });
    });

    it('opens through the API', async () => {
      useDataFolder(release);
      const lab = getInstallation().createAppBackend({ kind: 'browser', log: () => undefined });
      onTestFinished(() => lab.close());
      const read = (resultsId: string): Promise<unknown> => lab.call('experimentOutcome', { resultsId });
      expect(await read('failover/whole')).toMatchObject({
        state: 'complete',
        points: ELECTIONS.map((quantiles) => ({ figures: { election: { quantiles } } })),
        ...changes,
      });
      expect(await read('throughput/shard-1')).toMatchObject({ done: 2, ...corrections });
      await expect(
        lab.call('openTrial', { resultsId: 'failover/whole', point: 0, trial: 1 }),
      ).rejects.toThrow('cannot be replayed, because another version of Quorum Lab');

      expect(await lab.call('listExercises', {})).toMatchObject({
        title: 'Week 1',
        exercises: [{ solved: false }, { title: 'Small cluster', solved: true }],
      });
      const { stages, problems } = await new Promise<StageOverview>((resolve, reject) => {
        onTestFinished(
          lab.subscribe('stages', {}, async (overview) => resolve(overview as StageOverview), reject),
        );
      });
      expect([stages[0]?.result?.outcome, problems]).toEqual(['passed', []]);
    });
  },
);

it('names the built-in files that have changed since the same code ran the trials, and adds none', async () => {
  const flags = ['--workers=1', '--json', '--out', path.join(folder, 'same-code')];
  const { points } = JSON.parse((await callCli('experiment', FAILOVER, ...flags)).stdout);
  const { stdout, stderr } = await captureCli(() => later.main(['experiment', ...flags]));
  expect(JSON.parse(stdout)).toMatchObject({ points, reuse: { ran: 0 } });
  expect(stderr).toContain('the profile nomad and the scenario leader-crash have changed');
  const refused = await captureCli(() => later.main(['experiment', FAILOVER, ...flags]));
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('experiment --out ') });
  expect(refused.stdout).not.toContain('p50');
});
