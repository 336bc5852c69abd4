/** Tests `quorum-lab what-if` on the command line. */
import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { runCli } from '../harness/run-cli.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it('recommends PreVote for a disruptive member, and saves the answer for the report', async () => {
  const [logs, out] = [folder.file('logs'), folder.file('out')];
  writeLogs(logs, readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-disruptive-member'))[0]!.logs);
  const imported = (await folder.imported(logs)).out;
  const opened = openTrace(imported);
  const trace = path.join(folder.path, opened.query('info', {}).runId, 'run.qlab');
  opened.close();
  mkdirSync(path.dirname(trace));
  renameSync(imported, trace);

  const { code, stdout, stderr } = await runCli('what-if', trace, '--trials', '5', '--out', out, '--json');
  expect([code, stderr]).toEqual([0, expect.stringContaining('25 of 25 trials')]);
  const { baseline, changes } = JSON.parse(stdout);
  expect(baseline.unavailableMs.p50).toBeGreaterThan(900);
  expect(changes[0]).toMatchObject({ name: 'pre-vote', verdict: 'helps', unavailableMs: { p50: 0, p90: 0 } });
  expect(readdirSync(out)).toEqual(expect.arrayContaining(['answer.json', 'results.db']));
  expect(readExperiment(path.join(out, 'what-if.yaml')).experiment.points).toHaveLength(5);

  const report = ['report', trace, '--format', 'markdown', '--out', '-'];
  const [plain, redacted] = await Promise.all([runCli(...report), runCli(...report, '--redact')]);
  expect(plain.stdout).toMatch(/PreVote would have prevented this outage[^]*--pre-vote=true/);
  expect([redacted.code, /alpha|would have helped/.test(redacted.stdout)]).toEqual([0, false]);
});

it('exits with 1 if there is no model, and with 2 for an unknown incident', async () => {
  const quota = path.join(KEPT_RUNS, 'etcd-3.4-json-quota', 'alpha.log.gz');
  const [none, unknown] = await Promise.all([
    runCli('what-if', quota, '--json'),
    runCli('what-if', quota, '--incident', '9'),
  ]);
  expect([none.code, JSON.parse(none.stdout).reason]).toEqual([1, expect.stringContaining('quota')]);
  expect(unknown).toMatchObject({ code: 2, stderr: expect.stringContaining('does not list incident 9') });
});
