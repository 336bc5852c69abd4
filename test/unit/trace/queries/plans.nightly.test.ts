/** Checks SQLite's query plans: every reader query must use an index, and never scan a long table. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { generateLongSchedule, runLongSchedule } from '../../../../src-main/simulation/long-run.ts';
import { generateMixedSchedule } from '../../../../src-main/simulation/schedule/generate.ts';
import { SimulatedEventSpoolWriter } from '../../../../src-main/bench/simulated-spools.ts';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import type { QueryName, QueryParams } from '../../../../src-main/trace/model/queries/queries.ts';
import { TraceConnection } from '../../../../src-main/trace/reader/connection.ts';
import { queryHandlers } from '../../../../src-main/trace/reader/queries/index.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import type { SqliteStatement } from '../../../../src-main/trace/sqlite.ts';
import { sampleHeader } from '../sample-run.ts';

/** Tables that grow with the run. */
const LONG_TABLES = [
  'event',
  'message',
  'operation',
  'entry',
  'keyframe',
  'lane',
  'mark',
  'density',
  'operation_density',
  'log_density',
  'link_density',
];
const EVENTS = 120_000;

let folder: string;
let trace: TraceConnection;
const asked = new Set<string>();
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'plans-'));
  const spoolFolder = join(folder, 'spool');
  mkdirSync(spoolFolder);
  const spools = new SimulatedEventSpoolWriter(spoolFolder);
  runLongSchedule(generateLongSchedule(3, EVENTS), EVENTS, (event) => spools.take(event));
  spools.close();
  const file = join(folder, 'run.qlab');
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
  await TraceRecording.make(file, spoolFolder, sampleHeader(nodes)).close('complete', null);
  trace = new TraceConnection(file);
  const { database } = trace;
  const prepare = database.prepare.bind(database);
  database.prepare = ((sql: string): SqliteStatement => {
    asked.add(sql);
    return prepare(sql);
  }) as typeof database.prepare;
  askEverything();
  database.prepare = prepare;
  await askOfPaxos();
  await askOfProposers();
});
afterAll(() => {
  trace.close();
  rmSync(folder, { recursive: true });
});

function ask<Q extends QueryName>(query: Q, params: QueryParams<Q>): unknown {
  return queryHandlers[query](trace, params);
}

/**
 * Runs every query, over time ranges wide enough to use the aggregates and narrow enough to use the events.
 */
function askEverything(): void {
  ask('info', {});
  ask('totals', {});
  ask('elections', {});
  ask('latencyParts', { fromNs: 0, toNs: 1e12, sample: 200 });
  ask('electionRounds', { election: 1 });
  ask('electionRounds', { election: 'open' });
  ask('electionMessages', { election: 2 });
  ask('catchUps', {});
  ask('keyMoments', {});
  ask('groups', {});
  ask('clientImpact', { fromNs: 1e9, toNs: 2e9 });
  ask('writeTimings', { ranges: [{ fromNs: 1e9, toNs: 2e9 }], limit: 100 });
  ask('backlog', {});
  ask('casMismatches', {});
  ask('clientMeasures', {});
  ask('faults', {});
  ask('slowSyncs', { fromNs: 0, toNs: 1e12 });
  const { durationNs } = queryHandlers.info(trace, {});
  const middle = Math.floor(durationNs / 2);
  for (const [fromNs, toNs] of [
    [0, durationNs + 1],
    [middle, middle + 1e9],
    [middle, middle + 1e6],
  ] as const) {
    const window = { fromNs, toNs };
    ask('lanes', window);
    ask('events', { ...window, limit: 10 });
    ask('events', {
      ...window,
      limit: 10,
      newestFirst: true,
      filter: { kinds: ['role', 'lease'], notable: true },
    });
    ask('events', { ...window, limit: 10, filter: { sources: ['lab'] } });
    ask('operations', { ...window, limit: 10 });
    ask('manualOperations', { limit: 10 });
    ask('operationKinds', {});
    ask('operationAtQuantile', { ...window, quantile: 0.5, writesOnly: true });
    for (const limit of [10, 100_000]) ask('messages', { ...window, limit, heartbeats: true });
    for (const buckets of [10, 1_000]) {
      ask('operationBuckets', { ...window, buckets });
      ask('commits', { ...window, buckets });
      ask('marks', { ...window, buckets });
      ask('density', { ...window, buckets });
      ask('traffic', { ...window, buckets, limit: 10, heartbeats: true });
    }
  }
  ask('stateAt', { atNs: middle });
  ask('logs', { atNs: middle, count: 20 });
  const { rows } = queryHandlers.messages(trace, { fromNs: 0, toNs: middle, limit: 1, heartbeats: false });
  const id = rows[0]?.id ?? '';
  ask('message', { id });
  ask('event', { id });
  ask('chain', { id, limit: 20 });
  for (const kind of ['event', 'message', 'election', 'fault', 'finding', 'term'] as const)
    for (const direction of ['next', 'previous'] as const) ask('step', { atNs: middle, id, kind, direction });
}

async function traceOf(protocol: 'paxos' | 'basic-paxos'): Promise<TraceConnection> {
  const schedule = generateMixedSchedule(13, { protocol });
  const file = join(folder, `${protocol}.qlab`);
  await writeSimulatedTrace(schedule, file, { ...sampleHeader([...schedule.voters]), protocol });
  const paxos = new TraceConnection(file);
  const statement = paxos.statement.bind(paxos);
  paxos.statement = (sql) => {
    asked.add(sql);
    return statement(sql);
  };
  return paxos;
}

/** Runs the queries that apply only to basic Paxos. */
async function askOfProposers(): Promise<void> {
  const paxos = await traceOf('basic-paxos');
  const { durationNs } = queryHandlers.info(paxos, {});
  const window = { fromNs: Math.floor(durationNs / 2), toNs: durationNs + 1 };
  const { ballots } = queryHandlers.ballots(paxos, { ...window, limit: 1_000 });
  for (const buckets of [10, 2_000]) queryHandlers.ballots(paxos, { ...window, limit: 1, buckets });
  queryHandlers.totals(paxos, {});
  queryHandlers.step(paxos, { atNs: window.fromNs, direction: 'next', kind: 'election' });
  queryHandlers.ballot(paxos, { ballot: ballots[0]?.ballot ?? 0, atNs: durationNs });
  paxos.close();
  expect(ballots.length).toBeGreaterThan(0);
}

/**
 * Runs the queries that apply only to runs with ballots, both while slots are undecided and after they are
 * compacted.
 */
async function askOfPaxos(): Promise<void> {
  const paxos = await traceOf('paxos');
  const { durationNs } = queryHandlers.info(paxos, {});
  for (let part = 1; part <= 20; part++)
    queryHandlers.logs(paxos, { atNs: Math.floor((durationNs * part) / 20), firstIndex: 1, count: 100 });
  for (const { term, electedNs } of queryHandlers.elections(paxos, {}).elections)
    queryHandlers.ballot(paxos, { ballot: term, atNs: electedNs + 5e6 });
  paxos.close();
  expect([...asked].some((sql) => /ballot IS NOT NULL/.test(sql))).toBe(true);
  expect([...asked].some((sql) => /'persist-completed'/.test(sql))).toBe(true);
}

describe('a reader’s queries', () => {
  it('never scan a long table', () => {
    const scanning: string[] = [];
    for (const sql of asked) {
      for (const { detail } of planOf(sql)) {
        const table = /^SCAN (\w+)/.exec(detail)?.[1];
        if (table !== undefined && LONG_TABLES.includes(table)) scanning.push(`${detail}: ${sql}`);
      }
    }
    expect(scanning).toEqual([]);
    expect(asked.size).toBeGreaterThan(30);
  });

  it('use every index of the trace, so that no index is wasted', () => {
    const plans = [...asked].flatMap((sql) => planOf(sql).map(({ detail }) => detail)).join('\n');
    const indexes = trace.database
      .prepare("SELECT name FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL")
      .pluck()
      .all() as string[];
    // Exempt two indexes, which are used by the recorder and by the query for a log entry's lifecycle.
    const others = new Set(['entry_open', 'entry_by_end']);
    for (const index of indexes)
      if (!others.has(index)) expect(plans).toMatch(new RegExp(`INDEX ${index}\\b`));
  });
});

function planOf(sql: string): { detail: string }[] {
  const values = Array.from({ length: sql.split('?').length - 1 }, () => 1);
  const plan = trace.database.prepare(`EXPLAIN QUERY PLAN ${sql}`);
  const named = Object.fromEntries([...sql.matchAll(/@(\w+)/g)].map(([, name]) => [name ?? '', 1]));
  return (Object.keys(named).length > 0 ? plan.all(named) : plan.all(...values)) as { detail: string }[];
}
