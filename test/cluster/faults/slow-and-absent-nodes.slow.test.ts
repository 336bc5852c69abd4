/** Tests a slow restore, a voter that does not start, and the step-down on a stalled disk, on real processes. */
import { afterAll, expect, it } from 'vitest';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { listFailures, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

const SCENARIO = `
format: quorum-lab/scenario
version: 1
title: Slow and absent nodes
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options: { electionTimeoutMs: { min: 600000, max: 600000 }, snapshotKeepEntries: 0 }
steps:
  - campaign: n1
  - wait: n1 is leader
  - wait: everybody is caught up
  - { loss: { on: all, share: 0% }, as: baseline }
  - { pause: n2, for: 0s }
  - heal: baseline
  - slowRestore: { node: n3, by: 1s }
  - kill: n3
  - put: { key: a, value: 1 }
  - snapshot: n1
  - { add: { node: n4, as: voter, start: false }, within: 500ms, timesOut: true }
  - restart: n3
  - wait: { caughtUp: n3 }
  - put: { key: a, value: 2 }
  - options: { diskStallTimeoutMs: 200 }
  - slowDisk: { node: n1, write: 60s }
  - { remove: n4, awaited: false }
  - wait: n1 is follower
  - end: run
expect:
  - snapshotsInstalled: { atLeast: 1, atMost: 1 }
  - writeLatency: { max: { atMost: 60s } }
  - noFinding: true
`;

it(
  'skips faults of size zero, delays a restore, leaves a new voter down, and makes a stalled leader step down',
  async () => {
    const { result } = await folder.run(folder.write('scenario.yaml', SCENARIO));
    expect(listFailures(result)).toEqual([]);
    const trace = openDatabase(folder.trace(), { readonly: true });
    const read = (sql: string): unknown => trace.prepare(sql).pluck().get();
    try {
      const restoreNs = read(`SELECT max(at_ns) - min(at_ns) FROM event
        WHERE kind = 'restore' OR (kind = 'snapshot' AND body ->> '$.stage' = 'installed')`);
      expect(restoreNs).toBeGreaterThan(0.95e9);
      expect(read(`SELECT count(*) FROM event WHERE source = 'n4'`)).toBe(0);
      expect(read(`SELECT source FROM event WHERE body ->> '$.reasonCode' = 'disk-stalled'`)).toBe('n1');
      expect(read(`SELECT group_concat(type ORDER BY from_ns) FROM fault`)).toBe(
        'slow-restore,kill,slow-disk',
      );
    } finally {
      trace.close();
    }
  },
  SCENARIO_MS_MAX,
);
