/**
 * Opens traces that earlier versions recorded (`test/golden/traces`), and compares query results with those
 * stored at the time.
 */
import {
  chmodSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { unpackTrace } from '../../../src-main/exchange/qlab/unpack-trace.ts';
import { migrateTraceDatabase, getSchemaForVersion } from '../../../src-main/trace/migrate/migrate.ts';
import { AvailabilityTracker } from '../../../src-main/trace/model/elections/availability-tracker.ts';
import type { QueryResult, QueryName, QueryParams } from '../../../src-main/trace/model/queries/queries.ts';
import type { LaneSegment } from '../../../src-main/trace/model/queries/timeline-rows.ts';
import type { ElectionRow } from '../../../src-main/trace/model/queries/rows.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { fileNeedsMigration } from '../../../src-main/trace/reader/check-trace-file.ts';
import { verifyTrace } from '../../../src-main/trace/reader/verify.ts';
import { getProcessIdentityToken } from '../../../src-main/runtime/liveness.ts';
import { SCHEMA_VERSION } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { migrateExternalTrace } from '../../../src-main/trace/writer/migrate-external.ts';
import { expectSqlToAgree } from './elections/independent-sql.ts';

const GOLDEN = resolve(import.meta.dirname, '../../golden/traces');

interface Asked {
  query: QueryName;
  params: QueryParams<QueryName>;
  answer: unknown;
}

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'migration-'));
  file = join(folder, 'v1.qlab');
  copyFileSync(join(GOLDEN, 'v1.qlab'), file);
});
afterEach(() => {
  vi.restoreAllMocks();
  chmodSync(folder, 0o700);
  rmSync(folder, { recursive: true });
});

/**
 * Simulates a power loss during a migration: half of the file is rewritten, and the rollback journal still
 * exists.
 */
function interruptMigration(): void {
  const before = readFileSync(file);
  const database = openDatabase(file);
  // With syncing off, SQLite's rollback journal is already usable before the transaction commits, so the test
  // can copy it.
  database.pragma('synchronous = OFF');
  database.exec('BEGIN');
  migrateTraceDatabase(database);
  const journal = readFileSync(`${file}-journal`);
  database.exec('COMMIT');
  database.close();
  const half = before.length / 2 - ((before.length / 2) % 4_096);
  writeFileSync(file, Buffer.concat([readFileSync(file).subarray(0, half), before.subarray(half)]));
  writeFileSync(`${file}-journal`, journal);
}

/**
 * Removes what may differ between versions from a query result: the schema version, the file size, the order
 * of lanes that start together, and the time at which a leader was lost, which earlier versions computed
 * incorrectly.
 */
function comparable(query: QueryName, answer: unknown): unknown {
  if (query === 'elections')
    return (answer as { elections: ElectionRow[] }).elections.map(
      ({ number, term, leader, previousLeader, electedNs, firstCommitNs, event }) => ({
        number,
        term,
        leader,
        previousLeader,
        electedNs,
        firstCommitNs,
        event,
      }),
    );
  // Earlier versions mixed reads with writes, over the whole trace.
  if (query === 'latencies') return {};
  // Earlier versions left out some of the lost messages.
  if (query === 'traffic') {
    const traffic = answer as QueryResult<'traffic'>;
    return { ...traffic, haze: traffic.haze.map((link) => ({ ...link, lost: [] })) };
  }
  if (query === 'info') return { ...(answer as object), schemaVersion: 0, fileBytes: 0 };
  if (query !== 'lanes') return answer;
  const { segments } = answer as { segments: LaneSegment[] };
  return segments.map((segment) => JSON.stringify(segment)).sort();
}

/** Removes the durations from sentences, because earlier versions rounded them differently. */
function withoutDurations(answer: unknown): unknown {
  return JSON.parse(JSON.stringify(answer), (key, value: unknown) =>
    key === 'text' && typeof value === 'string' ? value.replaceAll(/[\d.,]+ (?:ns|µs|ms|s)\b/g, '') : value,
  );
}

describe.each([1, 2, 3, 4])('a trace of version %i', (version) => {
  it('returns the same query results as when it was recorded', () => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    const asked = JSON.parse(readFileSync(join(GOLDEN, `v${version}.answers.json`), 'utf8')) as Asked[];
    const trace = openTrace(file);
    expect(trace.query('info', {}).schemaVersion).toBe(SCHEMA_VERSION);
    for (const { query, params, answer } of asked) {
      const now = withoutDurations(trace.query(query, params as never));
      expect(comparable(query, now), `${query} ${JSON.stringify(params)}`).toMatchObject(
        comparable(query, withoutDurations(answer)) as object,
      );
    }
    trace.close();
    expect(asked.length).toBeGreaterThan(40);
  });

  it('has the current schema after migration, stays a single file, and keeps its bookmarks', () => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    openTrace(file).close();
    const database = openDatabase(file, { readonly: true });
    const objects = database.prepare('SELECT name, sql FROM sqlite_schema WHERE sql IS NOT NULL').raw().all();
    const bookmarks = database
      .prepare('SELECT id, at_ns, event, title, note, created_at FROM bookmark')
      .all();
    expect(database.pragma('user_version', { simple: true })).toBe(SCHEMA_VERSION);
    database.close();
    expect(new Map(objects as [string, string][])).toEqual(getSchemaForVersion(SCHEMA_VERSION));
    const made = { note: '', created_at: '2026-01-01T00:00:00.000Z' };
    expect(bookmarks).toMatchObject([
      { at_ns: 300_000_000, event: 'n2/1/4', title: 'Here it began', ...made },
      { at_ns: 500_000_000, event: null, title: 'and here', ...made },
    ]);
    expect(readdirSync(folder)).toEqual(['v1.qlab']);
  });

  it('has the same densities, lanes and marks that the current recorder writes', () => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    openTrace(file).close();
    const database = openDatabase(file, { readonly: true });
    const number = (sql: string): unknown => database.prepare(sql).pluck().get();
    expect(number('SELECT sum(events) FROM density WHERE slot_ns = 1000000')).toBe(
      number('SELECT count(*) FROM event'),
    );
    expect(number('SELECT sum(messages) FROM density WHERE slot_ns = 1000000000')).toBe(
      number('SELECT messages FROM run'),
    );
    expect(number('SELECT sum(invoked) FROM operation_density WHERE slot_ns = 100000000')).toBe(
      number('SELECT operations FROM run'),
    );
    expect(
      number(
        "SELECT sum(json_extract(l.value, '$[3]')) FROM link_density, json_each(links) l WHERE slot_ns = 500000000000",
      ),
    ).toBe(number("SELECT count(*) FROM message WHERE fate IN ('lost', 'dropped') AND sent_ns IS NOT NULL"));
    for (const [column, kind, field] of [
      ['appended', 'append', 'last'],
      ['committed', 'commit', 'to'],
    ] as const) {
      const counted = database.prepare(
        `SELECT slot, node.key, node.value FROM log_density, json_each(${column}) AS node WHERE slot_ns = 10000000 ORDER BY 1, 2`,
      );
      const happened = database.prepare(
        `SELECT at_ns / 10000000, source, max(body ->> '$.${field}') FROM event WHERE kind = '${kind}' GROUP BY 1, 2 ORDER BY 1, 2`,
      );
      expect(counted.raw().all()).toEqual(happened.raw().all());
    }
    database.close();
  });
});

describe('a trace of version 2 that is still being recorded', () => {
  it('is not migrated until the run has ended', () => {
    copyFileSync(join(GOLDEN, 'v2.qlab'), file);
    const database = openDatabase(file);
    const recording = "UPDATE run SET status = 'recording', recorder_pid = ?, recorder_token = ?";
    database.prepare(recording).run(process.pid, getProcessIdentityToken());
    expect(() => openTrace(file)).toThrow(
      /is being recorded by an earlier version of Quorum Lab\. Open it after/,
    );
    expect(database.pragma('user_version', { simple: true })).toBe(2);
    database.exec("UPDATE run SET status = 'complete'");
    database.close();
    openTrace(file).close();
  });
});

describe('a trace of version 6', () => {
  it('opens with its coverage and the times at which the nodes applied and lifted its fault', () => {
    copyFileSync(join(GOLDEN, 'v6.qlab'), file);
    const trace = openTrace(file);
    expect(trace.query('info', {}).coverage).toMatchObject({ clients: 'full', times: 'exact' });
    expect(trace.query('faults', {}).faults).toMatchObject([
      { appliedNs: 1_688_752_903, liftedNs: 2_183_010_812 },
    ]);
    trace.close();
    expect(expectSqlToAgree(file)).toMatchObject([{ from_ns: 1_690_431_612, to_ns: 2_138_041_355 }]);
  });
});

describe.each([5, 6])('a trace of version %i', (version) => {
  it.each([
    ["UPDATE event SET body = '{oops' WHERE kind = 'commit'"],
    ["UPDATE event SET body = json_remove(body, '$.parameters') WHERE kind = 'fault-started'"],
    ["UPDATE event SET body = json_remove(body, '$.nodes') WHERE kind = 'run-started'"],
  ])('still opens with a damaged event, and says that its elections are outdated: %s', (damage) => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    openDatabase(file).exec(`UPDATE leaderless SET from_ns = 1; ${damage}`).close();
    const trace = openTrace(file);
    expect(trace.query('leaderless', {}).leaderless).toMatchObject([{ fromNs: 1 }]);
    expect(trace.query('info', {}).hasOutdatedElections).toBe(true);
    trace.close();
  });

  it('stays at its version if the detection of elections fails without any damage', () => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    vi.spyOn(AvailabilityTracker.prototype, 'feed').mockImplementation(() => {
      throw new TypeError('a bug in the detector');
    });
    const database = openDatabase(file);
    expect(() => migrateTraceDatabase(database)).toThrow('a bug in the detector');
    expect(database.pragma('user_version', { simple: true })).toBe(version);
    database.close();
  });

  it('has its elections detected once', () => {
    copyFileSync(join(GOLDEN, `v${version}.qlab`), file);
    const feed = vi.spyOn(AvailabilityTracker.prototype, 'feed');
    const trace = openTrace(file);
    expect(feed.mock.calls.filter(([{ kind }]) => kind === 'run-started')).toHaveLength(1);
    expect(trace.query('info', {})).not.toHaveProperty('hasOutdatedElections');
    trace.close();
  });
});

describe('a trace whose leader stalled on its disk', () => {
  it.each(['v6-stall.qlab.gz', 'v7.qlab.gz'])(
    'counts the election from the start of the stall: %s',
    async (name) => {
      const out = join(folder, 'unpacked.qlab');
      await unpackTrace({ file: join(GOLDEN, name), name, out, part: `${out}.part` }, () => undefined);
      const trace = openTrace(out);
      // Version 6 stored a detection time of 0.
      expect(trace.query('elections', {}).elections[1]).toMatchObject({
        lostNs: 357_466_193,
        detectionMs: 157.24952,
      });
      trace.close();
      expectSqlToAgree(out);
    },
  );
});

it.each(['v10-slow-disk.qlab.gz', 'v11.qlab.gz'])(
  '%s has no stall for its slow disk, and one failover for leaders that never committed',
  async (name) => {
    const out = join(folder, 'unpacked.qlab');
    await unpackTrace({ file: join(GOLDEN, name), name, out, part: `${out}.part` }, () => undefined);
    const trace = openTrace(out);
    const startsNs = trace.query('elections', {}).elections.map(({ startedNs }) => startedNs);
    expect(trace.query('outages', {}).outages).toEqual([
      { kind: 'leaderless', fromNs: 6_285_148_398, toNs: null },
    ]);
    expect(startsNs.slice(1)).toEqual(Array(3).fill(6_285_148_398));
    trace.close();
  },
);

it.each([
  [
    'v11-idle-leader.qlab.gz',
    [{ kind: 'leaderless', fromNs: 101_728_926, toNs: 235_798_980 }],
    [null, 2_019.999999],
  ],
  ['v12.qlab.gz', [{ kind: 'leaderless', fromNs: 101_728_926, toNs: 235_798_980 }], [null, 2_019.999999]],
  ['v11-cut-off-proposer.qlab.gz', [], []],
  [
    'v11-compare-and-set.qlab.gz',
    [{ kind: 'leaderless', fromNs: 223_586_364, toNs: 439_513_165 }],
    [null, 224.308283],
  ],
])(
  '%s counts only the waits of the cluster as outages, and every answer to a client',
  async (name, outages, waitsMs) => {
    const out = join(folder, 'unpacked.qlab');
    await unpackTrace({ file: join(GOLDEN, name), name, out, part: `${out}.part` }, () => undefined);
    const trace = openTrace(out);
    expect(trace.query('outages', {}).outages).toEqual(outages);
    expect(trace.query('elections', {}).elections.map(({ downtimeMs }) => downtimeMs)).toEqual(waitsMs);
    trace.close();
  },
);

it.each([
  ['v11-ballot-reused.qlab.gz', 0],
  ['v11-learns-by-index.qlab.gz', 1],
])('%s keeps %i findings about its disks, as many as are true', async (name, count) => {
  const out = join(folder, 'unpacked.qlab');
  await unpackTrace({ file: join(GOLDEN, name), name, out, part: `${out}.part` }, () => undefined);
  const trace = openTrace(out);
  const { findings } = trace.query('findings', {});
  expect(findings.filter(({ event }) => event === null)).toHaveLength(count);
  expect(findings.length).toBeGreaterThan(count);
  trace.close();
});

describe('a trace of version 5', () => {
  it('whose leader was paused in the nanosecond of its election gets the right leaderless time, and keeps its events', () => {
    copyFileSync(join(GOLDEN, 'v5.qlab'), file);
    const rows = (sql: string): unknown[] => {
      const database = openDatabase(file, { readonly: true });
      const all = database.prepare(sql).all();
      database.close();
      return all;
    };
    const kept = [
      "SELECT key, source, incarnation, seq, at_ns, step, cause, kind, term, json_remove(body, '$.reasonCode') FROM event",
      'SELECT id, type, targets, parameters, from_ns, to_ns, event FROM fault',
    ];
    const before = kept.map(rows);
    const length = 'SELECT round((to_ns - from_ns) / 1e6, 1) AS ms FROM leaderless';
    expect(rows(length)).toEqual([{ ms: 3.7 }]);
    openTrace(file).close();
    expect(rows(length)).toEqual([{ ms: 183.1 }]);
    expect(kept.map(rows)).toEqual(before);
    expect(rows("SELECT key FROM event WHERE body ->> '$.reasonCode' = 'election-timeout'")).toHaveLength(2);
    expectSqlToAgree(file);
  });
});

describe('a trace of version 4', () => {
  it('has the contents and ballots of every Paxos log after migration', () => {
    copyFileSync(join(GOLDEN, 'v4-paxos.qlab'), file);
    const trace = openTrace(file);
    const { logs } = { logs: trace.query('logs', { atNs: 2_000e6, count: 100 }) };
    expect(logs.commands.filter((command) => command !== null).length).toBeGreaterThan(2);
    for (const { cells, ballots } of logs.nodes)
      expect(ballots?.map((ballot) => ballot !== null)).toEqual(cells.map((term) => term !== null));
    trace.close();
    const database = openDatabase(file, { readonly: true });
    const state = database.prepare(
      'SELECT node, first, last, term, ballot FROM entry WHERE to_ns IS NULL ORDER BY node, first',
    );
    const held = state.all() as { node: string; first: number; last: number; term: number; ballot: number }[];
    database.close();
    expect(held.every(({ term, ballot }) => ballot >= term)).toBe(true);
    for (const { node, cells } of logs.nodes)
      for (const [at, term] of cells.entries()) {
        const index = logs.firstIndex + at;
        const row = held.find((one) => one.node === node && one.first <= index && one.last >= index);
        expect(row?.term ?? null, `${node}, slot ${index}`).toBe(term);
      }
  });
});

describe('a trace of version 3', () => {
  it('has the full leaderless time after migration, not only the time since the first candidacy', () => {
    copyFileSync(join(GOLDEN, 'v3.qlab'), file);
    const trace = openTrace(file);
    const [, second] = trace.query('elections', {}).elections;
    const [cut] = trace.query('faults', {}).faults;
    expect(cut).toMatchObject({ type: 'partition', fromNs: 600e6 });
    expect(second).toMatchObject({
      previousLeader: 'n3',
      leader: 'n2',
      lostNs: 600e6,
      detectionMs: 195.811762,
    });
    expect(trace.query('leaderless', {}).leaderless).toEqual([
      { leader: 'n3', fromNs: 600e6, toNs: second?.firstCommitNs, endedBy: 'commit', election: 2 },
      // The leader was paused for this period, and no client wrote.
      { leader: 'n2', fromNs: 1_700e6, toNs: 1_760e6, endedBy: 'quorum', election: null },
    ]);
    trace.close();
  });
});

describe('a trace of version 1', () => {
  it('is left unchanged and read from a migrated copy if it is external', () => {
    const trace = openTrace(file, { foreign: true });
    expect(trace.query('info', {}).schemaVersion).toBe(SCHEMA_VERSION);
    trace.close();
    for (const part of ['pages', 'forms'] as const)
      expect(verifyTrace(file, part, () => undefined)).toEqual([]);
    expect(readFileSync(file).equals(readFileSync(join(GOLDEN, 'v1.qlab')))).toBe(true);
    expect(readdirSync(folder)).toEqual(['v1.qlab']);
  });

  it('is left unchanged and read from a migrated copy if it is read-only', () => {
    chmodSync(file, 0o444);
    const trace = openTrace(file);
    expect(trace.query('info', {}).schemaVersion).toBe(SCHEMA_VERSION);
    trace.close();
    chmodSync(file, 0o644);
    expect(readFileSync(file).equals(readFileSync(join(GOLDEN, 'v1.qlab')))).toBe(true);
    expect(readdirSync(folder)).toEqual(['v1.qlab']);
  });

  it('recovers from an interrupted migration, even if it is external', () => {
    interruptMigration();
    const trace = openTrace(file, { foreign: true });
    expect(trace.query('info', {}).schemaVersion).toBe(SCHEMA_VERSION);
    expect(trace.query('bookmarks', {}).bookmarks).toHaveLength(2);
    trace.close();
    for (const part of ['pages', 'forms'] as const)
      expect(verifyTrace(file, part, () => undefined)).toEqual([]);
    expect(readdirSync(folder)).toEqual(['v1.qlab', 'v1.qlab-journal']);
    // The file still needs migration, even though its header already shows the current version.
    expect(fileNeedsMigration(file)).toBe(true);
    migrateExternalTrace(file);
    expect(fileNeedsMigration(file)).toBe(false);
    expect(verifyTrace(file, 'pages', () => undefined)).toEqual([]);
    expect(readdirSync(folder)).toEqual(['v1.qlab']);
  });

  it('is rejected if its tables do not match version 1', () => {
    const database = openDatabase(file);
    database.exec('ALTER TABLE density ADD COLUMN more INTEGER');
    database.close();
    const refusal = /is damaged: its tables do not match the trace schema/;
    expect(() => openTrace(file)).toThrow(refusal);
    expect(() => openTrace(file, { foreign: true })).toThrow(refusal);
    expect(() => migrateExternalTrace(file)).toThrow(refusal);
  });
});
