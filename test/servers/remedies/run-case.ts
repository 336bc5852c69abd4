/** Runs one case: breaks a cluster, pastes the printed commands, repairs the cluster, and pastes them again. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { appendFileSync, copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { formatRemedies } from '../../../src-main/cli/traces/format-remedies.ts';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';
import { Cluster } from '../cluster.ts';
import { etcd } from '../etcd.ts';
import type { Member } from '../program.ts';
import type { RemedyCase } from './cases.ts';
import { EtcdFixture, getClientUrl } from './etcd-fixture.ts';
import { fillDatabase } from './faults.ts';
import { Terminal } from './terminal.ts';

const LAB = path.resolve(import.meta.dirname, '../../../src-main/cli/main.ts');
/** A command is indented by six spaces, as are the title and the address of a link. */
const COMMAND_LINES = /^ {6}(?!“|https:).+/gm;

/** Returns the outcome in a few words, or throws. The folder keeps the logs, the diagnoses and the shells’ output. */
export async function runCase(remedyCase: RemedyCase, folder: string): Promise<string> {
  const { remedy, inject, repair, sign = /alpha/, otherCluster, isOnWrongMachine, pastesAll } = remedyCase;
  const fixtures: EtcdFixture[] = [];
  const start = async (name: string): Promise<EtcdFixture> => {
    const started = await EtcdFixture.start(path.join(folder, name), remedyCase);
    fixtures.push(started);
    for (let count = 0; count < 20; count++) await started.write(started.faulty);
    return started;
  };
  try {
    const fixture = await start('cluster');
    const target = otherCluster ? await start('other') : fixture;
    if (otherCluster === 'full') await fillDatabase(target);
    const leader = await fixture.cluster.leader();
    const wanted = remedyCase.breaksLeader ? fixture.faulty : fixture.healthy;
    if (leader !== wanted) await etcd.transfer(leader, wanted);
    await inject(fixture);
    await fixture.readKeys(fixture.healthy);
    const printed = await diagnose(fixture, path.join(folder, 'broken'));
    const steps = printed.slice(printed.indexOf('Remedy: ')).trim();
    assert.equal(steps, formatRemedies([ETCD_REMEDIES[remedy]]));
    const all = formatRemedies(Object.values(ETCD_REMEDIES));
    const commands = [...new Set((pastesAll ? all : steps).match(COMMAND_LINES))];
    const pasteHarmlessly = async (): Promise<string[]> => {
      const before = await Promise.all(fixtures.map(readState));
      const own = isOnWrongMachine ? fixture.second : fixture.faulty;
      const outputs = await pasteTwice(commands.join('\n'), target.healthy, own);
      appendFileSync(path.join(folder, 'terminal.txt'), outputs.join('\n'));
      assert.deepEqual(await Promise.all(fixtures.map(readState)), before);
      return outputs;
    };
    for (const output of await pasteHarmlessly()) assert.match(output, sign);
    await repair(fixture);
    await fixture.assertRepaired();
    for (const output of await pasteHarmlessly()) assert.doesNotMatch(output, /Error|Failed|bash:|zsh:/);
    assert.ok(
      !(await diagnose(fixture, path.join(folder, 'repaired'))).includes('Remedy: '),
      'Steps follow the repair',
    );
    return `${commands.length} commands changed nothing, and no steps follow the repair`;
  } finally {
    for (const { cluster } of fixtures) {
      await cluster.end();
      for (const member of cluster.members) rmSync(member.folder, { recursive: true, force: true });
    }
  }
}

/** Copies the logs into the folder, and returns the output of `diagnose --steps` for them. */
async function diagnose({ cluster }: EtcdFixture, folder: string): Promise<string> {
  mkdirSync(folder);
  for (const member of cluster.members)
    copyFileSync(Cluster.logOf(member), path.join(folder, `${member.name}.log`));
  const { stdout } = await promisify(execFile)(process.execPath, [LAB, 'diagnose', '--steps', folder], {
    env: { ...process.env, QUORUM_LAB_HOME: path.join(folder, '../home') },
  });
  writeFileSync(`${folder}.txt`, stdout);
  return stdout;
}

/** Returns the output of bash and of zsh. */
function pasteTwice(commands: string, endpoint: Member, own: Member): Promise<string[]> {
  const outputs = (['bash', 'zsh'] as const).map(async (shell) => {
    const terminal = new Terminal(shell, own.folder);
    try {
      await terminal.paste(`ENDPOINT=${getClientUrl(endpoint)} OWN_URL=${getClientUrl(own)}`);
      // Many operators have exported an endpoint already.
      await terminal.paste('export ETCDCTL_ENDPOINTS=$OWN_URL ETCDCTL_COMMAND_TIMEOUT=3s');
      return await terminal.paste(`${commands}\n${commands}`);
    } finally {
      terminal.close();
    }
  });
  return Promise.all(outputs);
}

/** Reads what a command could change. */
async function readState(fixture: EtcdFixture): Promise<object> {
  const { healthy, cluster } = fixture;
  return {
    keys: await fixture.readKeys(healthy),
    // The hash covers every revision, so a compaction changes it.
    history: (await fixture.ask<{ hash: number }>(healthy, 'maintenance/hash')).hash,
    members: await fixture.listMembers(),
    hasAlarm: await fixture.hasAlarm(),
    processes: cluster.members.map((member) => cluster.pidOf(member)),
    files: cluster.members.map((member) => readdirSync(member.folder, { recursive: true }).sort()),
  };
}
