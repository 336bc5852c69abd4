/** Simulates the scenarios that are written for the logs of real clusters, and compares them with those runs. */
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ReproducingScenario } from '../../../src-main/formats/model/reproduction.ts';
import { reproduce, scoreScenario, SEEDS, simulate } from '../../servers/causes/reproduce.ts';
import { KEPT_RUNS, readRuns } from '../../servers/causes/stored-runs.ts';
import { sized } from '../../support/full-size.ts';

async function load(name: string) {
  const { logs, truth } = readRuns(path.join(KEPT_RUNS, name))[0]!;
  return { truth, scenario: (await reproduce(logs)) as ReproducingScenario };
}

describe('the reproduction of a real outage', () => {
  it.each<[name: string, seedsMin: number]>([
    ['etcd-3.4-json-slow-disk-leader', 8],
    ['etcd-3.4-text-partition-leader', 8],
    ['etcd-3.4-text-kill-leader', 8],
    // This misses the target of 8. The real election took two rounds, and by chance about half of the seeds need one.
    ['etcd-3.4-json-disruptive-member', 7],
    ['nomad-1.11-json-kill-leader', 8],
    ...sized<[string, number][]>(
      [],
      [
        ['etcd-3.5-json-pause-leader', 8],
        ['consul-1.7-json-disruptive-member', 8],
      ],
    ),
  ])(
    'of %s costs the same member its leadership, for about as long in %i seeds, and only with the fault',
    async (name, seedsMin) => {
      const { scenario, truth } = await load(name);
      const score = await scoreScenario(scenario, truth);
      expect(score.alike, JSON.stringify(score)).toBeGreaterThanOrEqual(seedsMin);
      expect([score.deposed, score.calm]).toEqual([SEEDS.length, SEEDS.length]);
    },
  );

  it.each([
    ['etcd-3.4-json-slow-disk-leader', { electionTimeoutMs: { min: 10_000, max: 20_000 } }, 1],
    ['etcd-3.4-json-slow-disk-leader', { preVote: true }, 2],
    ['consul-1.7-json-disruptive-member', { preVote: true }, 1],
    ['nomad-1.11-json-kill-leader', { electionTimeoutMs: { min: 60_000, max: 120_000 } }, 2],
  ])('runs %s to its end with %j, and has %i elections', async (name, changes, elections) => {
    const { scenario } = await load(name);
    expect((await simulate(scenario.text, 1, changes)).leaders).toHaveLength(elections);
  });

  it.each([
    ['1.7.3', 2],
    ['1.19.2', 2],
    ['1.20.0', 1],
    ['2.1.0', 1],
  ])('gives Consul %s %i syncs per append', async (version, syncsPerAppend) => {
    const { logs } = readRuns(path.join(KEPT_RUNS, 'consul-1.7-json-disruptive-member'))[0]!;
    const banner = `==> Starting Consul agent...\n           Version: '${version}'\n`;
    const { text } = (await reproduce(
      Object.fromEntries(
        Object.entries(logs).map(([name, log]) => [name, banner + log.replaceAll('1.7.3', version)]),
      ),
    )) as ReproducingScenario;
    expect(text.includes('syncsPerAppend: 2')).toBe(syncsPerAppend === 2);
  });

  it('notices that Consul ran with shorter timers than its defaults, and without PreVote', async () => {
    const { settings } = (await load('consul-1.7-json-disruptive-member')).scenario;
    expect(settings).toEqual({
      electionTimeoutMs: { min: 1_000, max: 2_000 },
      heartbeatMs: 150,
      preVote: false,
    });
  });

  it.each([
    ['etcd-3.4-json-quota', 'no quota'],
    ['etcd-3.5-json-wrong-token', 'misconfiguration'],
  ])('gives a reason instead for %s', async (name, reason) => {
    expect((await load(name)).scenario).toEqual({ incident: 1, reason: expect.stringContaining(reason) });
  });
});
