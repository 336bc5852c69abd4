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
const [FAILOVER, THROUGHPUT] = [path.join(SAMPLES, 'failover.yaml'), path.join(SAMPLES, 'throughput.yaml')];
const LATENCY = ['election-latency', '--only=range=150-300', '--trials=4', '--quantiles=50'];
/** The medians are those that the releases printed. */
const ELECTIONS = [{ p50: 1670.101221 }, { p50: 1778.609988 }];
const RELEASES = [
  { release: '00fe8b83', throughput: 20.492564002137666, omitsOutages: true },
  { release: 'aa1083f2', throughput: 20.191600734372354, omitsOutages: false },
];
const CHANGED = [
  { kind: 'profile', name: 'nomad' },
  { kind: 'scenario', name: 'leader-crash' },
];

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

describe.each(RELEASES.flatMap((one) => [false, true].map((isChanged) => ({ ...one, isChanged }))))(
  'the data of $release (built-in files changed: $isChanged)',
  ({ release, throughput, omitsOutages, isChanged }) => {
    const changes = isChanged ? { changed: CHANGED } : {};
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
      const merge = (name: string) =>
        print(`${name}/merged`, 'merge', ...[1, 2].map((index) => at(`experiments/${name}/shard-${index}`)));

      const failover = { points: ELECTIONS, system: { version: '0.1.0' }, ...changes };
      const whole = await print('failover/whole', FAILOVER, '--figure', at('figure.svg'));
      expect(whole).toMatchObject(failover);
      expect(readFileSync(at('figure.csv'), 'utf8')).toContain('1670.1');
      expect(await print('failover/shard-1', FAILOVER, '--shard=1/2')).toMatchObject({
        trials: 4,
        ...changes,
      });
      expect(await merge('failover')).toMatchObject(failover);
      expect(await print('failover/merged', FAILOVER)).toMatchObject(failover);

      for (const printed of [await merge('throughput'), await print('throughput/merged', THROUGHPUT)]) {
        expect(printed).toMatchObject({ points: [{ p50: throughput }], ...corrections });
        expect(printed.stderr.includes('for throughput, the stored values can leave out an outage')).toBe(
          omitsOutages,
        );
      }
      const latency = await print('election-latency/whole', ...LATENCY);
      expect(latency).toMatchObject({ ranges: [{ p50: 172.61936400000002 }] });
      if (isChanged) {
        expect(
          whole.stderr.match(/the profile nomad and the scenario leader-crash have changed/g),
        ).toHaveLength(1);
        expect(readFileSync(at('figure.svg'), 'utf8')).toContain('nomad');
        expect(latency.stderr).toContain('the profile raft-paper and the experiment election-latency have');
      }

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
      ).rejects.toThrow('cannot be replayed, because another version of the simulation ran it');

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

it('never mixes trials from before and after a change or a correction', async () => {
  const [older, newer] = [useDataFolder('00fe8b83'), useDataFolder('aa1083f2')];
  for (const [name, file] of Object.entries({ failover: FAILOVER, throughput: THROUGHPUT })) {
    const [first, second] = [`experiments/${name}/shard-1`, `experiments/${name}/shard-2`];
    const out = `--out=${older(name)}`;
    const refusal = (text: string): object => ({ code: 2, stderr: expect.stringContaining(text) });
    expect(await callCli('experiment', 'merge', older(first), newer(second), out)).toMatchObject(
      refusal('cannot be merged'),
    );
    // The later release records no traces, which saves time.
    await captureCli(() => later.main(['experiment', 'merge', older(first), older(second), out]));
    for (const flags of [[out], ['--shard=1/2', `--out=${older(first)}`]])
      expect(await callCli('experiment', file, '--trials=6', ...flags)).toMatchObject(
        refusal('an earlier version'),
      );
  }
});
