import { expect, it } from 'vitest';
import {
  computeRaftLeaseMs,
  DEFAULT_BEHAVIOUR_OPTIONS,
  getGuaranteedSupportMs,
} from '../../../../src-main/consensus/raft/behaviour-options.ts';
import type { RaftOptions } from '../../../../src-main/consensus/raft/options.ts';
import { listProfileSummaries } from '../../../../src-main/lab/content/bundled-resources.ts';
import { listProfiles, readProfile } from '../../../../src-main/scenarios/profile.ts';
import {
  adaptToSystem,
  listOverruledSettings,
  readSystem,
} from '../../../../src-main/scenarios/system-setup.ts';

const shipped = (name: string) => readProfile(name).options as RaftOptions;

it('enables PreVote for every system that uses it, but not for the paper or InfluxDB', () => {
  const systems = ['cockroachdb', 'consul', 'etcd', 'influxdb', 'raft-paper', 'tikv'];
  const asking = systems.filter((name) => shipped(name).preVote);
  expect(asking).toEqual(['cockroachdb', 'consul', 'etcd', 'tikv']);
});

it('matches the lease durations of the real systems: 2.5 s in Consul, 9 s in TiKV before clock drift', () => {
  expect(Math.round(computeRaftLeaseMs(shipped('consul')) / 100)).toBe(25);
  expect(getGuaranteedSupportMs(shipped('tikv'))).toBe(9_000);
});

it('matches the snapshot intervals and retained entries of the real systems', () => {
  const kept = ({ snapshotEveryEntries, snapshotKeepEntries }: ReturnType<typeof shipped>) => [
    snapshotEveryEntries,
    snapshotKeepEntries,
  ];
  expect(kept(shipped('consul'))).toEqual([16_384, 10_240]);
  expect(kept(shipped('influxdb'))).toEqual([8_192, 10_240]);
  expect(kept(shipped('etcd'))).toEqual([10_000, 5_000]);
});

it('leaves the profiles with the values of the article out of the menus, but finds them by name', () => {
  const offered = listProfileSummaries().flatMap(({ name, isListed }) => (isListed ? [name] : []));
  expect(offered).toEqual([
    'workshop',
    'cockroachdb',
    'consul',
    'etcd',
    'influxdb',
    'nomad',
    'raft-paper',
    'tikv',
    'vault',
  ]);
  // The form for a new Consul cluster starts with the timers of this profile.
  expect(listProfileSummaries().find(({ name }) => name === 'consul-documented')?.heartbeatMs).toBe(150);
  expect(readProfile('etcd-documented').options.heartbeatMs).toBe(225);
});

it('gives the variant with the values of the article the behaviour of its system', () => {
  // Consul changed its log store, and with it the syncs of an append.
  const behaviourOf = (name: string) =>
    Object.fromEntries(
      Object.keys(DEFAULT_BEHAVIOUR_OPTIONS)
        .filter((option) => option !== 'syncsPerAppend')
        .map((option) => [option, shipped(name)[option as keyof RaftOptions]]),
    );
  for (const name of ['cockroachdb', 'consul', 'etcd', 'influxdb', 'tikv']) {
    expect(behaviourOf(name), name).not.toEqual(behaviourOf('raft-paper'));
    expect(behaviourOf(`${name}-documented`), name).toEqual(behaviourOf(name));
  }
  for (const name of ['nomad', 'vault']) expect(behaviourOf(name), name).toEqual(behaviourOf('consul'));
  // The syncs of InfluxDB were not traced.
  expect(behaviourOf('influxdb')).toEqual({ ...behaviourOf('consul'), syncsPerVote: 1 });
  expect(
    ['consul', 'consul-documented', 'nomad', 'vault'].map((name) => shipped(name).syncsPerAppend),
  ).toEqual([1, 2, 2, 2]);
});

it('does not report the behaviour options as ignored by a real system', () => {
  const requested = shipped('workshop');
  for (const id of ['etcd', 'consul']) {
    const overruled = listOverruledSettings(requested, adaptToSystem(readSystem(id), 'raft', requested, 3));
    expect(overruled, id).toContain('checkQuorum');
    expect(overruled.join(), id).not.toMatch(/electionTimer|Disk|sticky|stepDownAfter|overlap/);
  }
});

it('names the version of the system that each profile describes', () => {
  const told = listProfiles().filter(({ name }) => /^(cockroachdb|consul|etcd|influxdb|tikv)$/.test(name));
  expect(told).toHaveLength(5);
  for (const { name, description } of told)
    expect(description, name).toMatch(/^(The defaults of (the meta nodes of )?)?\w+ \d+\.\d+/);
});
