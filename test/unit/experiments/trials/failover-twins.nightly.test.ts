/**
 * Compares every route to the measures of a failover on generated trials: the collector, the SQL of the
 * measures, the tables `election` and `leaderless`, and the `costs` query.
 */
import { copyFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { readMeasuresFromTrace } from '../../../../src-main/experiments/measures/from-trace.ts';
import { MEASURES_BY_ID } from '../../../../src-main/experiments/measures/measures.ts';
import type { MeasuredValue } from '../../../../src-main/experiments/measures/measured-value.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { recordSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { ElectionTableWriter } from '../../../../src-main/trace/recorder/election-rows.ts';
import { openDatabase, type SqliteDatabase } from '../../../../src-main/trace/sqlite.ts';
import { sized } from '../../../support/full-size.ts';
import { Random } from '../../../twins/random.ts';
import { ExchangeFolder, withTrace } from '../../exchange/exchange-helpers.ts';
import { expectSqlToAgree } from '../../trace/elections/independent-sql.ts';
import { MEASURE_VIEWS_SQL } from '../../../../src-main/experiments/measures/sql.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const COLLECTED = [...MEASURES_BY_ID.values()]
  .filter(({ isUntraced, id }) => isUntraced && !id.startsWith('read'))
  .map(({ id }) => id);
const END_NS = `SELECT coalesce(min(at_ns), (SELECT duration_ns FROM run)) FROM event
  WHERE kind = 'operator' AND body ->> '$.command.kind' = 'end'`;
const TIMEOUTS_MS = [
  [10, 12],
  [12, 24],
  [12, 14],
  [40, 41],
  [40, 80],
] as const;

function generateExperiment(seed: number): string {
  const random = new Random(seed);
  const pick = <T>(...choices: readonly T[]): T => random.pick(choices);
  const protocol = pick('raft', 'raft', 'paxos');
  const [min, max] = pick(...TIMEOUTS_MS);
  const timers = { electionTimeoutMs: { min, max }, heartbeatMs: min / pick(2, 4) };
  const options = {
    checkQuorum: pick(true, false),
    overlapPersistence: pick(true, false),
    ...(protocol === 'raft' && { preVote: pick(true, false) }),
  };
  const fault = (): object => ({
    after: `${2 * max}ms to ${3 * max}ms`,
    refused: 'allowed',
    ...pick<object>(
      { kill: 'leader' },
      { kill: 'leader' },
      { pause: 'leader', for: `${pick(0.5, 3) * min}ms` },
      { partition: { isolate: 'leader' }, for: `${pick(0.5, 3) * min}ms` },
      { slowDisk: { node: pick('leader', 'all'), write: `${3 * max}ms` }, for: `${4 * max}ms` },
      { delay: { on: 'of leader', by: `${3 * max}ms` } },
      { campaign: 'follower' },
      ...(protocol === 'raft' ? [{ transfer: 'follower' }] : []),
    ),
  });
  const steps = [
    {
      delay: {
        on: 'all',
        by: { uniform: { min: '0ms', max: `${pick(0.1, 0.5, 1) * min}ms` } },
        messages: protocol === 'raft' ? 'RequestVoteReply' : 'Promise',
      },
    },
    { options: timers },
    ...pick([fault()], [fault(), fault()]),
    ...pick<object[]>(
      [{ wait: 'leader elected', within: `${8 * max}ms` }, { end: 'run' }],
      [{ after: `0ms to ${6 * max}ms`, end: 'run' }],
    ),
  ];
  return JSON.stringify({
    format: 'quorum-lab/experiment',
    version: 1,
    title: `Generated ${seed}`,
    seed,
    trials: 100,
    scenario: {
      cluster: {
        nodes: pick(3, 5),
        protocol,
        profile: 'raft-paper',
        options: { ...options, heartbeatMs: timers.heartbeatMs, electionTimeoutMs: { min: 30, max: 90 } },
      },
      workload: { clients: 2, perSecond: pick(20, 300) },
      steps,
    },
    measures: COLLECTED,
  });
}

/** Copies a trace without the shutdown that follows the trial, and computes its tables again. */
function copyUpToEnd(file: string): string {
  const copy = folder.file('qlab');
  copyFileSync(file, copy);
  const database = openDatabase(copy);
  database.exec(`DELETE FROM event WHERE at_ns > (${END_NS})`);
  new ElectionTableWriter(database).finish();
  database.close();
  return copy;
}

function read<T>(file: string, use: (database: SqliteDatabase) => T): T {
  const database = openDatabase(file, { readonly: true });
  try {
    return use(database);
  } finally {
    database.close();
  }
}

const readPeriodsUpToEnd = (database: SqliteDatabase): unknown[] =>
  database
    .prepare(
      `SELECT from_ns, iif(to_ns <= (${END_NS}), to_ns, NULL)
       FROM (SELECT from_ns, to_ns FROM leaderless UNION SELECT from_ns, to_ns FROM outage) WHERE from_ns <= (${END_NS}) ORDER BY from_ns`,
    )
    .all();

/** Reads the times of the measured failover directly from the tables, by the manual's definitions. */
function readFromTables(database: SqliteDatabase): Record<string, MeasuredValue> {
  const value = (sql: string, ...params: unknown[]) =>
    database
      .prepare(sql)
      .pluck()
      .get(...params) as number | null;
  const endNs = value(END_NS) as number;
  const lastLossNs = value('SELECT max(from_ns) FROM leaderless WHERE from_ns <= ?', endNs);
  if (lastLossNs === null) return { leaderless: null, election: null };
  const faultNs = value('SELECT coalesce(max(from_ns), 0) FROM fault WHERE from_ns <= ?', lastLossNs);
  const fromNs = value('SELECT min(from_ns) FROM leaderless WHERE from_ns >= ?', faultNs) as number;
  const toNs = value('SELECT min(to_ns) FROM leaderless WHERE from_ns = ? AND to_ns <= ?', fromNs, endNs);
  const electedNs = value(
    'SELECT min(elected_ns) FROM election WHERE number > 1 AND started_ns = ? AND elected_ns <= ?',
    fromNs,
    endNs,
  );
  // Whether such a fault starts another failover is left to the SQL of the measures.
  if (value('SELECT 1 FROM fault WHERE from_ns BETWEEN ? AND ?', electedNs, toNs ?? endNs)) return {};
  const until = (atNs: number | null): MeasuredValue =>
    atNs === null ? { atLeast: (endNs - fromNs) / 1e6 } : (atNs - fromNs) / 1e6;
  return { leaderless: until(toNs), election: electedNs === null && toNs !== null ? null : until(electedNs) };
}

const rounded = (readings: unknown): unknown =>
  JSON.parse(
    JSON.stringify(readings, (_, value) => (typeof value === 'number' ? Number(value.toFixed(6)) : value)),
  );

function endsInOutage(database) {
  database.exec(MEASURE_VIEWS_SQL);
  return database
    .prepare('SELECT 1 FROM outage, trial_time WHERE from_ns <= end_ns AND (to_ns IS NULL OR to_ns > end_ns)')
    .get();
}

it(
  'the collector, the SQL of the measures and the tables agree on generated trials',
  async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= sized(24, 600); seed++) {
      const text = generateExperiment(seed);
      const file = folder.file('qlab');
      const experiment = parseExperiment('generated.yaml', text);
      const { readings, failure } = await recordSimulatedTrial(experiment, { point: 0, number: 1 }, file);
      const upToEnd = copyUpToEnd(file);
      // The collector stops at the end of the trial. The shutdown can still redraw the last periods, for example
      // by deposing a leader that had stalled or by letting a wait grow into a stall. Then only the copy is comparable.
      const isSettled = isDeepStrictEqual(read(file, readPeriodsUpToEnd), read(upToEnd, readPeriodsUpToEnd));
      for (const trace of isSettled ? [upToEnd, file] : [upToEnd]) {
        const { messagesPerLeaderChange, ...fromSql } = read(trace, (database) =>
          readMeasuresFromTrace(database, [...COLLECTED, 'unansweredShare', 'messagesPerLeaderChange']),
        );
        // SQL cannot see that a step failed, after which a trial reports no totals.
        if (failure !== null) Object.assign(fromSql, { leaderChanges: null, unavailable: null });
        if (fromSql['unavailable'] && read(trace, endsInOutage)) fromSql['endsInOutage'] = 1;
        const select = (values) => rounded(Object.keys(fromSql).map((id) => [id, values[id]]));
        expect(select(fromSql), text).toEqual(select(readings));
        expect(readings['endsInOutage'], text).toBe(fromSql['endsInOutage']);
        expect(rounded(readings), text).toMatchObject(rounded(read(trace, readFromTables)) as object);
        const { changeMessages } = withTrace(trace, (opened) => opened.query('costs', {}));
        expect(changeMessages, text).toBe(messagesPerLeaderChange);
        expectSqlToAgree(trace, text);
      }
      const isBackdated = read(file, (database) =>
        database
          .prepare(
            "SELECT 1 FROM election JOIN event ON at_ns = lost_ns AND (kind IN ('append', 'accept', 'deliver') OR body ->> '$.type' IN ('delay', 'slow-disk'))",
          )
          .get(),
      );
      if (Number(readings['unansweredShare']) > 0) seen.add('unanswered writes');
      const kindOf = (value: unknown): string =>
        value === null ? 'none' : typeof value === 'number' ? 'exact' : 'bound';
      seen.add(`leaderless ${kindOf(readings['leaderless'])}, election ${kindOf(readings['election'])}`);
      if (isBackdated) seen.add('stalled leader');
    }
    expect([...seen]).toEqual(
      expect.arrayContaining([
        'leaderless exact, election exact',
        'leaderless exact, election none',
        'leaderless bound, election exact',
        'leaderless bound, election bound',
        'stalled leader',
        'unanswered writes',
      ]),
    );
  },
  sized(60_000, 900_000),
);
