/** Checks that zones delay real processes, and that the trace and its forks keep them. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { resolveZones } from '../../../src-main/scenarios/language/zones.ts';
import { parseScenario, readScenario } from '../../../src-main/scenarios/scenario.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { runCli } from '../harness/run-cli.ts';
import { listFailures, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

/** With the leader n3, a write takes 120 ms from the clients and 80 ms to n2. */
const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Three zones
cluster:
  nodes: 3
  profile: etcd
  zones:
    nodes: { a: 1, b: 1, c: 1 }
    roundTrips: { a: { b: 100ms, c: 120ms }, b: { c: 80ms } }
    clients: a
workload: { sendTo: leader }
steps:
  - transfer: n3
  - heal: all
  - workload: { clients: 3 }
  - wait: { operations: 15 }
  - end: run
expect: [{ noFinding: true }]`;
const WRITE_MS = 200;

function readLastInvokeMs(trace: string): number {
  const database = openDatabase(trace, { readonly: true });
  const atMs = database.prepare("SELECT max(at_ns) / 1000000 FROM event WHERE kind = 'invoke'").pluck().get();
  database.close();
  return Number(atMs);
}

function readFirstElectionReason(trace: string): unknown {
  const database = openDatabase(trace, { readonly: true });
  const reason = database
    .prepare("SELECT body ->> '$.reason' FROM event WHERE kind = 'role' ORDER BY at_ns")
    .pluck()
    .get();
  database.close();
  return reason;
}

/** Expects that the fastest write took the time of the zones. A busy machine can only add to that. */
function expectWritesThroughLeader(trace: string): void {
  const database = openDatabase(trace, { readonly: true });
  const writes = database
    .prepare(
      `SELECT (done.at_ns - begun.at_ns) / 1e6 AS ms, done.body ->> '$.node' AS node FROM event done, event begun
      WHERE done.kind = 'complete' AND begun.kind = 'invoke' AND done.body ->> '$.outcome' = 'ok'
        AND done.body ->> '$.operation' = begun.body ->> '$.operation' ORDER BY ms`,
    )
    .all() as { ms: number; node: string }[];
  database.close();
  expect(new Set(writes.map(({ node }) => node))).toEqual(new Set(['n3']));
  expect(writes[0]?.ms).toBeGreaterThan(0.98 * WRITE_MS);
  expect(writes[0]?.ms).toBeLessThan(1.2 * WRITE_MS);
}

it(
  'Zones delay the writes of a real etcd, whose leader is placed',
  { timeout: SCENARIO_MS_MAX },
  async (context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const { result } = await folder.run(folder.write('etcd.yaml', SCENARIO), ['--system', 'etcd'], 'etcd');
    expect(listFailures(result)).toEqual([]);
    expectWritesThroughLeader(folder.trace('etcd'));
  },
);

it('A fork on real processes keeps the zones of a simulated run', { timeout: SCENARIO_MS_MAX }, async () => {
  const { result } = await folder.run(folder.write('lab.yaml', SCENARIO), ['--engine', 'simulation'], 'lab');
  expect(listFailures(result)).toEqual([]);
  const atMs = readLastInvokeMs(folder.trace('lab')) - 2 * WRITE_MS;
  const flags = ['--at', `${atMs}ms`, '--engine', 'process', '--for', '2s', '--trace', folder.trace('fork')];
  expect(await runCli('fork', folder.trace('lab'), ...flags)).toMatchObject({ code: 0 });
  // A timer that fires while the fork starts can elect another leader.
  expect(readFirstElectionReason(folder.trace('fork'))).toBe('an operator requested an election');
  expectWritesThroughLeader(folder.trace('fork'));
  const generated = path.join(folder.path, 'generated.yaml');
  await runCli('trace', 'scenario', folder.trace('lab'), '--out', generated);
  expect(resolveZones(readScenario(generated).scenario.cluster)).toEqual(
    resolveZones(parseScenario('lab.yaml', SCENARIO).cluster),
  );
});
