/** Checks the manual's page on the trace format against real traces. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { REASON_CODES } from '../../../src-main/consensus/reasons.ts';
import { generateLongSchedule, runLongSchedule } from '../../../src-main/simulation/long-run.ts';
import { SimulatedEventSpoolWriter } from '../../../src-main/bench/simulated-spools.ts';
import { EVENT_KINDS } from '../../../src-main/trace/model/events.ts';
import { TABLE_DOCS } from '../../golden/docs/reference/schema-docs.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { APPLICATION_ID, SCHEMA_VERSION, getExpectedSchemaObjects } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import type { SqliteDatabase } from '../../../src-main/trace/sqlite.ts';
import { queriesIn, sqlIn } from '../../golden/docs/sql.ts';
import { TIMES, electWithPreVote, writeMembershipRun } from './membership-run.ts';
import { MS, elect, replicate, sampleHeader, startNode, writeSampleRun } from './sample-run.ts';
import type { SampleRun } from './sample-run.ts';

const page = readFileSync(resolve(import.meta.dirname, '../../../resources/docs/trace-format.md'), 'utf8');
const [, configurations, compacted] = queriesIn('figures').map(({ sql }) => sql);

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** Columns that are null when nothing went wrong. */
const MAY_BE_EMPTY = new Set(['status_reason', 'error', 'type', 'reason']);

let folder: string;
let database: SqliteDatabase;
/** A run in which membership changes. */
let changed: SqliteDatabase;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'format-'));
  const run = writeSampleRun(folder);
  // n2 is paused twice. The second time, n3 takes over and later steps down for n1, which then stops.
  run.at(900).record('lab', { kind: 'process-paused', node: 'n2' });
  run.at(910).record('lab', { kind: 'process-resumed', node: 'n2' });
  run.at(950).record('lab', { kind: 'process-paused', node: 'n2' });
  elect(run.at(1_100), 'n3', 'n1', 4, 3);
  run.at(1_110).record('lab', { kind: 'process-resumed', node: 'n2' });
  run
    .at(1_111)
    .record('n2', { kind: 'role', from: 'leader', to: 'follower', term: 4, reason: 'term 4 is ahead' });
  replicate(run.at(1_120), 'n3', ['n1'], 4, 9);
  run
    .at(1_150)
    .record('n3', { kind: 'role', from: 'leader', to: 'follower', term: 5, reason: 'term 5 is ahead' });
  elect(run.at(1_145), 'n1', 'n3', 5, 4);
  run
    .at(1_160)
    .record('lab', { kind: 'fault-started', fault: 'f2', type: 'stop', targets: ['n1'], parameters: {} });
  run.record('n1', { kind: 'node-stopped', reason: 'asked to' });
  startNode(run.at(1_170), 'n1', 3, 5, 9, 9);
  elect(run.at(1_300), 'n2', 'n3', 6, 5);
  replicate(run.at(1_320), 'n2', ['n3'], 6, 10);
  run.close();
  const file = join(folder, 'run.qlab');
  await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
  database = openDatabase(file, { readonly: true });
  mkdirSync(join(folder, 'membership'));
  const membership = writeMembershipRun(join(folder, 'membership'));
  // n2 starts a pre-vote for term 3 both before and after the leader, n4, is killed. n3 starts its pre-vote
  // last and wins.
  preCandidacy(membership.at(2_100), 'n2', 2);
  membership
    .at(2_105)
    .record('n2', { kind: 'role', from: 'pre-candidate', to: 'follower', term: 2, reason: 'n4 leads' });
  membership
    .at(2_200)
    .record('lab', { kind: 'fault-started', fault: 'f1', type: 'kill', targets: ['n4'], parameters: {} });
  preCandidacy(membership.at(2_300), 'n2', 2);
  electWithPreVote(membership.at(2_320), 'n3', 'n2', 3);
  membership.close();
  const other = join(folder, 'membership', 'run.qlab');
  await TraceRecording.start(other, membership.spoolFolder, sampleHeader()).close('complete', 'over');
  changed = openDatabase(other, { readonly: true });
});
function preCandidacy(run: SampleRun, node: string, term: number): void {
  run.record(node, {
    kind: 'role',
    from: 'follower',
    to: 'pre-candidate',
    term,
    reason: 'election timeout',
  });
}
afterAll(() => {
  database.close();
  changed.close();
  rmSync(folder, { recursive: true });
});

describe('the ten example queries in the manual', () => {
  const queries = queriesIn('ten-queries').map(({ title, sql }): [title: string, sql: string] => [
    title,
    sql,
  ]);
  let folderOfRun: string;
  let long: SqliteDatabase;
  beforeAll(async () => {
    folderOfRun = mkdtempSync(join(tmpdir(), 'ten-queries-'));
    const spoolFolder = join(folderOfRun, 'spool');
    mkdirSync(spoolFolder);
    const spools = new SimulatedEventSpoolWriter(spoolFolder);
    runLongSchedule(generateLongSchedule(8, 80_000), 80_000, (event) => spools.take(event));
    spools.close();
    const file = join(folderOfRun, 'run.qlab');
    await TraceRecording.make(file, spoolFolder, sampleHeader(NODES)).close('complete', null);
    long = openDatabase(file, { readonly: true });
  });
  afterAll(() => {
    long.close();
    rmSync(folderOfRun, { recursive: true });
  });

  it('are all found', () => {
    expect(queries).toHaveLength(10);
  });

  it.each(queries)('return rows in any SQLite shell: %s', (_title, sql) => {
    // The JSON arrow operators need SQLite 3.38, and many systems have an older version.
    expect(sql).not.toContain('->');
    const rows = long.prepare(sql).all() as Record<string, unknown>[];
    expect(rows.length).toBeGreaterThan(0);
    for (const column of Object.keys(rows[0] ?? {}))
      if (!MAY_BE_EMPTY.has(column))
        expect(
          rows.some((row) => row[column] !== null),
          column,
        ).toBe(true);
  });

  it('list a second without operations, so that a chart shows the outage', () => {
    const [, sql] = queries.find(([title]) => title === 'Operations per second:');
    const trace = openDatabase(':memory:');
    trace.exec(`CREATE TABLE event (kind);
      CREATE TABLE operation_density (slot_ns, slot, invoked, acknowledged, failed, unknown, max_ns)`);
    const acknowledged = () =>
      trace
        .prepare(sql)
        .all()
        .map((row) => [row.second, row.acknowledged]);
    expect(acknowledged()).toEqual([]);
    trace.exec('INSERT INTO operation_density VALUES (1e9, 2, 5, 5, 0, 0, 1), (1e9, 4, 7, 7, 0, 0, 1)');
    expect(acknowledged()).toEqual([
      [2, 5],
      [3, 0],
      [4, 7],
    ]);
    trace.exec("INSERT INTO event VALUES ('forgotten')");
    expect(acknowledged()).toEqual([
      [2, 5],
      [3, null],
      [4, 7],
    ]);
    trace.close();
  });

  it('agree with the tables and with each other', () => {
    const rows = queries.map(([, sql]) => long.prepare(sql).all() as Record<string, number | string>[]);
    const [run, elections, lanes, messages, , slowest, seconds, writes, , chain] = rows;
    const sum = (of: Record<string, number | string>[] | undefined, column: string): number =>
      (of ?? []).reduce((total, row) => total + Number(row[column]), 0);
    expect(sum(messages, 'sent')).toBe(run?.[0]?.['messages']);
    expect(sum(seconds, 'invoked')).toBe(run?.[0]?.['operations']);
    expect(elections?.length).toBeGreaterThan(1);
    expect(new Set(lanes?.map((row) => row['node']))).toEqual(new Set(NODES));
    expect(writes?.map((row) => row['node'])).toEqual(NODES);
    const took = slowest?.map((row) => Number(row['took_ms'])) ?? [];
    expect(took).toEqual([...took].sort((a, b) => b - a));
    expect(chain?.[0]?.['kind']).toBe('role');
    expect(chain?.length).toBeGreaterThan(3);
  });
});

describe('the manual’s page on the trace format', () => {
  const computedFrom = (trace: SqliteDatabase): Record<string, number | string>[] => {
    if (trace.prepare("SELECT 1 FROM temp.sqlite_master WHERE name = 'change'").get() === undefined)
      trace.exec(sqlIn('who-could-commit') + sqlIn('elections'));
    return trace.prepare(recordedSql.replace('FROM election', 'FROM elected')).all() as Record<
      string,
      number | string
    >[];
  };
  const recordedSql = `SELECT number, term, leader, previous_leader, lost_ns, started_ns, first_candidacy_ns, elected_ns,
    first_commit_ns, detection_ms, campaign_ms, first_commit_ms, split_votes, event FROM election ORDER BY number`;

  it('has SQL that derives the recorded elections from the events', () => {
    const computed = computedFrom(database);
    const recorded = database.prepare(recordedSql).all();
    expect(recorded).toHaveLength(5);
    expect(computed).toEqual(recorded);
  });

  it('has SQL that derives the recorded leaderless periods from the events', () => {
    computedFrom(database);
    const recorded = database
      .prepare('SELECT from_ns, to_ns, leader, ended_by, election FROM leaderless ORDER BY from_ns')
      .all();
    expect(database.prepare(sqlIn('leaderless')).all()).toEqual(recorded);
    expect(recorded.length).toBeGreaterThan(3);
  });

  it('also derives elections with PreVote, where detection ends at the first pre-vote', () => {
    const recorded = changed.prepare(recordedSql).all() as Record<string, number | string>[];
    expect(computedFrom(changed)).toEqual(recorded);
    expect(
      recorded.map(({ leader, started_ns, first_candidacy_ns }) => [leader, started_ns, first_candidacy_ns]),
    ).toEqual([
      // One row per election. For n1, timing starts at 15 ms, when two of the three voters were up. For n4,
      // the old leader told it to start an election, and lost its quorum as a result. For n3, detection ends
      // when n2 starts the first pre-vote after n4 was lost.
      ['n1', 15 * MS, 150 * MS],
      ['n4', (TIMES.elected - 7) * MS, (TIMES.elected - 10) * MS],
      ['n3', 2_200 * MS, 2_300 * MS],
    ]);
  });

  it('has SQL that lists when each configuration was adopted and committed, and which entries were compacted', () => {
    const rows = changed.prepare(configurations ?? '').all() as Record<string, unknown>[];
    expect(rows.map(({ entry, voters, learners }) => [entry, voters, learners])).toEqual([
      [13, '["n1","n2","n3"]', '["n4"]'],
      [14, '["n2","n3","n4"]', '[]'],
      [15, '["n2","n3","n4"]', '[]'],
    ]);
    expect(rows[1]).toMatchObject({
      outgoing: '["n1","n2","n3"]',
      adopted_ns: TIMES.joint * MS,
      committed_ns: (TIMES.joint + 5) * MS,
    });
    expect(changed.prepare(compacted ?? '').all()).toEqual([{ node: 'n1', entries: 10, times: 1 }]);
  });

  it('states the application id and the schema version', () => {
    expect(page).toContain(String(APPLICATION_ID));
    expect(page).toContain(`| ${SCHEMA_VERSION}, the version of this format`);
  });

  it('documents exactly the columns that a trace has', () => {
    const columns = [...getExpectedSchemaObjects()]
      .filter(([, statement]) => statement.startsWith('CREATE TABLE'))
      .map(([table]) => {
        const names = database
          .prepare('SELECT name FROM pragma_table_info(?)')
          .pluck()
          .all(table) as string[];
        return [table, names.filter((name) => name !== 'key' && !name.startsWith('slot')).sort()];
      });
    const told = Object.entries(TABLE_DOCS).map(([table, words]) => [
      table,
      Object.keys(words.columns).sort(),
    ]);
    expect(Object.fromEntries(told)).toEqual(Object.fromEntries(columns));
  });

  it('has a row for every kind of event', () => {
    for (const kind of EVENT_KINDS) expect(page).toContain(`\n| \`${kind}\` `);
  });
});

it('the page lists every reason code', () => {
  const section = page.split('### Reason codes')[1].split('\n#')[0];
  expect(section.match(/(?<=^\| `)[a-z-]+(?=`)/gm).toSorted()).toEqual(REASON_CODES.toSorted());
});
