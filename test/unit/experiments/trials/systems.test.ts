/** Tests how experiments and claims are prepared for etcd. A script stands in for the program, and no cluster starts. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi, describe } from 'vitest';
import { getBuiltInClaimsFolder, readClaimFile } from '../../../../src-main/experiments/claims/claim-file.ts';
import { planRealSystems } from '../../../../src-main/experiments/claims/real-system.ts';
import { computeExperimentResults } from '../../../../src-main/experiments/results/outcome.ts';
import { ExperimentResultsDatabase } from '../../../../src-main/experiments/results/saved-results.ts';
import { previewSelection } from '../../../../src-main/experiments/results/selection.ts';
import { loadStoredExperiment } from '../../../../src-main/experiments/results/stored-experiment.ts';
import {
  parseExperiment,
  switchExperimentEngine,
} from '../../../../src-main/experiments/trials/experiment.ts';
import { hashExperimentInputs } from '../../../../src-main/experiments/trials/fingerprint.ts';
import { ResultsFile } from '../../../../src-main/experiments/trials/results-file.ts';
import { chooseResultsFolder } from '../../../../src-main/experiments/trials/results-location.ts';
import {
  prepareExperiment,
  switchExperimentSystem,
} from '../../../../src-main/experiments/trials/trial-systems.ts';

let folder: string;

function install(version: string | undefined): void {
  const file = path.join(folder, `etcd-${version ?? 'missing'}`);
  if (version) writeFileSync(file, `#!/bin/sh\necho "etcd Version: ${version}"\n`, { mode: 0o755 });
  vi.stubEnv('QUORUM_LAB_ETCD', file);
}

function write({
  cluster = 'nodes: <x>, profile: raft-paper',
  grid = '[3, 5]',
  measures = 'election',
  step = 'kill: leader',
} = {}) {
  return `format: quorum-lab/experiment
version: 1
title: Crashes
scenario:
  cluster: { ${cluster} }
  workload: { clients: 2, pause: 2ms to 12ms }
  steps: [{ ${step} }, { wait: leader elected }, { end: run }]
grid: { x: ${grid} }
trials: 2
quantiles: [50]
measures: [${measures}]
`;
}
const select = (text: string) => switchExperimentSystem(parseExperiment('crashes.yaml', text), 'etcd');
const prepare = async (text = write()) => (await prepareExperiment(select(text))).experiment;

describe.skipIf(process.platform === 'win32')('an experiment for etcd', () => {
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-systems-'));
    install('3.5.16');
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });

  it('runs on processes with the profile of the system, unless the grid chooses the profile', async () => {
    expect(await prepare()).toMatchObject({
      engine: 'process',
      points: [{ profile: 'etcd', system: { id: 'etcd', version: '3.5.16' } }, { profile: 'etcd' }],
    });
    const { points } = await prepare(write({ cluster: 'nodes: 3, profile: <x>', grid: '[etcd, consul]' }));
    expect(points.map(({ options }) => options.electionTimeoutMs.min)).toEqual([1000, 5000]);
    expect(() => switchExperimentEngine(select(write()), 'simulation')).toThrow('etcd cannot be simulated');
  });

  it.each([
    [{ step: 'campaign: n2' }, 'etcd does not support the step "campaign"'],
    [{ measures: 'election, syncsPerCommand' }, /syncsPerCommand \(it does not see all fsyncs\).*--without/],
    [{ measures: 'redirections' }, 'cannot measure this on etcd: redirections'],
    [{ grid: '[1, 3]', measures: 'throughput' }, /at x 1\. .* at least 2 nodes/],
    [
      { cluster: 'nodes: 3, profile: etcd, options: { maxInflightMessages: <x> }', grid: '[1, 512]' },
      'The grid varies maxInflightMessages, but etcd would run with 512 instead of 1.',
    ],
    [
      {
        cluster: 'nodes: 3, profile: etcd, options: { electionTimeoutMs: { min: 1000, max: <x> } }',
        grid: '[2000, 3000]',
      },
      'The grid varies electionTimeoutMs',
    ],
    [
      { cluster: 'nodes: 3, profile: etcd, options: <x>', grid: '{ a: {}, b: { heartbeatMs: 100 } }' },
      'etcd would run with the same options at x a and at x b',
    ],
  ])('refuses %j', async (fields, message) => {
    await expect(prepare(write(fields))).rejects.toThrow(message);
  });

  it('compares the systems that the grid names', async () => {
    const text = write({ cluster: 'nodes: 3, profile: etcd, system: <x>', grid: '[lab, etcd]' });
    expect(() => parseExperiment('crashes.yaml', text)).toThrow('set "engine: process"');
    const written = parseExperiment('crashes.yaml', `${text}engine: process\n`);
    const { points } = (await prepareExperiment(written)).experiment;
    expect(points.map(({ system }) => system?.id)).toEqual([undefined, 'etcd']);
    expect(() => switchExperimentSystem(written, 'etcd')).toThrow('chooses the systems');
  });

  it('gives the window the same refusals, with remedies that name no flag', async () => {
    const preview = (text: string, more = {}) =>
      previewSelection(parseExperiment('crashes.yaml', text), {
        name: 'crashes',
        engine: 'process',
        system: 'etcd',
        ...more,
      });
    const syncs = write({ measures: 'election, syncsPerCommand' });
    expect(await preview(syncs)).toMatchObject({
      refusal: 'The lab cannot measure this on etcd: syncsPerCommand (it does not see all fsyncs).',
      unobservable: ['syncsPerCommand'],
    });
    expect(await preview(syncs, { without: ['syncsPerCommand'] })).toMatchObject({
      refusal: null,
      notes: expect.arrayContaining(['Running etcd 3.5.16.']),
    });
    const first = await preview(write({ measures: 'redirections' }), { without: ['redirections'] });
    expect(first).toMatchObject({ refusal: expect.stringContaining('redirections'), unobservable: [] });
    const sizes = write({ grid: '[1, 3]', measures: 'throughput' });
    expect((await preview(sizes)).refusal).toMatch(/at x 1\. .* Choose other configurations\.$/);
    expect((await preview(sizes, { points: [1] })).refusal).toBeNull();
  });

  it('refuses a missing program', async () => {
    install(undefined);
    await expect(prepare()).rejects.toThrow('Cannot run etcd');
  });

  it('stores the system, and resumes only on the same version', async () => {
    const [text, experiment] = [write(), await prepare()];
    const head = { text, versions: {}, machine: {} };
    const file = path.join(folder, 'first', 'results.db');
    const results = ResultsFile.open(file, experiment, head);
    const nothing = { failure: null, unmet: [], noise: null, trace: null };
    results.add([{ point: 0, number: 1, seed: 1, readings: { election: 1200 }, ...nothing }]);
    results.close();

    const saved = new ExperimentResultsDatabase(file);
    const [outcome, stored] = [computeExperimentResults(saved, 'first'), loadStoredExperiment(saved)];
    saved.close();
    expect(outcome).toMatchObject({ systems: 'etcd 3.5.16', points: [{ system: { version: '3.5.16' } }] });
    const { experiment: resumed } = await prepareExperiment(stored);
    expect(hashExperimentInputs(resumed)).toBe(hashExperimentInputs(experiment));

    const own = switchExperimentEngine(parseExperiment('crashes.yaml', text), 'process');
    expect(() => ResultsFile.open(file, own, head)).toThrow("on etcd 3.5.16, not on the lab's nodes");
    expect(chooseResultsFolder(folder, own).leftBehind).toBeUndefined();
    install('3.4.23');
    const older = await prepare();
    expect(() => ResultsFile.open(file, older, head)).toThrow('on etcd 3.5.16, not on etcd 3.4.23');
  });

  it('plans the experiments of a claim that etcd can run, and says why it skips the others', async () => {
    const claims = [readClaimFile(path.join(getBuiltInClaimsFolder(), 'etcd.yaml'))];
    const plan = async (engine?: 'simulation') => (await planRealSystems(claims, engine))[0]?.real;
    expect(await plan()).toMatchObject({
      version: '3.5.16',
      parts: [
        { name: 'crash', experiment: { trials: 5, points: [{ scenario: { patience: 250 } }] } },
        { name: 'majority' },
      ],
      notes: [
        expect.stringContaining('Clients give up'),
        expect.stringMatching(/"documented" was not run.*a heartbeat every 225 ms/),
      ],
    });
    expect(await plan('simulation')).toMatchObject({ version: null, parts: [] });
    install(undefined);
    expect(await plan()).toMatchObject({
      version: null,
      parts: [],
      notes: [expect.stringContaining('not an executable file')],
    });
  });
});
