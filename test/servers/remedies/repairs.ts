/** Repairs a cluster by the procedures to which the remedies link. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { until } from '../waiting.ts';
import { getClientUrl, type EtcdFixture } from './etcd-fixture.ts';

export async function freeSpace(fixture: EtcdFixture): Promise<void> {
  const { header } = await fixture.ask<{ header: { revision: string } }>(
    fixture.healthy,
    'maintenance/status',
  );
  await runEtcdctl(fixture, `compact --physical ${header?.revision}`);
  await runEtcdctl(fixture, 'defrag --cluster');
  await runEtcdctl(fixture, 'alarm disarm');
}

export async function replaceMember(fixture: EtcdFixture): Promise<void> {
  const { cluster, faulty, peerUrls } = fixture;
  await fixture.wipe();
  const id = await findFaultyId(fixture);
  if (id !== undefined) await runEtcdctl(fixture, `member remove ${id}`);
  const added = await runEtcdctl(fixture, `member add ${faulty.name} --peer-urls=${peerUrls}`);
  const [, members] = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(added)!;
  fixture.faultyFlags.push(`--initial-cluster=${members}`, '--initial-cluster-state=existing');
  await cluster.startAgain(faulty);
  await fixture.readKeys(faulty);
  await runEtcdctl(fixture, 'alarm disarm');
}

export async function updateAddress(fixture: EtcdFixture): Promise<void> {
  const { cluster, faulty, host, peerUrls } = fixture;
  await runEtcdctl(fixture, `member update ${await findFaultyId(fixture)} --peer-urls=${peerUrls}`);
  await cluster.stop(faulty);
  await cluster.startAt(faulty, host);
}

async function findFaultyId(fixture: EtcdFixture): Promise<string | undefined> {
  const listed = (await fixture.listMembers()).find(({ name }) => name === fixture.faulty.name);
  return listed && BigInt(listed.ID).toString(16);
}

/** Retries, because etcd refuses a membership change until the members have been connected for five seconds. */
async function runEtcdctl({ healthy }: EtcdFixture, command: string): Promise<string> {
  const env = {
    PATH: process.env['PATH'],
    ETCDCTL_ENDPOINTS: getClientUrl(healthy),
    ETCDCTL_COMMAND_TIMEOUT: '1m',
  };
  const { stdout } = await until(`etcd accepts ${command}`, () =>
    promisify(execFile)('etcdctl', command.split(' '), { env }).catch(() => undefined),
  );
  return stdout;
}
