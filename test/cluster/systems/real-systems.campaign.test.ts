/** Repeats the runs that must behave the same every time on a real system. See `test/campaigns/systems.ts`. */
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { describeClientAccess } from '../../../src-main/explain/wording/client-command.ts';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { getSystem } from '../../../src-main/systems/systems.ts';
import { skipIfMissing } from '../../runner/missing.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { killLabWithPausedMember } from '../crashes/killed-lab.ts';
import { ScenarioFolder, withRateLimit } from '../harness/scenario-folder.ts';
import { runWipedDiskReturns } from '../faults/wiped-disk.ts';
import { expectChangedKeysUnknown, openClient, runWithOutsideClient } from './outside-clients.ts';

const id = process.env['QUORUM_LAB_CAMPAIGN_SYSTEM'] ?? 'etcd';
const rounds = Number(process.env['QUORUM_LAB_ROUNDS'] ?? '1');
const program = await getSystem(id).find();
const folder = new ScenarioFolder();
afterAll(() => folder.remove());

function campaign(name, test) {
  if (name.includes(process.env['QUORUM_LAB_CAMPAIGN_ONLY'] ?? '')) it(name, test);
}

/** Runs `task` `times` times per round, with at most `atOnce` runs in parallel. */
async function repeat(times, atOnce, task) {
  const results = [];
  let started = 0;
  const work = async () => {
    while (started < times * rounds) results.push(await task(TEST_SEED + started++));
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return results;
}

async function run(scenario, seed) {
  const name = `${path.parse(scenario).name}-${seed}`;
  return (await folder.run(scenario, ['--system', id, '--seed', String(seed)], name)).result;
}

/** Lists what must never happen in a run whose faults Raft tolerates. */
function listFlaws({ seed, failure, findings, operations, trace, rules }) {
  const baseless = rules.filter(({ verdict, checked }) => verdict === 'holds' && checked === 0);
  return [
    ...(failure === null ? [] : [failure]),
    ...findings.map(({ rule, text }) => `${rule}: ${text}`),
    ...(operations.lost === 0 ? [] : [`${operations.lost} writes lost`]),
    ...(trace.gaps === 0 && trace.complete ? [] : ['the trace is incomplete']),
    ...rules.flatMap(({ reason }) => (reason?.includes('outside client') ? [reason] : [])),
    ...baseless.map((rule) => `${rule.id} holds without evidence`),
  ].map((flaw) => `seed ${seed}: ${flaw}`);
}

const createFolder = () => mkdtempSync(path.join(folder.path, 'outside-'));

/** Runs the command that the lab offers, until the cluster accepts it. */
async function runOfferedCommand(port) {
  const { command } = describeClientAccess(id, [{ id: 'n1', port }]);
  // etcdctl refuses an endpoint that is given both as a flag and in its environment.
  const line = command.replace(/^\S+ (--endpoints=\S+ )?/, '');
  await expect.poll(() => openClient(id, port)(line), { timeout: 100_000 }).toBeDefined();
}

function reportMisses(name, results) {
  const missed = results.flatMap(({ seed, expectations }) =>
    expectations
      .filter(({ met, judged }) => !met && judged !== false)
      .map(({ text, measured }) => `\n  seed ${seed}: ${text}: ${measured}`),
  );
  console.log(
    `${name}: ${results.filter(({ ok }) => ok).length} of ${results.length} met all expectations${missed.join('')}`,
  );
}

describe(`${id} ${program.version ?? ''}`, { timeout: rounds * 3_600_000 }, () => {
  beforeEach((context) =>
    skipIfMissing(context, program.missing && { reason: program.missing, packages: [] }),
  );

  campaign('leader-crash loses nothing, and a missed time limit is reported', async () => {
    const results = await repeat(10, 2, (seed) => run('leader-crash', seed));
    reportMisses('leader-crash', results);
    expect(results.flatMap(listFlaws)).toEqual([]);
    for (const { system, ok, elections, expectations } of results) {
      expect(system).toEqual({ id, version: program.version });
      expect(elections).toContainEqual(expect.objectContaining({ firstCommitMs: expect.any(Number) }));
      const failovers = elections.slice(1).map(({ detectionMs, campaignMs }) => detectionMs + campaignMs);
      const isInTime = failovers.length > 0 && Math.max(...failovers) <= 2_000;
      expect({ ok, met: expectations[0].met }).toEqual({ ok: isInTime, met: isInTime });
    }
  });

  campaign('wiped-disk-returns loses as many writes as a read of all keys shows', async () => {
    const outcomes = await repeat(5, 3, () =>
      runWipedDiskReturns(id, mkdtempSync(path.join(folder.path, 'wiped-'))),
    );
    console.log(
      `wiped-disk-returns: lost/missing ${outcomes.map(({ result, missing }) => `${result.operations.lost}/${missing}`).join(' ')}`,
    );
    for (const { result, missing } of outcomes) {
      expect(missing).toBeGreaterThan(0);
      expect({ ok: result.ok, lost: result.operations.lost }).toEqual({ ok: true, lost: missing });
    }
  });

  campaign('outside writes to keys of the workload give no finding', () =>
    repeat(5, 1, (seed) => expectChangedKeysUnknown(id, createFolder(), seed)),
  );

  campaign('outside writes to other keys change no verdict', async () => {
    expect(
      await runWithOutsideClient(id, createFolder(), TEST_SEED, ({ port }) => runOfferedCommand(port)),
    ).toMatchObject({ verdict: 'holds', requests: [expect.stringContaining('put greeting')] });
    const { result, missing } = await runWipedDiskReturns(id, createFolder(), ({ addresses }) =>
      runOfferedCommand(addresses[0].port),
    );
    expect(missing).toBeGreaterThan(0);
    expect({ ok: result.ok, lost: result.operations.lost }).toEqual({ ok: true, lost: missing });
  });

  // etcd restores a snapshot only into a new data folder.
  if (id !== 'etcd')
    campaign('an outside snapshot restore gives no finding', () =>
      repeat(3, 1, async (seed) => {
        const snapshot = id === 'nomad' ? 'operator snapshot' : 'snapshot';
        const { reason } = await runWithOutsideClient(
          id,
          createFolder(),
          seed,
          async ({ client, call, folder }) => {
            await client(`${snapshot} save ${folder}/saved`);
            await call({ call: 'put', key: 'undone', value: '1' });
            await client(`${snapshot} restore ${folder}/saved`);
            expect(await call({ call: 'get', key: 'undone' })).toBeNull();
            await call({ call: 'put', key: 'undone', value: '2' });
          },
        );
        expect(reason).toContain('(snapshot restore)');
      }),
    );

  campaign('late-answers gives a stale read only with Consul', async () => {
    const results = await repeat(10, 5, (seed) => run('late-answers', seed));
    // Consul's leader sometimes loses its lease too early, which fails a step and counts as a miss.
    if (id !== 'consul') expect(results.map(({ failure }) => failure).filter(Boolean)).toEqual([]);
    const stale = results.filter(({ findings }) =>
      findings.some(({ rule }) => rule === 'linearizability'),
    ).length;
    console.log(`late-answers: a stale read in ${stale} of ${results.length} runs`);
    const [least, most] = id === 'consul' ? [0.9 * results.length, results.length] : [0, 0];
    expect(stale).toBeGreaterThanOrEqual(least);
    expect(stale).toBeLessThanOrEqual(most);
  });

  campaign('random faults give no finding', async () => {
    const paced = folder.write('random.yaml', withRateLimit(loadBuiltInScenario('random').text));
    const results = await repeat(20, 4, (seed) => run(paced, seed));
    reportMisses('random', results);
    expect(results.flatMap(listFlaws)).toEqual([]);
  });

  campaign('no member outlives a killed lab by 2 s', async () => {
    expect(await killLabWithPausedMember(folder, ['--system', id])).toBeLessThan(2_000);
  });
});
