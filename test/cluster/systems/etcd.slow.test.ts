import { existsSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { callCli } from '../../support/call-cli.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { killLabWithPausedMember } from '../crashes/killed-lab.ts';
import { isTraced } from '../harness/process-table.ts';
import { runCli } from '../harness/run-cli.ts';
import { listFailures, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';
import { expectChangedKeysUnknown } from './outside-clients.ts';

const ETCD = ['--system', 'etcd'];
const folder = new ScenarioFolder();
afterAll(() => folder.remove());

async function run(name, rest) {
  const text = `format: quorum-lab/scenario\nversion: 1\ntitle: ${name}\n${rest}`;
  const { result, stderr } = await folder.run(folder.write(`${name}.yaml`, text), ETCD, name);
  expect(listFailures(result)).toEqual([]);
  const [{ node, port }] = readEvents(name, 'process-spawned').filter((event) => event.port);
  expect(stderr).toMatch(
    new RegExp(`Client addresses: .*${node} http://127.0.0.1:${port}.*\n.*etcdctl --endpoints=`),
  );
  return result;
}

function readEvents(name, kind) {
  const database = openDatabase(folder.trace(name), { readonly: true });
  const bodies = database.prepare('SELECT body FROM event WHERE kind = ? ORDER BY at_ns').pluck().all(kind);
  database.close();
  return bodies.map((body) => JSON.parse(body));
}

it('refuses a scenario that etcd cannot perform, before anything starts', async () => {
  const { code, stderr } = await callCli('run', 'figure-8', ...ETCD, '--trace', folder.trace('refused'));
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: expect.stringContaining('etcd does not support the step "campaign"'),
  });
  expect(existsSync(folder.trace('refused'))).toBe(false);
});

describe('a real etcd', { timeout: SCENARIO_MS_MAX }, () => {
  beforeEach((context) =>
    skipIfMissing(context, missingTools({ etcd: 'etcd-server', etcdctl: 'etcd-client', strace: 'strace' })),
  );

  it('loses nothing when its leader is killed, and a saved trace gets the same verdicts', async () => {
    const result = await run(
      'crash',
      `cluster: { nodes: 3, profile: etcd }
workload: { clients: 3, perSecond: 60, keys: 5, readRatio: 0.3 }
steps:
  - { wait: { operations: 20 } }
  - { kill: leader }
  - { when: leader elected, put: { key: x, value: 1, node: leader, outcome: ok } }
  - { cas: { key: x, from: 1, to: 2, node: leader, outcome: ok } }
  - { cas: { key: x, from: 1, to: 3, node: leader, outcome: fail } }
  - { restart: killed }
  - { wait: everybody is caught up }
  - { get: { key: x, value: 2 } }
  - { delete: { key: x, outcome: ok } }
  - { get: { key: x, value: null } }
  - end: run
expect: [{ noFinding: true }, { acknowledgedWritesLost: 0 }, { gaps: 0 }]`,
    );
    expect(result.system).toEqual({ id: 'etcd', version: expect.stringMatching(/^3\.\d+\.\d+$/) });
    expect(result.elections.at(-1)).toMatchObject({ firstCommitMs: expect.any(Number) });
    expect(result.rules.filter(({ verdict, checked }) => verdict === 'holds' && checked === 0)).toEqual([]);
    const checked = JSON.parse((await runCli('check', folder.trace('crash'), '--json')).stdout);
    const verdicts = (rules) =>
      Object.fromEntries(rules.map(({ id, rule, verdict }) => [id ?? rule, verdict]));
    expect(verdicts(result.rules)).toMatchObject({
      'acknowledged-never-lost': 'holds',
      linearizability: 'holds',
    });
    expect(verdicts(checked.rules)).toMatchObject(
      verdicts(result.rules.filter(({ id }) => id !== 'linearizability')),
    );
  });

  it('has no finding when etcdctl changes keys of the workload', () =>
    expectChangedKeysUnknown('etcd', mkdtempSync(path.join(folder.path, 'outside-')), TEST_SEED));

  it('replaces a leader whose disk stalls, which can then be paused, killed and healed', async () => {
    const result = await run(
      'stalled',
      `cluster: { nodes: 3, profile: etcd }
steps:
  - { wait: everybody is caught up }
  - { let: { $old: leader } }
  - { slowDisk: { node: $old, write: 100s }, as: stall }
  - { put: { key: y, value: 1, node: $old, only: true, awaited: false } }
  - { when: leader elected, pause: $old }
  - { resume: $old }
  - { kill: $old, within: 20s }
  - { restart: $old }
  - { heal: stall }
  - { wait: $old is caught up, within: 20s }
  - end: run
expect: [{ noFinding: true }]`,
    );
    expect(result.elections[1].detectionMs).toBeGreaterThan(100);
  });

  it('does not receive a replayed copy of a forwarded write', async () => {
    await run(
      'replayed',
      `cluster: { nodes: 3, profile: etcd }
steps:
  - { replay: { on: all, share: 100%, after: 1s } }
  - { put: { key: x, value: 1, node: follower, outcome: ok } }
  - { heal: all }
  - { put: { key: x, value: 2, node: leader, outcome: ok } }
  - { after: 1500ms, get: { key: x, value: 2 } }
  - end: run
expect: [{ noFinding: true }]`,
    );
    expect(readEvents('replayed', 'drop')).toContainEqual(
      expect.objectContaining({ reason: 'a forwarded write is delivered only once' }),
    );
  });

  it('elects a leader one message at a time', async () => {
    const result = await run(
      'stepped',
      `cluster: { nodes: 3, profile: etcd }
steps:
  - { wait: everybody is caught up }
  - { stepping: on }
  - { kill: leader }
  - repeat:
      for: 60s
      steps:
        - { after: 100ms, step: 1 }
        # "end" cannot have a condition of its own.
        - { if: a leader, repeat: { times: 1, steps: [{ end: run }] } }
  - end: run`,
    );
    const released = new Set(readEvents('stepped', 'release').map(({ message }) => message));
    const stepped = readEvents('stepped', 'deliver').filter(({ message }) => released.has(message));
    const types = [...new Set(stepped.map(({ type }) => type))].filter((type) => type.includes('Vote'));
    expect(types).toEqual(['PreVote', 'PreVoteReply', 'RequestVote', 'RequestVoteReply']);
    const [killed] = readEvents('stepped', 'fault-started').filter(({ type }) => type === 'kill');
    expect(['n1', 'n2', 'n3'].filter((node) => node !== killed.targets[0])).toContain(
      result.elections.at(-1).leader,
    );
  });

  it('sends a snapshot through the wire process to a member that is far behind', async () => {
    // etcd keeps 5,000 entries after a snapshot.
    await run(
      'snapshot',
      `cluster: { nodes: 3, profile: etcd, options: { snapshotEveryEntries: 500, electionTimeoutMs: { min: 2000, max: 4000 } } }
steps:
  - { wait: everybody is caught up }
  - { kill: follower }
  - { workload: { clients: 64, keys: 1000 } }
  - { wait: { operations: 6500 }, within: 150s }
  - { workload: { clients: 0 } }
  - { restart: killed }
  - { wait: everybody is caught up, within: 60s }
  - end: run
expect: [{ noFinding: true }]`,
    );
    expect(readEvents('snapshot', 'snapshot')).toMatchObject([{ stage: 'installed' }]);
  });

  it('does not outlive a killed lab, even while it is paused or its disk is stalled', async () => {
    const stall = '{ slowDisk: { node: n2, write: 100s } }, { kill: n2 }, { restart: n2 }, ';
    // The fault outlasts the restart.
    const inspect = (processes) => expect(processes.filter(isTraced)).toHaveLength(1);
    await expect(killLabWithPausedMember(folder, ETCD, stall, inspect)).resolves.toBeGreaterThan(0);
  });
});
