/** Tests claim files, and how their metrics are evaluated. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  readBuiltInClaims,
  requiresRealProcesses,
  readClaimFile,
} from '../../../src-main/experiments/claims/claim-file.ts';
import { evaluateClaim } from '../../../src-main/experiments/claims/evaluate-claim.ts';
import {
  listClaimReports,
  getClaimResultsFolder,
  writeClaimReport,
} from '../../../src-main/experiments/claims/reports.ts';
import {
  findOrCreateOutputFolder,
  runClaimExperiments,
} from '../../../src-main/experiments/claims/run-claims.ts';
import type { MeasuredValue } from '../../../src-main/experiments/measures/measured-value.ts';
import { runExperimentRequest } from '../../../src-main/experiments/results/run.ts';
import type { ExperimentTrialResults } from '../../../src-main/experiments/claims/claim-metrics.ts';
import type { TrialResult } from '../../../src-main/experiments/trials/trial.ts';
import { schemaInFile, schemaText } from '../../golden/schemas.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-claims-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const text = `format: quorum-lab/claim
version: 1
title: Crashes
says: A new leader is elected soon.
where: here
how: The leader is killed.
experiments:
  crash:
    scenario:
      cluster: { nodes: <servers.nodes>, profile: raft-paper }
      steps: [{ after: 100ms, kill: leader }, { wait: leader elected }, { after: 100ms, end: run }]
    grid: { servers: { few: { nodes: 3, soon: 300 }, many: { nodes: 5, soon: 200 } } }
    trials: 4
    measures: [election, messagesPerElection]
figures:
  - { text: Without a leader, measure: election, is: { atMost: <servers.soon> } }
  - { text: In each of them, measure: election, shareWithin: { atMost: 250 }, is: 100, elseOnlyWhen: no vote is split }
  - { text: Against few, measure: election, timesThat: { servers: few } }
`;

function claim(said = text) {
  const file = path.join(folder, 'crashes.yaml');
  writeFileSync(file, said);
  return readClaimFile(file);
}

/** Returns trials with the given election times, one array per configuration. */
function trialsOf(
  ...points: readonly (readonly MeasuredValue[])[]
): ReadonlyMap<string, ExperimentTrialResults> {
  const trials = points.map((values, point) =>
    values.map((election, at): TrialResult => {
      const nothing = { failure: null, unmet: [], noise: null, trace: null };
      return { point, number: at + 1, seed: at, readings: { election }, ...nothing };
    }),
  );
  return new Map([['crash', { engine: 'simulation', trials }]]);
}

describe('the shipped claims', () => {
  it('are all listed, and each has a metric with a required value', () => {
    const claims = readBuiltInClaims();
    expect(claims.map(({ claim }) => claim.id).join(' ')).toBe(
      'cockroachdb cockroachdb-ranges consul etcd gaps implicit-leader influxdb livelock message-complexity minority quorum raft-recovery slow-follower tikv tikv-ranges two-round-trips',
    );
    for (const { figures, claim } of claims)
      expect(
        figures.some(({ is }) => is !== undefined),
        claim.id,
      ).toBe(true);
  });

  it('say whether they need real processes', () => {
    const ids = readBuiltInClaims().flatMap((one) => (requiresRealProcesses(one) ? [one.claim.id] : []));
    expect(ids).toEqual(['consul', 'slow-follower']);
  });

  it('have a JSON Schema that matches the parser (regenerate it with "npm run rewrite -- schemas")', async () => {
    expect(schemaInFile('claim')).toBe(await schemaText('claim'));
  });
});

describe('a claim', () => {
  it('holds if every metric meets its requirement, using the parameters of each configuration', () => {
    const { verdict, measured } = evaluateClaim(claim(), trialsOf([220, 240, 230], [180, 190, 170]));
    expect(verdict).toBe('holds');
    expect(measured.map(({ text: what, at, value, wanted, met }) => [what, at, value, wanted, met])).toEqual([
      ['Without a leader', 'servers few', 230, 'at most 300 ms', true],
      ['Without a leader', 'servers many', 180, 'at most 200 ms', true],
      ['In each of them', 'servers few', 100, '100%', true],
      ['In each of them', 'servers many', 100, '100%', true],
      ['Against few', 'servers many', 180 / 230, null, null],
    ]);
  });

  it('holds conditionally if a metric with elseOnlyWhen misses its requirement', () => {
    expect(evaluateClaim(claim(), trialsOf([220, 240, 400], [180, 190, 170]))).toMatchObject({
      verdict: 'holds only when',
      when: 'no vote is split',
    });
  });

  it('holds conditionally if it has a condition that cannot be measured', () => {
    const part = claim(text.replace('experiments:', 'onlyWhen: ten do as five\nexperiments:'));
    expect(evaluateClaim(part, trialsOf([220], [190]))).toMatchObject({
      verdict: 'holds only when',
      when: 'ten do as five',
    });
    expect(evaluateClaim(part, trialsOf([400], [190])).verdict).toBe('does not hold');
  });

  it('does not hold if a metric misses its requirement or a trial misses an expectation', () => {
    expect(evaluateClaim(claim(), trialsOf([220], [210])).verdict).toBe('does not hold');
    const trials = trialsOf([220], [190]);
    const [first] = trials.get('crash')?.trials[0] ?? [];
    Object.assign(first ?? {}, { unmet: [{ text: 'writes stop', measured: '3 acknowledged' }] });
    expect(evaluateClaim(claim(), trials)).toMatchObject({
      verdict: 'does not hold',
      when: 'writes stop: 3 acknowledged',
    });
  });

  it('reports machine noise with every metric measured on real processes', () => {
    const trials = trialsOf([220], [190]);
    const noise = { timerLateMsP50: 0.2, timerLateMsP99: 1, timerLateMsMax: 2, timerLateShare: 0.001 };
    const rest = { syncMsP50: 1, syncShare: 0.01, stolen: 0.02, busy: 0.3 };
    Object.assign(trials.get('crash')?.trials[0]?.[0] ?? {}, { noise: { ...noise, ...rest } });
    const { measured } = evaluateClaim(claim(), trials);
    expect(measured[0]).toMatchObject({ noise: { ...noise, stolen: 0.02 }, warning: null });
    expect(measured[1]?.noise).toBeNull();
  });

  it('is unknown, and never holds, if nothing was measured', () => {
    expect(evaluateClaim(claim(), trialsOf([], [190])).verdict).toBe('unknown');
    expect(evaluateClaim(claim(), new Map()).verdict).toBe('unknown');
  });

  it('uses the duration of timed-out trials as a lower bound', () => {
    const given = (atLeast: number) => trialsOf([{ atLeast }, 220, { atLeast }], [190]);
    expect(evaluateClaim(claim(), given(10_000))).toMatchObject({
      verdict: 'does not hold',
      when: 'Without a leader (servers few): the trials timed out, expected at most 300 ms',
    });
    expect(evaluateClaim(claim(), given(250)).verdict).toBe('unknown');
    const lasting = claim(text.replace('atMost: <servers.soon>', 'atLeast: 100'));
    expect(evaluateClaim(lasting, given(250)).measured[0]).toMatchObject({ value: null, met: true });
  });

  it('computes the fraction of trials within bounds that come from a parameter', () => {
    const byParameter = claim(text.replace('atMost: 250', 'atMost: <servers.soon>'));
    const { measured } = evaluateClaim(byParameter, trialsOf([290, 310], [190, 210, 220, 230]));
    expect(measured.filter(({ unit }) => unit === '%').map(({ value }) => value)).toEqual([50, 25]);
  });

  it('waits for a feature that the lab lacks, and shows the other metrics', () => {
    const waiting = claim(text.replace('experiments:', 'waitsFor: Paxos\nexperiments:'));
    const judged = evaluateClaim(waiting, trialsOf([220], [190]));
    expect(judged.verdict).toBe('waits');
    expect(judged.measured).toHaveLength(5);
  });

  it.each([
    [
      'measure: election, is',
      'measure: downtime, is',
      /crashes.yaml:\d+:\d+: the experiment crash does not measure downtime/,
    ],
    ['<servers.soon>', '<servers.late>', /the grid does not define <servers.late>/],
    ['atMost: 250', 'atMost: <servers.late>', /the grid does not define <servers.late>/],
    ['servers: few }', 'servers: none }', /the experiment crash has no configuration with these values/],
    [
      'measures: [election, mess',
      'measures: [staleness, mess',
      /cannot produce the measure staleness: there are no client operations/,
    ],
    ['trials: 4', 'trials: 0', /at least 1/],
  ])('is rejected if "%s" is replaced with "%s"', (right, wrong, message) => {
    expect(() => claim(text.replace(right, wrong))).toThrow(message);
  });

  it('resumes an interrupted measurement, and reuses a finished report', async () => {
    const root = getClaimResultsFolder(folder);
    const claims = [claim()];
    const out = findOrCreateOutputFolder(root, claims);
    const ended = new AbortController();
    const interrupted = await runClaimExperiments({
      claims,
      folder: out,
      threads: 1,
      signal: ended.signal,
      progress: () => ended.abort(),
    });
    expect(interrupted).toEqual([]);
    expect(findOrCreateOutputFolder(root, claims)).toBe(out);
    const [report] = await runClaimExperiments({ claims, folder: out, threads: 1 });
    expect(report).toMatchObject({ id: 'crashes', measuredAt: expect.any(String) as string });
    expect(report?.measured[0]).toMatchObject({ trials: 4, engine: 'simulation' });
    expect(report?.command).toBe('npm run -s lab -- experiment claims --only claim=crashes');
    expect(report?.traces.length).toBeGreaterThan(0);
    expect(await runClaimExperiments({ claims, folder: out, threads: 1 })).toEqual([report]);
    expect(findOrCreateOutputFolder(root, claims)).not.toBe(out);
    expect(listClaimReports(folder)[0]).toMatchObject({
      verdict: 'unknown',
      when: 'not measured yet',
    });
  });

  it('is run for the window by its id, like an experiment', async () => {
    const ended = new AbortController();
    const begun: string[] = [];
    const run = { root: path.join(folder, 'window'), signal: ended.signal, progress: () => undefined };
    const begin = (id: string, engine: string) => {
      begun.push(`${id.replace(/\/[^/]+\//, '/<when>/')} by ${engine}`);
      ended.abort();
    };
    await runExperimentRequest({ ...run, order: { claims: ['etcd'] }, begun: begin });
    expect(begun).toEqual(['claims/<when>/etcd.crash by simulation']);
    await expect(runExperimentRequest({ ...run, order: { claims: ['none'] }, begun: begin })).rejects.toThrow(
      'Unknown claim "none"',
    );
  });

  it('names its traces by experiment, configuration and trial', () => {
    const experiments = path.join(folder, 'kept');
    const kept = path.join(getClaimResultsFolder(experiments), '2026-01-02T03-04-05');
    const traces = [
      path.join(kept, 'etcd.majority/traces/point-2-trial-5.qlab'),
      path.join(kept, 'quorum.failures/traces/point-1-trial-1.qlab'),
    ];
    for (const [at, id] of ['etcd', 'quorum'].entries()) {
      const found = listClaimReports(experiments).find((one) => one.id === id);
      if (found === undefined) throw new Error(`unknown claim ${id}`);
      const { traceTitles: _, ...report } = found;
      writeClaimReport(kept, { ...report, traces: traces.slice(at, at + 1) });
    }
    const titles = listClaimReports(experiments).flatMap(({ traceTitles }) => traceTitles);
    expect(titles).toEqual(['majority, follower dead, trial 5', 'protocol raft, servers 3, trial 1']);
  });
});
