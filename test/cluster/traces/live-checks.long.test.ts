/** Tests live checking of real runs, using a planted bug to violate a rule. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import type { LiveRuleStatus } from '../../../src-main/trace/model/state/live-snapshot.ts';
import type { NewFinding } from '../../../src-main/trace/model/queries/rows.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { readStale } from '../nodes/stale-read.ts';
import { runCli } from '../harness/run-cli.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'live-checks-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let running: TestCluster | undefined;
afterEach(async () => {
  await running?.stop();
  running?.remove();
  running = undefined;
});

const WAIT_MS_MAX = 60_000;
const NODES = ['n1', 'n2', 'n3'];

function ruleOf(rules: readonly LiveRuleStatus[] | undefined, id: string): LiveRuleStatus | undefined {
  return rules?.find((rule) => rule.id === id);
}

function findingsIn(traceFile: string): { rule: string; text: string }[] {
  const trace = new Database(traceFile, { readonly: true });
  try {
    return trace.prepare('SELECT rule, text FROM finding ORDER BY key').all() as {
      rule: string;
      text: string;
    }[];
  } finally {
    trace.close();
  }
}

describe('a run with a bug', () => {
  it('freezes at the finding if configured to, reports it, and can be resumed', async () => {
    const found: NewFinding[] = [];
    let freeze = (_frozen: Promise<unknown>): void => undefined;
    const stopped = new Promise<unknown>((resolve) => (freeze = resolve));
    running = await startCluster(
      3,
      1,
      { found: (findings) => found.push(...findings), stoppedAt: (_finding, frozen) => freeze(frozen) },
      { reads: 'read-index' },
      { checked: true, bug: 'stale-read' },
    );
    const { cluster, live } = running;
    cluster.stopsAtFinding = true;
    await readStale(running);
    expect(await stopped).toBeUndefined();
    expect(cluster.stepping).toBe(true);
    const frozen = await live.until(({ state, checks }) => {
      const clocks = state.faults.filter(({ type }) => type === 'clock-freeze');
      return clocks.length === NODES.length && checks !== null && checks.findings > 0 ? checks : undefined;
    }, WAIT_MS_MAX);
    expect(ruleOf(frozen?.rules, 'lease-and-read-index')).toMatchObject({ verdict: 'violated' });
    expect(frozen?.frozenAt).toEqual(found[0]);
    expect(findingsIn(running.traceFile).map(({ rule }) => rule)).toContain('lease-and-read-index');

    // The cluster is already frozen because of the finding. A rejected request to enter step mode must not
    // overwrite that reason.
    const inVain = cluster.recordOperator({ kind: 'stepping', on: true }, 'test');
    await expect(cluster.setStepping(true, inVain)).rejects.toThrow(/already in step mode/);
    await running.recorded();
    expect(live.latest?.checks?.frozenAt).toEqual(found[0]);

    cluster.stopsAtFinding = false;
    await cluster.setStepping(false, cluster.recordOperator({ kind: 'stepping', on: false }, 'test'));
    await cluster.heal(cluster.recordOperator({ kind: 'heal' }, 'test'));
    await running.write('colour', 'green');
    const { verdict } = await cluster.stop('the test finished');
    expect(verdict?.findings).toEqual(found);
    expect(findingsIn(running.traceFile)).toEqual(found.map(({ rule, text }) => ({ rule, text })));
  });

  it('stops at the first finding with --stop-at-finding, and closes its trace', async () => {
    const scenario = path.join(folder, 'stale.yaml');
    writeFileSync(
      scenario,
      `format: quorum-lab/scenario
version: 1
title: Stale
cluster: { nodes: 3, profile: raft-paper, options: { reads: read-index } }
steps:
  - put: { key: colour, value: red, outcome: ok }
  - let: { $old: leader }
  - partition: { isolate: $old }
  - when: leader elected
    put: { key: colour, value: blue, node: leader, outcome: ok }
  # Repeat, because on a busy machine the client may time out and try another node.
  - repeat:
      for: 30s
      every: 100ms
      steps:
        - get: { key: colour, read: read-index, node: $old }
  - end: run
`,
    );
    const traceFile = path.join(folder, 'stale.qlab');
    const flags = ['--bug', 'stale-read', '--stop-at-finding', '--trace', traceFile, '--json'];
    const { code, stdout } = await runCli('run', scenario, ...flags);
    const result = JSON.parse(stdout) as ScenarioResult;
    expect(code).toBe(1);
    expect(result.failure).toMatch(/^The run was stopped at a violation of /);
    expect(result.trace).toMatchObject({ complete: true, gaps: 0 });
    expect(result.rules.find(({ id }) => id === 'lease-and-read-index')?.verdict).toBe('violated');
    const stored = findingsIn(traceFile);
    expect(stored.map(({ rule }) => rule).sort()).toEqual(result.findings.map(({ rule }) => rule).sort());
    // A second check finds the same violations and does not store duplicates.
    expect((await runCli('check', traceFile, '--write')).code).toBe(1);
    expect(findingsIn(traceFile)).toEqual(stored);
  });
});

describe('the live checker process', () => {
  it('can be killed without stopping the run, and its replacement checks all events', async () => {
    running = await startCluster(3, 1, {}, {}, { checked: true });
    const { cluster, live } = running;
    await running.leader();
    cluster.setWorkload({ clients: 2, perSecond: 100, keys: 5, valueBytes: 16, readRatio: 0.3 });
    await running.acknowledged(100);
    const pid = cluster.checkerPid ?? 0;
    process.kill(pid, 'SIGKILL');
    await live.until(
      ({ state }) => (state.operations.acknowledged > 200 && cluster.checkerPid !== pid) || undefined,
      WAIT_MS_MAX,
    );
    const { verdict, gaps } = await cluster.stop('the test finished');
    expect(gaps).toBe(0);
    expect(verdict?.findings).toEqual([]);
    expect(verdict?.rules.filter((rule) => rule.verdict !== 'holds')).toEqual([]);
    const judged = verdict?.rules.find(({ rule }) => rule === 'linearizability')?.checked;
    const operations = new Database(running.traceFile, { readonly: true });
    const acknowledged = operations.prepare("SELECT count(*) FROM operation WHERE outcome = 'ok'").pluck();
    expect(judged).toBe(acknowledged.get());
    operations.close();
  });
});
