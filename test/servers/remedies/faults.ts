/** Breaks an etcd cluster in ways that last until an operator repairs it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { etcd } from '../etcd.ts';
import type { Member } from '../program.ts';
import { until } from '../waiting.ts';
import type { EtcdFixture } from './etcd-fixture.ts';

/** About ten seconds of errors. The lab does not report a shorter run of warnings as an incident. */
const MISMATCH_LINES = 400;

export async function fillDatabase(fixture: EtcdFixture): Promise<void> {
  await until('the database is full', async () => {
    await etcd.write(fixture.healthy, 'large', 'x'.repeat(100_000));
    return (await fixture.hasAlarm()) || undefined;
  });
}

export async function damageWal({ cluster, faulty }: EtcdFixture, member: Member = faulty): Promise<void> {
  await cluster.stop(member);
  const file = await open(path.join(member.folder, etcd.raftLogFile), 'r+');
  await file.write('x'.repeat(512), 64).finally(() => file.close());
  await cluster.startInVain(member);
}

/** Changes one stored value. The member still starts, and only a comparison of hashes shows the damage. */
export async function damageValue(
  fixture: EtcdFixture,
  member: Member = fixture.faulty,
  storedKey?: string,
): Promise<void> {
  const key = storedKey ?? (await fixture.write(member));
  await fixture.cluster.stop(member);
  const file = path.join(member.folder, 'member/snap/db');
  writeFileSync(file, readFileSync(file, 'latin1').replaceAll(`value-${key}`, `wrong-${key}`), 'latin1');
  await fixture.cluster.startAgain(member);
}

export async function raiseCorruptionAlarm(fixture: EtcdFixture): Promise<void> {
  await damageValue(fixture);
  await until('etcd raises its alarm', async () => (await fixture.hasAlarm()) || undefined);
}

export async function raiseBothAlarms(fixture: EtcdFixture): Promise<void> {
  await fillDatabase(fixture);
  await damageValue(fixture, fixture.faulty, fixture.acknowledged[0]);
  await until(
    'etcd raises its alarm',
    () => fixture.readLog(fixture.healthy).includes('CORRUPT') || undefined,
  );
}

export async function removeMember({ cluster, faulty, healthy }: EtcdFixture): Promise<void> {
  // etcd refuses a removal until the members have been connected for five seconds.
  await until('etcd accepts the removal', () => etcd.remove?.(faulty, healthy).catch(() => undefined));
  await cluster.exited(faulty);
}

export async function changeAddress(fixture: EtcdFixture): Promise<void> {
  await fixture.cluster.stop(fixture.faulty);
  fixture.host = '127.0.1.9';
  fixture.configure(fixture.faulty, { 'initial-advertise-peer-urls': fixture.peerUrl });
  await fixture.cluster.startAt(fixture.faulty, fixture.host);
  await fixture.listMembers(fixture.faulty);
}

async function restartAlone(fixture: EtcdFixture): Promise<void> {
  const { cluster, faulty, peerUrl } = fixture;
  await fixture.wipe();
  fixture.configure(faulty, { 'initial-cluster': `${faulty.name}=${peerUrl}` });
  await cluster.startAgain(faulty);
}

export async function startOwnCluster(fixture: EtcdFixture): Promise<void> {
  await restartAlone(fixture);
  await waitForMismatches(fixture);
}

export async function writeToOwnCluster(fixture: EtcdFixture): Promise<void> {
  await restartAlone(fixture);
  await fixture.write(fixture.faulty);
}

/** Empties the member and starts it under its old id, without `member remove` and `member add`. */
export async function restartEmpty(fixture: EtcdFixture): Promise<void> {
  await fixture.write(fixture.faulty);
  await fixture.wipe();
  // A member that returns before the leader has missed it may be refilled instead of panicking.
  const { length } = fixture.acknowledged;
  await until('the others move on', () => fixture.acknowledged.length > length + 5 || undefined);
  fixture.configure(fixture.faulty, { 'initial-cluster-state': 'existing' });
  await fixture.cluster.startInVain(fixture.faulty);
}

/** Empties the member and starts it with its first settings. etcd exits, because the others already know it. */
export async function bootstrapAgain(fixture: EtcdFixture): Promise<void> {
  await fixture.wipe();
  await fixture.cluster.startInVain(fixture.faulty);
}

/**
 * Replaces the member from which the cluster grew, but keeps its settings. It starts a cluster with the same cluster
 * ID. Without the removal, the leader's first heartbeat would make it panic.
 */
export async function refoundCluster(fixture: EtcdFixture): Promise<void> {
  await removeMember(fixture);
  // etcd 3.4 accepts messages for another member id, so it would follow the leader and never elect itself.
  const { version } = await fixture.ask<{ version: string }>(fixture.healthy, 'maintenance/status');
  if (!version?.startsWith('3.4.')) await fixture.addMember(fixture.faulty, fixture.healthy, false);
  await restartAlone(fixture);
  await fixture.listMembers(fixture.faulty);
  const { length } = fixture.acknowledged;
  await until('the split has lasted', () => fixture.acknowledged.length > length + 50 || undefined);
}

export async function waitForMismatches(fixture: EtcdFixture): Promise<void> {
  // The leader logs most of the mismatches, and either peer may be the leader.
  const hasLasted = (member: Member): boolean =>
    (fixture.readLog(member).match(/ID mismatch.*/g)?.length ?? 0) >= MISMATCH_LINES;
  await until(
    'the mismatch has lasted',
    () => [fixture.healthy, fixture.second].some(hasLasted) || undefined,
  );
}
