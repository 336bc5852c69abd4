/** Tests `quorum-lab diagnose` on the command line. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import type { IncidentSummary } from '../../../src-main/formats/model/incidents.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { etcdLog } from '../../unit/server-logs/written-logs.ts';
import { runCli } from '../harness/run-cli.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
afterEach(() => vi.unstubAllEnvs());

/** Every name, address, path and error in these logs contains `zq`. At the end, the leader's disk is full. */
const logs = path.join(folder.path, 'zqlogs');
mkdirSync(logs);
const fatal = JSON.stringify({
  level: 'fatal',
  ts: '2026-05-01T10:02:00.000Z',
  msg: 'failed to save Raft hard state and entries',
  error: 'write /zqdata/wal from zqhost.example: no space left on device',
});
for (const name of ['ada', 'bob', 'eve'])
  writeFileSync(
    path.join(logs, `zq${name}.log`),
    `${etcdLog({ name })}${name === 'eve' ? `${fatal}\n` : ''}`.replaceAll(/\b(?:ada|bob|eve)\b/g, 'zq$&'),
  );

function listCauses(stdout: string): string[] {
  const { incidents } = JSON.parse(stdout) as IncidentSummary;
  return incidents.flatMap(({ causes }) => causes.map(({ kind, certainty }) => `${kind} ${certainty}`));
}

describe('the diagnose command', () => {
  it('diagnoses logs, leaves no file behind, and redacts all but the causes', async () => {
    const temporary = folder.file('tmp');
    mkdirSync(temporary);
    for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
    const [plain, redacted] = await Promise.all([
      runCli('diagnose', logs, '--json'),
      runCli('diagnose', logs, '--json', '--redact'),
    ]);
    expect([plain.code, redacted.code]).toEqual([0, 0]);
    expect(listCauses(plain.stdout)).toContain('out-of-space logged');
    expect(plain.stdout).toMatch(/"node": "zqeve"[^]*zqdata/);
    expect(listCauses(redacted.stdout)).toEqual(listCauses(plain.stdout));
    expect(redacted.stdout + redacted.stderr).not.toMatch(/zq|x\.go/);
    expect(readdirSync(temporary).filter((name) => name.includes('quorum-lab'))).toEqual([]);
    expect(readdirSync(logs)).toHaveLength(3);
  });

  it('prints one screen for a compressed trace', async () => {
    const trace = await folder.copied((await folder.imported(logs)).out, { compressed: true });
    const { code, stdout } = await runCli('diagnose', trace);
    expect(code).toBe(0);
    expect(stdout).toMatch(/Full disk on zqeve \(logged\)[^]*What to check: /);
    expect(await runCli('diagnose', trace, logs)).toMatchObject({ code: 2, stdout: '' });
  });

  it('gives the same remedy in JSON, text and reports, also when it redacts', async () => {
    const input = folder.file('full');
    writeLogs(input, readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-quota'))[0]!.logs);
    const trace = (await folder.imported(input)).out;
    const reports = ['full.md', 'full.html'].map((name) => folder.file(name));
    const [json, text] = await Promise.all([
      runCli('diagnose', trace, '--json', '--redact'),
      runCli('diagnose', trace, '--steps'),
      ...reports.map((file) => runCli('report', trace, '--out', file)),
    ]);
    expect(JSON.parse(json.stdout)).toMatchObject({ remedies: [ETCD_REMEDIES['etcd-full-database']] });
    for (const output of [text.stdout, ...reports.map((file) => readFileSync(file, 'utf8'))])
      expect(output).toMatch(
        /Remedy:[^]*etcdctl alarm list[^]*only if[^]*https:\/\/etcd.io\/\S+#space-quota/,
      );
  });

  it('gives no steps for k3s, also when it redacts', async () => {
    const file = folder.file('server.log');
    writeFileSync(
      file,
      'time="2026-05-01T10:00:00Z" level=info msg="this node has been removed from the cluster"\n',
    );
    const { stdout } = await runCli('diagnose', file, '--steps', '--redact');
    expect(stdout).toMatch(/RKE2[^]*no remedy/);
  });

  it('writes a redacted scenario that runs, and overwrites it only on request', async () => {
    const file = folder.file('again.yaml');
    const args = ['diagnose', logs, '--scenario', file, '--redact'];
    const written = await runCli(...args, '--incident', '2');
    expect(written).toMatchObject({ code: 0, stderr: expect.stringContaining('what-if ') });
    expect(readFileSync(file, 'utf8')).toMatch(/n1 is server-1[^]*slowDisk/);
    expect(readFileSync(file, 'utf8') + written.stdout + written.stderr).not.toMatch(/zq[a-z]{3}\b/);
    const [again, missing, ran] = await Promise.all([
      runCli(...args),
      runCli(...args, '--force', '--incident', '9'),
      runCli('run', file, '--engine', 'simulation', '--trace', folder.file('again.qlab')),
    ]);
    expect(again).toMatchObject({ code: 2, stderr: expect.stringContaining('--force') });
    expect(missing).toMatchObject({ code: 2, stderr: expect.stringContaining('--incident 9') });
    expect(ran.code).toBe(0);
  });

  it('exits with 1 and writes no file if the incident cannot be reproduced', async () => {
    const file = folder.file('none.yaml');
    const quota = path.join(KEPT_RUNS, 'etcd-3.4-json-quota', 'alpha.log.gz');
    const { code, stdout } = await runCli('diagnose', quota, '--scenario', file, '--json');
    expect([code, existsSync(file)]).toEqual([1, false]);
    expect(JSON.parse(stdout).scenario).toEqual({
      file: null,
      incident: 1,
      reason: expect.stringContaining('quota'),
    });
  });

  it('exits with 2 if it cannot read its input', async () => {
    const { code, stderr } = await runCli('diagnose', path.join(logs, 'missing.log'));
    expect([code, stderr]).toEqual([2, expect.stringContaining('does not exist')]);
  });
});
