/** Tests the conversion of old data on each route into the lab: a migration, an import and a recovery. */
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { countLostWrites } from '../../../src-main/checks/model/count-lost-writes.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { createScenarioFromRecording } from '../../../src-main/lab/reruns/recorded-scenario.ts';
import { getWarningInterval } from '../../../src-main/trace/model/server-warnings.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { recoverFromSpools } from '../../../src-main/trace/repair.ts';
import { listTableNames } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { downgradeTables } from '../../support/downgrade-tables.ts';
import { ExchangeFolder, sampleStates, withTrace } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';
import { elect, MS, sampleHeader, SampleRun, startNode } from './sample-run.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden/traces');
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Returns a copy of a trace with the tables of version 12, changed by `sql`. */
function toVersion12(trace: string, sql = '', ...values: unknown[]): string {
  const file = folder.file('qlab');
  copyFileSync(trace, file);
  const database = openDatabase(file);
  if (values.length > 0) database.prepare(sql).run(...values);
  else database.exec(sql);
  downgradeTables(database);
  database.close();
  return file;
}

function select(file: string, sql: string): unknown[] {
  openTrace(file).close();
  const database = openDatabase(file, { readonly: true });
  const rows = database.prepare(sql).raw().all();
  database.close();
  return rows;
}

/** Writes the spools of a run on real processes, with the events that earlier versions recorded. */
function writeOldSpools(): string {
  const run = new SampleRun(folder.file('run'));
  run.at(0).record('lab', { kind: 'run-started', nodes: ['n1', 'n2', 'n3'] });
  for (const node of ['n1', 'n2', 'n3']) startNode(run.at(1), node, 1);
  elect(run.at(100), 'n1', 'n2', 1, 0);
  const put = (operation: string, invokedMs: number, waitedMs: number): void => {
    const call = { kind: 'invoke', operation, client: 'c1', call: 'put', key: 'k', value: 'v' } as const;
    run.at(invokedMs).record('load', { ...call, waitedNs: waitedMs * MS });
    run.at(invokedMs + 5).record('load', { kind: 'complete', operation, outcome: 'ok', attempts: 1 });
  };
  put('c1/1', 110, 1);
  // This one was due at 113 ms, when the client was still busy.
  put('c1/2', 115, 2);
  put('c1/3', 160, 1);
  run.at(190).record('n3', { kind: 'refuse', what: 'vote', peer: 'n2', reason: 'log 11@3 behind 9@6' });
  run.at(200).record('n1', { kind: 'term', from: 1, to: 2, reason: '' });
  run.at(200.006).record('n1', { kind: 'role', from: 'leader', to: 'follower', term: 2, reason: '' });
  run.at(210).record('n2', { kind: 'role', from: 'follower', to: 'candidate', term: 3, reason: '' });
  const rules = [{ rule: 'log-matching', verdict: 'violated', checked: 1, violations: 3 }] as const;
  run.at(300).record('lab', { kind: 'verdict', keys: 1, rules });
  run.close();
  return run.spoolFolder;
}

async function recordOldEvents(): Promise<string> {
  const file = folder.file('qlab');
  await TraceRecording.start(file, writeOldSpools(), sampleHeader()).close('complete', 'over');
  return file;
}

async function recover(isReadFirst: boolean): Promise<string> {
  const [spools, empty] = [writeOldSpools(), folder.file('qlab')];
  TraceRecording.start(empty, spools, sampleHeader()).abandon();
  const file = toVersion12(empty, 'UPDATE run SET recorder_pid = NULL');
  if (isReadFirst) openTrace(file).close();
  await recoverFromSpools(file, spools);
  return file;
}

it.each([
  ['a trace of version 12', async () => toVersion12(await recordOldEvents())],
  [
    'an export of version 3',
    async () => {
      const text = folder.exported(await recordOldEvents(), 'ndjson').replace('"version":4', '"version":3');
      return (await folder.imported(folder.write('ndjson', text))).out;
    },
  ],
  ['the spools of a killed run', () => recover(false)],
  ['the spools of a killed run whose trace is already migrated', () => recover(true)],
])('converts %s', async (_route, load) => {
  const file = await load();
  const values = (kind: string, field: string): unknown[] =>
    select(file, `SELECT body ->> '$.${field}' FROM event WHERE kind = '${kind}' ORDER BY at_ns`).flat();
  expect(values('invoke', 'waitedNs')).toEqual([0, 2 * MS, 0]);
  expect(values('invoke', 'lateNs')).toEqual([MS, null, MS]);
  expect(select(file, 'SELECT due_ns / 1e6 FROM operation ORDER BY id').flat()).toEqual([110, 113, 160]);
  const counted = select(file, 'SELECT max_ns, latencies FROM operation_density WHERE slot_ns = 1e9');
  expect(counted).toEqual([[7 * MS, '{"357":2,"364":1}']]);
  expect(values('refuse', 'reasonCode')).toEqual(['log-behind']);
  expect(values('verdict', 'rules[0].checked')).toEqual([3]);
  expect(withTrace(file, (trace) => trace.query('info', {}).options)).toMatchObject({
    heartbeatMs: 50,
    electionTimer: 'random',
    blockingDisk: false,
  });
});

describe('stored states', () => {
  const DEPOSED_NS = 200 * MS;
  let current: string;
  beforeAll(async () => void (current = await recordOldEvents()));
  const readState = (file: string, atNs: number) =>
    withTrace(file, (trace) => trace.query('stateAt', { atNs }));
  const INSERT = "INSERT INTO keyframe VALUES (?, 'n3', 9, 9, ?)";
  const DISCARD = `INSERT INTO event VALUES (NULL, 'recorder', 1, 1, 0, 0, NULL, 'forgotten', NULL, '{"kind":"forgotten","fromNs":0,"toNs":1}')`;

  it.each([
    ['can be replayed', ''],
    ['follows a discarded range', DISCARD],
    ['follows a damaged event', "UPDATE event SET body = '{oops' WHERE kind = 'tally'"],
  ])('are corrected in a keyframe that %s', (_where, sql) => {
    const migrateState = (state: { atNs: number }) => {
      const file = toVersion12(current, INSERT, state.atNs, JSON.stringify(state));
      openDatabase(file).exec(sql).close();
      return readState(file, state.atNs);
    };
    const deposed = readState(current, DEPOSED_NS - 1);
    deposed.atNs = DEPOSED_NS;
    Object.assign(deposed.nodes[0], { term: 2, votedFor: null });
    Object.assign(deposed.nodes[1], { held: undefined, connectedTo: undefined });
    const { nodes } = migrateState(deposed);
    expect(nodes).toMatchObject([
      { role: 'follower', roleSinceNs: DEPOSED_NS, leader: null },
      { held: [], connectedTo: [] },
      { refusedLogs: { candidate: { index: 11, term: 3 }, voter: { index: 9, term: 6 } } },
    ]);

    const campaign = readState(current, 220 * MS);
    campaign.nodes[1].votes = [];
    expect(migrateState(campaign).nodes[1].votes).toEqual(['n2']);
  });

  it('show no deposed leader in the lanes of a stored trace', () => {
    const file = folder.file('qlab');
    copyFileSync(path.join(GOLDEN, 'v6.qlab'), file);
    expect(select(file, "SELECT role, term FROM lane WHERE node = 'n1' AND from_ns = 2211327851")).toEqual([
      ['follower', 3],
    ]);
  });
});

describe('a run with keyframes', () => {
  let current: string;
  beforeAll(async () => {
    const steps = [
      { after: '300ms', kill: 'leader' },
      { after: '1s', end: 'run' },
    ];
    current = await simulate(folder, { workload: { perSecond: 400 }, steps });
  });

  it('gets the rate that its keyframes lacked', () => {
    expect(select(current, 'SELECT 1 FROM keyframe').length).toBeGreaterThan(1);
    const file = toVersion12(current, "UPDATE keyframe SET state = json_remove(state, '$.perSecond')");
    expect(sampleStates(file)).toEqual(sampleStates(current));
  });

  it('keeps every row if its data is current', () => {
    const file = toVersion12(current);
    for (const table of listTableNames())
      expect(select(file, `SELECT * FROM ${table}`), table).toEqual(
        select(current, `SELECT * FROM ${table}`),
      );
  });

  it('is repeated without the behaviour that its profile has gained since', async () => {
    const trace = openTrace(
      toVersion12(
        current,
        "UPDATE run SET profile = 'etcd', options = json_remove(options, '$.electionTimer')",
      ),
    );
    const scenario = await createScenarioFromRecording(async (query, params) => trace.query(query, params));
    trace.close();
    expect(scenario).toContain('electionTimer: random');
  });
});

it('formats the ballots in every text of a stored Paxos trace', async () => {
  const file = await folder.unpacked(path.join(GOLDEN, 'v5-duel.qlab.gz'));
  const sql = `SELECT DISTINCT kind FROM event, json_tree(body) AS field WHERE field.key IN ('reason', 'error') AND field.atom GLOB`;
  expect(select(file, `${sql} '*ballot [0-9].n[0-9]*'`).flat().sort()).toEqual([
    'ballot',
    'refuse',
    'send',
    'vote',
  ]);
  expect(select(file, `${sql} '*ballot [0-9][0-9][0-9]*'`)).toEqual([]);
});

it('counts the lost writes that a stored trace has only as text', async () => {
  const file = await folder.unpacked(path.join(GOLDEN, 'v11-no-disk.qlab.gz'));
  expect(countLostWrites((await checkTrace(file)).rules)).toBe(5);
});

it('dates the warnings that a stored trace recorded two seconds after their line', async () => {
  const file = await folder.unpacked(path.join(GOLDEN, 'v6-warnings.qlab.gz'));
  const all = { fromNs: 0, toNs: 60e9, limit: 10, filter: { kinds: ['complaint'] } };
  const { events } = withTrace(file, (trace) => trace.query('events', all));
  expect(events.map(({ event }) => getWarningInterval(event))).toEqual([
    { fromNs: 14_408 * MS, toNs: 14_408 * MS },
    { fromNs: 17_414 * MS, toNs: 17_414 * MS },
  ]);
});

it('marks a node that voted with a new disk, so that it is not shown as a learner', async () => {
  const steps = [
    { put: { key: 'x', value: 1 } },
    { after: '100ms', wipedDisk: 'follower', for: '50ms' },
    { after: '1s', end: 'run' },
  ];
  const trace = await simulate(folder, { bug: 'wiped-node-rejoins', steps });
  const sql =
    "SELECT source, incarnation FROM event WHERE kind = 'node-started' AND body ->> '$.ignoresDiskId'";
  const old = toVersion12(trace, "UPDATE event SET body = json_remove(body, '$.ignoresDiskId')");
  expect(select(trace, sql)).toHaveLength(1);
  expect(select(old, sql)).toEqual(select(trace, sql));
});
