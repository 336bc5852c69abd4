import { describe, expect, it } from 'vitest';
import { withDefaultReplicationOptions } from '../../../src-main/consensus/log-options.ts';
import { parseCall } from '../../../src-main/api/schemas.ts';
import { planRun, planScenario } from '../../../src-main/lab/runs/run-plans.ts';
import { findIncidentEntry } from '../../../src-main/scenarios/incidents/incident-entry.ts';
import { findWhyEntry } from '../../../src-main/scenarios/incidents/why-entry.ts';
import { listScenarioSummaries } from '../../../src-main/lab/content/scenario-list.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import {
  listPlantedBugScenarios,
  listBuiltInScenarios,
  listIncidentScenarios,
  listStages,
  listWhyScenarios,
} from '../../../src-main/scenarios/scenario.ts';

describe('a listed scenario', () => {
  const stages = listScenarioSummaries().scenarios.filter(({ group }) => group === 'Stages');
  const listed = listScenarioSummaries().scenarios.filter((scenario) => !stages.includes(scenario));

  it('can be started by name, with its planted bug if it has one', async () => {
    for (const { name, title } of listed) {
      expect(parseCall('startScenario', { name }).params).toEqual({ name });
      expect((await planScenario(name, { system: 'lab' })).header.title).toBe(title);
    }
    expect(await planScenario('bugs/ballot-reused')).toMatchObject({
      bug: 'ballot-reused',
      header: { protocol: 'paxos' },
    });
  });

  it('may be a stage, which runs only with a program', async () => {
    const program = { file: '/raft', args: [], name: 'raft', workload: 'lin-kv' } as const;
    expect(stages.map(({ title }) => title)).toEqual(listStages().map(({ scenario }) => scenario.title));
    const { name } = parseCall('startScenario', { name: stages[0]?.name }).params as { name: string };
    expect((await planScenario(name, {}, program)).program?.workload).toBe('echo');
    await expect(planScenario(name)).rejects.toThrow('needs your own program');
  });

  it('has a summary that matches the whole file, although only the header is read', () => {
    const whole = [
      ...listBuiltInScenarios(),
      ...listIncidentScenarios(),
      ...listWhyScenarios(),
      ...listPlantedBugScenarios(),
    ].map(({ name, scenario }) => {
      const { group, title, description, cluster } = scenario;
      const entry = findIncidentEntry(name)?.entry;
      const question = findWhyEntry(name)?.entry;
      return {
        name,
        group,
        title,
        description,
        protocol: cluster.protocol ?? 'raft',
        ...(cluster.system === undefined ? {} : { system: cluster.system }),
        nodes: cluster.nodes,
        profile: cluster.profile,
        ...(entry && { fix: { name: entry.fixedName, title: entry.fix.title } }),
        ...(question?.fix && { fix: { name: `${question.name}-fixed`, title: question.fix.label } }),
        ...(question && { wordings: [question.conclusion, ...question.wordings] }),
      };
    });
    // A fix is listed only as a part of its incident or question.
    expect(new Set(listed)).toEqual(new Set(whole.filter(({ name, fix }) => name !== fix?.name)));
  });

  it('has a unique title that does not reveal a planted bug', () => {
    expect(new Set(listed.map(({ title }) => title)).size).toBe(listed.length);
    for (const { name, title, description } of listed.filter(({ group }) => group === 'Planted bugs'))
      expect(`${title} ${description}`).not.toContain(name.replace('bugs/', ''));
  });
});

describe('a new cluster', () => {
  it('runs Raft with all options of its profile by default', async () => {
    const { header, options } = await planRun({ nodes: 3, profile: 'etcd' });
    expect(header).toMatchObject({ protocol: 'raft', title: '3 nodes, etcd' });
    expect(options).toEqual(readProfile('etcd').options);
  });

  it('accepts custom timers if they are compatible', async () => {
    const timers = { electionTimeoutMs: { min: 200, max: 400 }, heartbeatMs: 40 };
    expect((await planRun({ nodes: 3, profile: 'etcd', options: timers })).options).toEqual({
      ...readProfile('etcd').options,
      ...timers,
    });
    const tooRare = { nodes: 3, profile: 'etcd', options: { heartbeatMs: 5_000 } };
    await expect(planRun(tooRare)).rejects.toThrow(/^These options are incompatible: /);
  });

  it('with Paxos keeps the profile’s timers and supported options, and ignores the rest', async () => {
    const profile = readProfile('etcd');
    const { header, options, leftOut } = await planRun({ nodes: 3, protocol: 'paxos', profile: 'etcd' });
    expect(header).toMatchObject({
      protocol: 'paxos',
      profile: 'etcd',
      title: '3 Paxos nodes, etcd',
      options,
    });
    const { electionTimeoutMs, heartbeatMs, checkQuorum } = withDefaultReplicationOptions(profile.options);
    expect(options).toMatchObject({ electionTimeoutMs, heartbeatMs, checkQuorum });
    expect(profile.options).toHaveProperty('preVote');
    expect(options).not.toHaveProperty('preVote');
    expect(leftOut).toMatch(/^Options ignored because Paxos does not have them: .*\bpreVote\b.*\.$/);
    expect((await planRun({ nodes: 3, profile: 'etcd' })).leftOut).toBeUndefined();
  });

  it('is rejected for an unknown protocol', () => {
    const wanted = { nodes: 3, profile: 'etcd', protocol: 'zab' };
    expect(() => parseCall('startRun', wanted)).toThrow(/startRun \(protocol\)/);
    expect(parseCall('startRun', { ...wanted, protocol: 'paxos' }).params).toMatchObject({
      protocol: 'paxos',
    });
  });
});
