import { describe, expect, it } from 'vitest';
import { resolveClusterSetup, describeIgnoredOptions } from '../../../../src-main/scenarios/cluster-setup.ts';
import { readProfile } from '../../../../src-main/scenarios/profile.ts';
import { parseScenario, loadBuiltInScenario } from '../../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../../src-main/scenarios/virtual-run.ts';
import { replacePlantedBug } from '../../../../src-main/scenarios/with-bug.ts';

const paxos = (more: string, cluster = '') =>
  parseScenario(
    'own.yaml',
    `{ format: quorum-lab/scenario, version: 1, title: Own, cluster: { nodes: 3, profile: raft-paper, protocol: paxos${cluster} }, steps: [${more}{ end: run }] }`,
  );

describe('the protocol of a scenario', () => {
  it('comes from its profile unless overridden', () => {
    const { scenario } = loadBuiltInScenario('leader-crash');
    expect(resolveClusterSetup(scenario).protocol).toBe('raft');
    expect(resolveClusterSetup(scenario, { protocol: 'paxos' }).protocol).toBe('paxos');
    expect(resolveClusterSetup(paxos('')).protocol).toBe('paxos');
  });

  it('uses the timers of the profile, and reports which options it ignores', () => {
    const etcd = readProfile('etcd', 'paxos');
    expect(etcd.options).toMatchObject({ heartbeatMs: 100, checkQuorum: true, windowSlots: 256 });
    expect(etcd.options).not.toHaveProperty('preVote');
    expect(etcd.leftOut).toContain('preVote');
    expect(readProfile('etcd').leftOut).toEqual([]);
    const random = resolveClusterSetup(loadBuiltInScenario('random').scenario, { protocol: 'paxos' });
    expect(describeIgnoredOptions(random)).toBe('Options ignored because Paxos does not have them: preVote');
    expect(random.options).toMatchObject({ snapshotEveryEntries: 200, reads: 'read-index' });
  });

  it.each([
    ['{ transfer: n2 }, ', 'Paxos has no leadership transfer'],
    [
      '{ repeat: { times: 2, steps: [{ add: { node: n4 } }] } }, ',
      'Paxos membership is fixed when the cluster starts',
    ],
    [
      '{ nemesis: { for: 1s, weights: { membership: 1 } } }, ',
      'Paxos does not support the nemesis action "membership"',
    ],
    ['{ options: { preVote: true } }, ', 'preVote is not an option of Paxos'],
    [
      '{ kill: { node: n1, at: truncate-before-write } }, ',
      'never reaches the crash point truncate-before-write',
    ],
    ['{ loss: { on: all, share: 10%, messages: RequestVote } }, ', 'Paxos has no RequestVote messages'],
    ['{ wait: n2 truncates }, ', '"n2 truncates" can never be true with Paxos (in steps.0.wait)'],
    ['{ when: configuration committed, kill: n1 }, ', '"configuration committed" can never be true'],
    [
      '{ expect: [{ that: n1 is pre-candidate }] }, ',
      'can never be true with Paxos (in steps.0.expect.0.that)',
    ],
    ['{ wait: n2 truncates or configuration is joint }, ', 'can never be true'],
    ['{ expect: [{ ballotsOutbid: { atLeast: 1 } }] }, ', 'ballotsOutbid applies to the whole run'],
  ])('rejects a feature that Paxos lacks before anything runs: %s', (step, why) => {
    expect(() => paxos(step)).toThrow(why);
  });

  it.each([
    ['{ preVote: true }', 'preVote is not an option of Paxos (in cluster.options.preVote)'],
    [
      '{ quorums: { prepare: 1 } }',
      'two values could be chosen; the two sizes must add up to more than 3 (in cluster.options.quorums)',
    ],
    ['{ quorums: { accept: 4 } }', 'quorums requires 4 voters, but the cluster has only 3'],
    ['{ reads: lease }', 'reads is set to lease, but checkQuorum is off'],
    ['{ windowSlots: 0 }', 'a number of slots from 1 to 100000'],
  ])('rejects options that it does not have, or whose combination is unsafe: %s', (options, why) => {
    expect(() => paxos('', `, options: ${options}`)).toThrow(why);
  });

  it('accepts a condition with a possible alternative, and an expectation for another protocol', () => {
    expect(paxos('{ wait: n2 truncates or n2 is down }, ').steps).toHaveLength(2);
    expect(paxos('{ expect: [{ that: n2 truncates, under: raft }] }, ').steps).toHaveLength(2);
  });

  it('accepts an unsupported step that is expected to be rejected', () => {
    expect(paxos('{ transfer: n2, refused: expected }, ').cluster.protocol).toBe('paxos');
  });

  it('rejects a bug that only another protocol can have', () => {
    const scenario = replacePlantedBug(loadBuiltInScenario('leader-crash').scenario, 'accept-below-promise');
    expect(() => resolveClusterSetup(scenario)).toThrow(
      'Raft does not support the planted bug accept-below-promise',
    );
    expect(resolveClusterSetup(scenario, { protocol: 'paxos' }).protocol).toBe('paxos');
  });

  it('counts a slot after a hole as accepted, but not the hole', async () => {
    const wait = (slot: number) => `{ wait: slot ${slot} accepted on n3, within: 2s }, `;
    const steps = `
      { campaign: n1 }, { wait: n1 is leader }, { wait: ballot 101 reached on n3 },
      { loss: { on: n1>n3, messages: Accept, share: 100% }, as: lossy }, { loss: { on: from n3, messages: Learn, share: 100% } },
      { put: { key: x, value: 1, outcome: ok } }, { heal: lossy }, { put: { key: y, value: 1, outcome: ok } }, ${wait(2)}${wait(1)}`;
    const quiet =
      ', awaitLeader: false, options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 300000 }';
    const scenario = paxos(steps, quiet);
    const { options } = resolveClusterSetup(scenario);
    const nodes = ['n1', 'n2', 'n3'];
    const run = new VirtualTimeScenarioRun(
      { scenario, nodes, protocol: 'paxos', options, seed: 1 },
      () => undefined,
    );
    const { performed } = await run.perform();
    expect(performed.failure).toMatch(
      /^Step 10 .*Timed out after 2 s waiting until slot 1 is accepted on n3/,
    );
  });

  it('does not run a Raft scenario with membership changes under Paxos', () => {
    const { scenario } = loadBuiltInScenario('membership');
    expect(() => resolveClusterSetup(scenario, { protocol: 'paxos' })).toThrow(
      /^"[^"]+" cannot be run with Paxos: Paxos does not support the step "add"/,
    );
  });
});
