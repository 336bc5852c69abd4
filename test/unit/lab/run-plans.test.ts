import { describe, expect, it } from 'vitest';
import { withLeaderDefaults } from '../../../src-main/consensus/log-options.ts';
import { parseCall } from '../../../src-main/api/schemas.ts';
import { planRun, planScenario } from '../../../src-main/lab/run-plans.ts';
import { scenarioSummaries } from '../../../src-main/lab/bundled-resources.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { bugScenarios, shippedScenarios } from '../../../src-main/scenarios/scenario.ts';

describe('a scenario of the list', () => {
  const listed = scenarioSummaries();

  it('can be started by its name, those of planted bugs with their bug', () => {
    for (const { name, title } of listed) {
      expect(parseCall('startScenario', { name }).params).toEqual({ name });
      expect(planScenario(name).header.title).toBe(title);
    }
    expect(planScenario('bugs/ballot-reused')).toMatchObject({
      bug: 'ballot-reused',
      header: { protocol: 'paxos' },
    });
  });

  it('is listed as its whole file says, though only its head is read', () => {
    const whole = [...shippedScenarios(), ...bugScenarios()].map(({ name, scenario }) => {
      const { group, title, description, cluster } = scenario;
      return { name, group, title, description, nodes: cluster.nodes, profile: cluster.profile };
    });
    expect(new Set(listed)).toEqual(new Set(whole));
  });

  it('has a title that no other has, and that does not name a bug', () => {
    expect(new Set(listed.map(({ title }) => title)).size).toBe(listed.length);
    for (const { name, title, description } of listed.filter(({ group }) => group === 'Planted bugs'))
      expect(`${title} ${description}`).not.toContain(name.replace('bugs/', ''));
  });
});

describe('a new cluster', () => {
  it('runs Raft with all that its profile says, unless another protocol is chosen', () => {
    const { header, options } = planRun({ nodes: 3, profile: 'etcd' });
    expect(header).toMatchObject({ protocol: 'raft', title: '3 nodes, etcd' });
    expect(options).toEqual(readProfile('etcd').options);
  });

  it('has timers of its own where they are said, if they make sense', () => {
    const timers = { electionTimeoutMs: { min: 200, max: 400 }, heartbeatMs: 40 };
    expect(planRun({ nodes: 3, profile: 'etcd', options: timers }).options).toEqual({
      ...readProfile('etcd').options,
      ...timers,
    });
    const tooRare = { nodes: 3, profile: 'etcd', options: { heartbeatMs: 5_000 } };
    expect(() => planRun(tooRare)).toThrow(/^These options do not go together: /);
  });

  it('of Paxos keeps the timers of a profile and the options that it has, and leaves out the rest', () => {
    const profile = readProfile('etcd');
    const { header, options, leftOut } = planRun({ nodes: 3, protocol: 'paxos', profile: 'etcd' });
    expect(header).toMatchObject({
      protocol: 'paxos',
      profile: 'etcd',
      title: '3 Paxos nodes, etcd',
      options,
    });
    const { electionTimeoutMs, heartbeatMs, checkQuorum } = withLeaderDefaults(profile.options);
    expect(options).toMatchObject({ electionTimeoutMs, heartbeatMs, checkQuorum });
    expect(profile.options).toHaveProperty('preVote');
    expect(options).not.toHaveProperty('preVote');
    expect(leftOut).toMatch(/^Left out, because Paxos does not have it: .*\bpreVote\b.*\.$/);
    expect(planRun({ nodes: 3, profile: 'etcd' }).leftOut).toBeUndefined();
  });

  it('is refused for a protocol that the lab does not have', () => {
    const wanted = { nodes: 3, profile: 'etcd', protocol: 'zab' };
    expect(() => parseCall('startRun', wanted)).toThrow(/startRun \(protocol\)/);
    expect(parseCall('startRun', { ...wanted, protocol: 'paxos' }).params).toMatchObject({
      protocol: 'paxos',
    });
  });
});
