/** Runs one case: breaks a cluster, diagnoses its logs, follows the printed remedy, and judges the result. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import { Cluster } from '../cluster.ts';
import { etcd } from '../etcd.ts';
import { requestJson } from '../program.ts';
import { until } from '../waiting.ts';
import type { RemedyCase } from './cases.ts';
import { EtcdFixture } from './etcd-fixture.ts';
import { fillDatabase } from './faults.ts';
import { followSteps, STILL_FULL } from './follow-steps.ts';
import { FAKE_SYSTEMCTL } from './member-settings.ts';
import { readPrintedSteps } from './printed-steps.ts';
import { Terminal } from './terminal.ts';

const LAB = path.resolve(import.meta.dirname, '../../../src-main/cli/main.ts');

/** Returns the outcome in a few words, or throws. The folder keeps the logs, the diagnosis and the terminal’s output. */
export async function runCase(remedyCase: RemedyCase, folder: string): Promise<string> {
  const { remedy, inject, omitsOwnLog, afterDiagnosis, refusal, failure } = remedyCase;
  const data = path.join(folder, 'data and backups');
  const fixture = await EtcdFixture.start(data, remedyCase);
  const terminal = new Terminal(data);
  const { members } = fixture.cluster;
  try {
    await terminal.paste(FAKE_SYSTEMCTL);
    if (remedyCase.hasTls)
      await terminal.paste('export ETCDCTL_CACERT=cert.pem ETCDCTL_CERT=cert.pem ETCDCTL_KEY=key.pem');
    await fixture.found();
    for (let count = 0; count < 20; count++) await fixture.write(fixture.second);
    const leader = await fixture.cluster.leader();
    const wanted = remedyCase.breaksLeader ? fixture.faulty : fixture.healthy;
    if (leader !== wanted) await etcd.transfer(leader, wanted);
    await inject(fixture);
    const logs = members
      .filter((member) => !omitsOwnLog || member !== fixture.faulty)
      .map((member) => Cluster.logOf(member));
    const { stdout } = await promisify(execFile)(process.execPath, [LAB, 'diagnose', '--steps', ...logs], {
      env: { ...process.env, QUORUM_LAB_HOME: path.join(folder, 'home') },
    });
    writeFileSync(path.join(folder, 'diagnosis.txt'), stdout);
    const steps = readPrintedSteps(stdout, ETCD_REMEDIES[remedy].title);
    if (remedyCase.isRepeated) await followSteps(steps, terminal, fixture, { remedy, inject });
    const before = await readState(fixture);
    await afterDiagnosis?.(fixture);
    const output = await followSteps(steps, terminal, fixture, remedyCase);
    if (remedyCase.spaceAlarm) {
      assert.match(output, STILL_FULL);
      if (remedyCase.spaceAlarm === 'cleared') await fillDatabase(fixture);
      else assert.doesNotMatch(fixture.readLog(fixture.healthy), /alarm disarmed/);
      const rest = stdout.slice(stdout.indexOf(`Remedy: ${ETCD_REMEDIES[remedy].title}`));
      const next = readPrintedSteps(rest, ETCD_REMEDIES['etcd-full-database'].title);
      await followSteps(next, terminal, fixture, { remedy: 'etcd-full-database', inject });
    }
    if (remedyCase.mistake && failure) {
      await assert.rejects(assertOneCluster(fixture), failure);
      assert.match(
        (await terminal.paste(steps.at(-1)!.command)).output,
        /of its own.\nNext: stop it at once/,
      );
      return 'a second cluster acknowledged a write, and the last step reported it';
    }
    if (remedyCase.mistake) await assertOneCluster(fixture);
    if (refusal) {
      assert.match(output, refusal);
      assert.deepEqual(await readState(fixture), before);
      if (!remedyCase.beforeRetry) return 'refused, and nothing changed';
      await remedyCase.beforeRetry(fixture);
      await followSteps(steps, terminal, fixture, { remedy, inject });
    }
    if (failure) {
      await assert.rejects(fixture.assertRepaired(), failure);
      return 'the check failed, as it must';
    }
    await fixture.assertRepaired();
    return `${refusal ? 'refused, then ' : ''}repaired, and every member has all ${fixture.acknowledged.length} writes`;
  } finally {
    terminal.close();
    await fixture.end();
    writeFileSync(path.join(folder, 'terminal.txt'), terminal.transcript);
    for (const member of members) rmSync(member.folder, { recursive: true, force: true });
    rmSync(path.join(data, 'key.pem'), { force: true });
  }
}

/** Writes to the faulty member if it runs, and throws if the others lack that write. */
async function assertOneCluster(fixture: EtcdFixture): Promise<void> {
  const { cluster, faulty, healthy } = fixture;
  const key = await until('the member exits or accepts a write', () =>
    cluster.pidOf(faulty) === undefined ? null : fixture.tryWrite(faulty),
  );
  if (key !== null && !('kvs' in (await fixture.ask(healthy, 'kv/range', { key: btoa(key) }))))
    throw new Error('A second cluster acknowledged a write');
}

/** Reads what a remedy could change, in ways that need no quorum. */
async function readState(fixture: EtcdFixture): Promise<object> {
  const { healthy, cluster } = fixture;
  const body = { key: btoa('k'), revision: 2, serializable: true };
  const { errors = [] } = await fixture.ask<{ errors: string[] }>(healthy, 'maintenance/status');
  return {
    members: await fixture.listMembers(),
    folders: cluster.members.map((member) =>
      existsSync(fixture.setup.settings?.(member)['wal-dir'] ?? path.join(member.folder, 'member/wal')),
    ),
    hasHistory: (await requestJson(healthy, '/v3/kv/range', { method: 'POST', body })) !== undefined,
    hasAlarm: errors.some((error) => error.includes('alarm')),
  };
}
