import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { ScenarioResult } from '../../../src-main/scenarios/run-scenario.ts';
import { SCENARIO_MS_MAX, ScenarioFolder, type ScenarioOutcome } from '../harness/scenario-folder.ts';
import { recompute, type Recomputed } from '../harness/recompute.ts';
import { runCli } from '../harness/run-cli.ts';

describe('the membership scenario on real processes, under load and with all options enabled', () => {
  let folder: ScenarioFolder;
  let trace: Database.Database | undefined;
  let ran: ScenarioOutcome;
  let result: ScenarioResult;
  let independent: Recomputed;
  const voters = ['n3', 'n4', 'n5', 'n6', 'n7'];

  beforeAll(async () => {
    folder = new ScenarioFolder();
    const file = folder.trace('membership');
    const disks = path.join(folder.path, 'disks');
    // This file runs alone, so its clients can be faster than usual.
    ran = await folder.runPaced('membership', ['--keep-disks', disks], 250);
    result = ran.result;
    independent = recompute(file, path.join(disks, 'nodes'), voters);
    trace = new Database(file, { readonly: true });
  }, SCENARIO_MS_MAX);
  afterAll(() => {
    trace?.close();
    folder.remove();
  });

  function ask<T>(sql: string, ...parameters: string[]): T[] {
    return trace
      ?.prepare(sql)
      .pluck()
      .all(...parameters) as T[];
  }

  it('meets its expectations and loses no writes', () => {
    expect(ran.stderr).not.toMatch(/failed/);
    expect(result).toMatchObject({
      ok: true,
      nodes: 7,
      findings: [],
      operations: { lost: 0 },
      trace: { complete: true, gaps: 0 },
    });
    expect(result.expectations.filter(({ met }) => !met)).toEqual([]);
    expect(ran.code).toBe(0);
    expect(result.operations.acknowledged).toBeGreaterThan(1_800);
    expect(independent.lost).toEqual([]);
    expect(independent.acknowledged).toBe(result.operations.acknowledged);
  });

  it('adds two learners, promotes them, and removes two voters through a joint configuration', () => {
    const texts = ask<string>(
      `SELECT DISTINCT json_extract(body, '$.configuration.voters') || ' ' || json_extract(body, '$.configuration.outgoing') || ' ' ||
         json_extract(body, '$.configuration.learners') FROM event
       WHERE kind = 'configuration' AND json_extract(body, '$.stage') = 'committed' ORDER BY json_extract(body, '$.index')`,
    );
    const first = '["n1","n2","n3","n4","n5"]';
    const all = '["n1","n2","n3","n4","n5","n6","n7"]';
    const last = '["n3","n4","n5","n6","n7"]';
    expect(texts).toEqual([
      `${first} [] ["n6","n7"]`,
      `${all} ${first} []`,
      `${all} [] []`,
      `${last} ${all} []`,
      `${last} [] []`,
    ]);
  });

  it('removes a leader, and shuts down the removed nodes gracefully only after the change is committed', () => {
    const leaders = ask<string>(
      "SELECT source FROM event WHERE kind = 'role' AND json_extract(body, '$.to') = 'leader'",
    );
    expect(leaders).toContain('n2');
    const settled = ask<number>(
      `SELECT min(at_ns) FROM event WHERE kind = 'configuration' AND json_extract(body, '$.stage') = 'committed'
         AND json_extract(body, '$.configuration.voters') = ? AND json_extract(body, '$.configuration.outgoing') = '[]'`,
      JSON.stringify(voters),
    );
    for (const node of ['n1', 'n2']) {
      const ended = ask<number>(
        `SELECT at_ns FROM event WHERE kind = 'process-exited' AND json_extract(body, '$.reason') = 'stopped'
           AND json_extract(body, '$.node') = ?`,
        node,
      );
      expect(ended).toHaveLength(1);
      expect(ended[0]).toBeGreaterThan(settled[0] ?? Infinity);
    }
    expect(ask('SELECT count(*) FROM fault')).toEqual([0]);
  });

  it('transfers leadership to the requested node', () => {
    const handedTo = ask<string>(
      "SELECT DISTINCT json_extract(body, '$.to') FROM event WHERE kind = 'transfer' AND json_extract(body, '$.stage') = 'timeout-now'",
    );
    const leaders = ask<string>(
      "SELECT source FROM event WHERE kind = 'role' AND json_extract(body, '$.to') = 'leader' ORDER BY at_ns",
    );
    expect(handedTo.length).toBeGreaterThan(0);
    for (const node of handedTo) expect(leaders).toContain(node);
    // Check only the last leader, because n6 may already have been elected after n2 left, before the
    // leadership transfer.
    expect(leaders.at(-1)).toBe('n6');
  });

  it('compacts logs, sends snapshots or entries to new members, and serves lease reads', () => {
    for (const node of voters) {
      expect(ask('SELECT count(*) > 0 FROM event WHERE kind = ? AND source = ?', 'compact', node)).toEqual([
        1,
      ]);
    }
    // Other read modes can appear too. When the leader has no lease, such as during a leader change, a read
    // needs its own heartbeat round.
    expect(ask("SELECT DISTINCT json_extract(body, '$.mode') FROM event WHERE kind = 'reads'")).toContain(
      'lease',
    );
  });

  it('records the origin of every change', () => {
    const asked = ask<string>(
      `SELECT DISTINCT json_extract(asked.body, '$.origin') FROM event asked CROSS JOIN event heard INDEXED BY event_by_cause
         ON heard.cause = asked.source || '/' || asked.incarnation || '/' || asked.seq
       WHERE heard.kind = 'operator' AND heard.source <> 'lab'`,
    );
    expect(asked).toEqual(['scenario']);
    expect(
      ask("SELECT count(*) FROM event WHERE kind = 'operator' AND source <> 'lab' AND cause IS NULL"),
    ).toEqual([0]);
  });
});

describe('a step that fails', () => {
  it('stops the run, which is still evaluated and reports the step and the reason', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'membership-'));
    try {
      const file = path.join(folder, 'stuck.yaml');
      writeFileSync(
        file,
        `format: quorum-lab/scenario
version: 1
title: Stuck
cluster: { nodes: 3, profile: raft-paper }
steps:
  - kill: n1
  - kill: n2
  - { add: [{ node: n4 }, { node: n5, as: voter }], remove: n3, within: 1s }
  - end: run
expect:
  - acknowledgedWritesLost: 0
`,
      );
      const ran = await runCli('run', file, '--trace', path.join(folder, 'run.qlab'), '--json');
      const step = 'Step 3 (add: [{ node: n4, as: learner }, { node: n5, as: voter }], remove: n3)';
      const { ok, failure: told, expectations, trace } = JSON.parse(ran.stdout) as ScenarioResult;
      expect({ code: ran.code, ok }).toEqual({ code: 1, ok: false });
      // The reason that follows depends on which node leads, and on whether it has committed an entry.
      expect(told).toSatisfy((text) => text.startsWith(`${step} failed: Timed out after 1 s: `));
      expect(ran.stderr).toContain(step);
      expect(expectations.map(({ met }) => met)).toEqual([true]);
      expect(trace).toMatchObject({ complete: true, gaps: 0 });
    } finally {
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    }
  });
});
