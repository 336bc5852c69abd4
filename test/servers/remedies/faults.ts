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

export async function damageWal({ cluster, faulty: member }: EtcdFixture): Promise<void> {
  await cluster.stop(member);
  const file = await open(path.join(member.folder, etcd.raftLogFile), 'r+');
  await file.write('x'.repeat(512), 64).finally(() => file.close());
  await cluster.startInVain(member);
}

/** Changes one stored value. The member still starts, and only a comparison of hashes shows the damage. */
export async function raiseCorruptionAlarm(fixture: EtcdFixture): Promise<void> {
  const member = fixture.faulty;
  const key = await fixture.write(member);
  await fixture.cluster.stop(member);
  const file = path.join(member.folder, 'member/snap/db');
  writeFileSync(file, readFileSync(file, 'latin1').replaceAll(`value-${key}`, `wrong-${key}`), 'latin1');
  await fixture.cluster.startAgain(member);
  await until('etcd raises its alarm', async () => (await fixture.hasAlarm()) || undefined);
}

export async function removeMember({ cluster, faulty, healthy }: EtcdFixture): Promise<void> {
  // etcd refuses a removal until the members have been connected for five seconds.
  await until('etcd accepts the removal', () => etcd.remove?.(faulty, healthy).catch(() => undefined));
  await cluster.exited(faulty);
}

export async function changeAddress(fixture: EtcdFixture): Promise<void> {
  await fixture.cluster.stop(fixture.faulty);
  fixture.host = '127.0.1.9';
  await fixture.cluster.startAt(fixture.faulty, fixture.host);
  await fixture.listMembers(fixture.faulty);
}

export async function startOwnCluster(fixture: EtcdFixture): Promise<void> {
  const { cluster, faulty, peerUrls } = fixture;
  await fixture.wipe();
  fixture.faultyFlags.push(`--initial-cluster=${faulty.name}=${peerUrls}`);
  await cluster.startAgain(faulty);
  await waitForMismatches(fixture);
}

/** Empties the member and starts it with its first settings. etcd exits, because the others already know it. */
export async function bootstrapAgain(fixture: EtcdFixture): Promise<void> {
  await fixture.wipe();
  await fixture.cluster.startInVain(fixture.faulty);
}

async function waitForMismatches(fixture: EtcdFixture): Promise<void> {
  // The leader logs most of the mismatches, and either peer may be the leader.
  const hasLasted = (member: Member): boolean =>
    (fixture.readLog(member).match(/ID mismatch.*/g)?.length ?? 0) >= MISMATCH_LINES;
  await until(
    'the mismatch has lasted',
    () => [fixture.healthy, fixture.second].some(hasLasted) || undefined,
  );
}
