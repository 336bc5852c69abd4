import { expect, it } from 'vitest';
import { PROTOCOL_IDS } from '../../../../src-main/api/index.ts';
import { getProtocol } from '../../../../src-main/consensus/protocols.ts';
import { listProfileSummaries } from '../../../../src-main/lab/content/bundled-resources.ts';
import { planRun } from '../../../../src-main/lab/runs/run-plans.ts';
import {
  createSettingsDraft,
  resolveSettings,
  type SettingsDraft,
} from '../../../../src-renderer/features/cluster-settings/resolve-settings.ts';
import { reporting } from '../../../support/facts.ts';

const CHOICES = {
  profiles: listProfileSummaries(),
  systems: [{ id: 'real', name: 'Real', notes: [], settableOptions: ['electionTimeoutMs'] }],
};
const ETCD = { nodes: 3, protocol: 'raft', profile: 'etcd', options: {} };
const resolve = (changes: Partial<SettingsDraft>) =>
  resolveSettings({ ...createSettingsDraft(ETCD), ...changes }, CHOICES);

it('sends only the options that were changed', () => {
  expect(resolve({ edits: { heartbeat: 100, checkQuorum: true } }).changed).toEqual({});
  expect(resolve({ edits: { heartbeat: 50, preVote: false } }).changed).toEqual({
    options: { heartbeatMs: 50, preVote: false },
  });
});

it('starts from the options of the original cluster, until another profile is chosen', () => {
  const original = { ...ETCD, options: { heartbeatMs: 40, preVote: null } };
  expect(resolve({ original }).values).toMatchObject({ heartbeat: 40, preVote: true });
  expect(resolve({ original, profile: 'raft-paper' }).values).toEqual(
    resolve({ profile: 'raft-paper' }).values,
  );
});

it('sends a real system only what it takes, and scales its maximum timeout', () => {
  expect(resolve({ system: 'real', edits: { min: 500, checkQuorum: false } }).changed).toEqual({
    options: { electionTimeoutMs: { min: 500, max: 1_000 } },
  });
});

it.each(PROTOCOL_IDS)('offers the switches that %s has, and the lab applies them', async (protocol) => {
  const edits = { preVote: false, checkQuorum: false };
  const { changed } = resolve({ protocol, edits });
  const { forms } = getProtocol(protocol).options;
  expect(Object.keys(changed.options ?? {})).toEqual(Object.keys(edits).filter((name) => name in forms));
  expect(await planRun({ nodes: 3, protocol, profile: 'etcd', ...changed })).toMatchObject(changed);
});

it.each<[Partial<SettingsDraft>, unknown]>([
  [{}, undefined],
  [{ nodes: 10 }, reporting(['1', '9'], /nodes/)],
  [{ edits: { min: 3_000 } }, reporting(['10', '600000 ms'], /election timeout/)],
  [{ edits: { max: Number.NaN } }, reporting(['10', '600000 ms'], /election timeout/)],
  [{ edits: { heartbeat: 1_000 } }, reporting(['1 ms'], /heartbeat.*election timeout/)],
  // Without a leader the election timeout is hidden, so the message must not refer to it.
  [
    { edits: { heartbeat: 1_000 }, protocol: 'basic-paxos' },
    reporting(['1', '999 ms'], /^(?!.*election).*heartbeat/),
  ],
])('validates %j', (changes, problem) => {
  expect(resolve(changes).problem?.text).toEqual(problem);
});

it('refuses a system that is not installed, but only once it is chosen', () => {
  const choices = {
    systems: [{ id: 'consul', name: 'Consul', notes: [], missing: 'Install Consul.' }],
    profiles: [],
  };
  const draft = createSettingsDraft({ nodes: 3, protocol: 'raft', profile: 'workshop', options: {} });
  expect(resolveSettings(draft, choices).problem).toBeNull();
  expect(resolveSettings({ ...draft, system: 'consul' }, choices).problem).toMatchObject({ field: 'system' });
});
