import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import type { ImportOutcome } from '../../../src-main/exchange/exchange-messages.ts';
import type { ImportedFile } from '../../../src-main/formats/files/input-files.ts';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { UnrelatedFilesError } from '../../../src-main/formats/files/exchange-error.ts';
import { getMeasureCertainty } from '../../../src-main/trace/model/coverage/certainty.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from './exchange-helpers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';
import { buildZip } from './written-archives.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

type Files = Readonly<Record<string, string>>;
type Op = readonly [seconds: number, process: string, type: string, f: string, value: string];

/** The history's clock starts at 10:00:10 UTC, 10 s after the logs. The nemesis kills ada, the first leader. */
const OPS: readonly Op[] = [
  [1, '0', 'invoke', 'write', '1'],
  [2, '0', 'ok', 'write', '1'],
  [49, '0', 'invoke', 'read', 'nil'],
  [50, '0', 'ok', 'read', '1'],
  [50.5, ':nemesis', 'info', 'kill', '["n1"]'],
  [50.6, ':nemesis', 'info', 'kill', '{"n1" :killed}'],
  [51, '0', 'invoke', 'write', '2'],
  [53, '0', 'ok', 'write', '2'],
  [59, ':nemesis', 'info', 'start', '["n1"]'],
  [59.5, ':nemesis', 'info', 'start', '{"n1" :started}'],
  // This write is still pending when eve is elected.
  [84, '1', 'invoke', 'write', '3'],
];

function writeHistory(ops: readonly Op[], timeOf = (seconds: number): string => `${seconds * 1e9}`): string {
  return ops
    .map(
      ([seconds, process, type, f, value]) =>
        `{:process ${process}, :type :${type}, :f :${f}, :value ${value}, :time ${timeOf(seconds)}}\n`,
    )
    .join('');
}

const HISTORY = writeHistory(OPS);
const UNTIMED = writeHistory(OPS, () => 'nil');
const LOGS: Files = {
  'n1/etcd.log': etcdLog({ name: 'ada' }),
  'n2/etcd.log': etcdLog({ name: 'bob' }),
  'n3/etcd.log': etcdLog({ name: 'eve' }),
};
/** The control node is two hours ahead of UTC. */
const RUN = '20260501T115955.000+0200';
const RUNNING = '2026-05-01 11:59:55,020{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test\n';
const JEPSEN_LOG = `${RUNNING}2026-05-01 12:00:10,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n`;
const STORE: Files = { 'history.edn': HISTORY, 'jepsen.log': JEPSEN_LOG, ...LOGS };

function inFolder(name: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [`${name}/${path}`, text]));
}

function writeFolder(files: Files): string {
  const root = folder.file('store');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

function writeSeparately(files: Files): string[] {
  const root = writeFolder(files);
  return Object.keys(files).map((path) => join(root, path));
}

function writeZip(files: Files): string {
  const file = folder.file('zip');
  writeFileSync(file, buildZip(files));
  return file;
}

async function importFiles(...given: (string | ImportedFile)[]): Promise<ImportOutcome & { out: string }> {
  const [first = { file: '' }, ...more] = given.map((one) => (typeof one === 'string' ? { file: one } : one));
  const out = folder.file('qlab');
  const job = { force: false, freshId: FRESH_ID, labVersion: '0.0.0', now: '2026-05-02T00:00:00.000Z' };
  const outcome = await importTrace(
    { ...first, more, format: 'auto', out, part: `${out}.part`, ...job },
    () => undefined,
  );
  return { ...outcome, out };
}

function readRun(file: string) {
  return withTrace(file, (trace) => {
    const { coverage, startedAt } = trace.query('info', {});
    const { elections } = trace.query('elections', {});
    const kills = trace.query('faults', {}).faults.filter(({ type }) => type === 'kill');
    const faults = kills.map(({ targets, fromNs }) => {
      const at = new Date(Date.parse(startedAt) + Math.round(fromNs / 1e6)).toISOString();
      return `${targets.join()} ${at.slice(11, 21)}`;
    });
    return { coverage, elections, faults, leaders: elections.map(({ leader }) => leader) };
  });
}

const KILLED = ['ada 10:01:00.5'];
const LEADERS = ['ada', 'bob', 'eve'];

describe('a history with server logs', () => {
  it('shares one time axis with them, and has the coverage of both', async () => {
    const { out, ...outcome } = await importFiles(writeFolder(inFolder(RUN, STORE)));
    expect(outcome).toMatchObject({ format: 'jepsen-edn', hasServerLogs: true });
    expect(outcome.notes).toContainEqual(expect.stringContaining('n1 is ada'));
    const { coverage, elections, faults } = readRun(out);
    expect(faults).toEqual(KILLED);
    // The kill explains the end of ada's log, so no crash is inferred as well.
    expect(withTrace(out, (trace) => trace.query('faults', {})).faults.map(({ type }) => type)).toEqual([
      'kill',
    ]);
    expect(coverage).toMatchObject({
      clients: 'full',
      faults: 'partial',
      roles: 'partial',
      times: 'approximate',
    });
    expect(coverage.alignment).toBeUndefined();
    expect(elections[1]?.detectionMs).toBeCloseTo(1_500, 0);
    expect(elections[1]?.downtimeMs).toBeCloseTo(2_000, 0);
  });

  it('explains a linearizability violation in UTC', async () => {
    const stale = writeHistory([
      ...OPS.slice(0, 8),
      [54, '0', 'invoke', 'read', 'nil'],
      [55, '0', 'ok', 'read', '1'],
    ]);
    const { out } = await importFiles(writeFolder(inFolder(RUN, { ...STORE, 'history.edn': stale })));
    const text = (await checkTrace(out)).linearizability.explanation?.text;
    expect(text).toContain('10:01:05.000000 UTC');
    expect(text).not.toMatch(/\d\.\d{6} s/);
  });

  it('ends a leaderless period at the election, although a write is pending', async () => {
    const { out } = await importFiles(writeFolder(inFolder(RUN, STORE)));
    const ends = withTrace(out, (trace) => trace.query('leaderless', {}).leaderless).map(({ toNs }) => toNs);
    expect(ends).not.toHaveLength(0);
    expect(ends).not.toContain(null);
  });

  const older = inFolder('z-test/20260430T100000.000Z', {
    'history.edn': UNTIMED,
    'n1/etcd.log': etcdLog({ name: 'ada', aheadMs: -86_400_000 }),
  });
  const twoRuns = { ...inFolder(`etcd/${RUN}`, STORE), ...older };
  const testEdn =
    '{:name "etcd"\n :start-time\n #object[org.joda.time.DateTime 0x1f "2026-05-01T11:59:55.000+02:00"]}';
  const results = {
    'results.edn': '{:valid? true}',
    'history.txt': '0\t:invoke\t:read\tnil\n',
    'rate.png': '\0\0',
  };
  const firstOp =
    '2026-05-01 12:00:11,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1\n';
  const unixTimes = writeHistory(
    OPS,
    (seconds) => `${Date.UTC(2026, 4, 1, 10, 0, 10) + seconds * 1e3}000000`,
  );
  it.each<[string, () => string[]]>([
    ['a store with several runs', () => [writeFolder(twoRuns)]],
    ['an archive of such a store', () => [writeZip(twoRuns)]],
    ['all files of a run', () => writeSeparately(inFolder(RUN, { ...results, ...STORE }))],
    ['files in reverse order', () => writeSeparately({ ...STORE, 'test.edn': testEdn }).reverse()],
    ['Unix times and an archive of logs', () => [writeZip(LOGS), folder.write('edn', unixTimes)]],
    [
      'a jepsen.log that has only operations',
      () => [writeFolder(inFolder(RUN, { ...STORE, 'jepsen.log': RUNNING + firstOp }))],
    ],
  ])('is aligned when given as %s', async (_name, write) => {
    const { coverage, ...run } = readRun((await importFiles(...write())).out);
    expect(run).toMatchObject({ faults: KILLED, leaders: LEADERS });
    expect(coverage.alignment).toBeUndefined();
  });

  it('is aligned if jepsen.log is the only history', async () => {
    const lines = OPS.map(([seconds, process, type, f, value]) => {
      const at = new Date(Date.UTC(2026, 4, 1, 12, 0, 10) + seconds * 1e3).toISOString().slice(0, -1);
      return `INFO [${at}] jepsen worker 0 - jepsen.util ${process}\t:${type}\t:${f}\t${value}\n`;
    });
    const store = writeFolder(inFolder(RUN, { ...LOGS, 'jepsen.log': JEPSEN_LOG + lines.join('') }));
    const { out, format } = await importFiles(store);
    expect(format).toBe('jepsen');
    expect(readRun(out).faults).toEqual(KILLED);
  });

  it('keeps the name of a node that matches no server, and says so', async () => {
    const uploads = writeSeparately({ 'history.edn': HISTORY, ...LOGS }).map((file, at) => ({
      file,
      name: at === 0 ? 'history.edn' : 'etcd.log',
    }));
    const { out, notes } = await importFiles(...uploads);
    expect(readRun(out)).toMatchObject({ faults: [expect.stringMatching(/^n1 /)], leaders: LEADERS });
    expect(notes).toContainEqual(expect.stringContaining('the logs do not name: n1.'));
  });

  it.each([
    ['linearizable', OPS],
    ['violated', [...OPS, [85, '2', 'invoke', 'read', 'nil'], [85, '2', 'ok', 'read', '1']]],
    [
      'a set',
      [
        [1, '0', 'invoke', 'add', '1'],
        [2, '0', 'ok', 'add', '1'],
        [3, '0', 'invoke', 'read', 'nil'],
        [4, '0', 'ok', 'read', '#{1}'],
      ],
    ],
  ] satisfies [string, readonly Op[]][])('has the verdict of the history alone: %s', async (_name, ops) => {
    const history = writeHistory(ops);
    const alone = await checkTrace((await importFiles(folder.write('edn', history))).out);
    const store = writeFolder(inFolder(RUN, { ...STORE, 'history.edn': history }));
    const { linearizability, rules } = await checkTrace((await importFiles(store)).out);
    const { verdict, model, operations } = alone.linearizability;
    expect(verdict).not.toBe('unknown');
    expect(linearizability).toMatchObject({ verdict, model, operations });
    expect(rules.find(({ id }) => id === 'election-safety')?.verdict).toBe('holds');
  });
});

describe('a history that cannot be aligned', () => {
  it.each<[string, string, Files]>([
    ['has no timestamps', 'order-only', inFolder(RUN, { ...STORE, 'history.edn': UNTIMED })],
    ['has only relative times', 'unknown', { 'history.edn': HISTORY, ...LOGS }],
    ['is from another day', 'unknown', inFolder('20260401T100000.000Z', { 'history.edn': HISTORY, ...LOGS })],
    [
      'has only the start of the test',
      'estimated',
      inFolder('20260501T100010.000Z', { 'history.edn': HISTORY, ...LOGS }),
    ],
  ])('does not affect the elections if it %s', async (_name, alignment, files) => {
    const { out, notes } = await importFiles(writeFolder(files));
    const { coverage, elections } = readRun(out);
    expect(coverage.alignment).toBe(alignment);
    expect(getMeasureCertainty('downtime', coverage)).toBe('unknown');
    expect(getMeasureCertainty('latency', coverage)).toBe(alignment === 'order-only' ? 'unknown' : 'exact');
    const phases = ({ detectionMs, downtimeMs }: (typeof elections)[number]) => [
      Math.round(detectionMs),
      downtimeMs,
    ];
    expect(elections.map(phases)).toEqual(
      readRun((await importFiles(writeFolder(LOGS))).out).elections.map(phases),
    );
    const warning = expect.stringMatching(/^The alignment of the history with the server logs is/) as string;
    expect(notes).toContainEqual(warning);
    const { bookmarks } = withTrace(out, (trace) => trace.query('bookmarks', {}));
    expect(bookmarks.map(({ title }) => title)).toContainEqual(warning);
    expect((await checkTrace(out)).linearizability.verdict).toBe('linearizable');
  });

  it('does not hide a shutdown that the logs show', async () => {
    const signal =
      '{"level":"info","ts":"2026-05-01T10:01:00.000Z","msg":"received signal; shutting down","signal":"terminated"}\n';
    const stopped = etcdLog({ name: 'ada' }).replace(/^(?=.*T10:01:10\.000Z)/m, signal);
    const logs = { ...LOGS, 'n1/etcd.log': stopped };
    const [, alone] = readRun((await importFiles(writeFolder(logs))).out).elections;
    const [, combined] = readRun(
      (await importFiles(writeFolder({ ...logs, 'history.edn': HISTORY }))).out,
    ).elections;
    expect(alone?.detectionMs).toBeGreaterThan(500);
    expect(combined?.lostNs).toBe(alone?.lostNs);
  });

  it('stays unaligned in a redacted export', async () => {
    const { out } = await importFiles(writeFolder({ 'history.edn': HISTORY, ...LOGS }));
    const copy = await importFiles(folder.exportedFile(out, 'ndjson', { redact: true }));
    expect(readRun(copy.out).coverage.alignment).toBe('unknown');
  });
});

describe('a history without usable logs', () => {
  const tooLong =
    etcdLog({ name: 'ada' }) + etcdLog({ name: 'ada', aheadMs: 60 * 86_400_000 }).split('\n')[0];

  it.each<[string, Files, number]>([
    ['no logs', { 'n1/app.log': 'started\n' }, 0],
    ['logs that fail while they are recorded', { 'n1/etcd.log': tooLong }, 1],
    ['a damaged archive', { 'n1/logs.zip': 'PK\u0003\u0004 cut off' }, 1],
  ])('is imported alone from a folder with %s', async (_name, files, warnings) => {
    const alone = await importFiles(folder.write('edn', HISTORY));
    const { notes = [], ...outcome } = await importFiles(writeFolder({ 'history.edn': HISTORY, ...files }));
    expect(outcome).toMatchObject({ format: alone.format, events: alone.events });
    expect(outcome.hasServerLogs).toBeUndefined();
    expect(notes.filter((note) => note.includes('without server logs'))).toHaveLength(warnings);
  });

  it('is refused if the user named the logs', async () => {
    await expect(importFiles(folder.write('edn', HISTORY), folder.write('log', tooLong))).rejects.toThrow(
      /maximum run length/,
    );
  });

  it.each<[string, () => string[]]>([
    ['two histories', () => [folder.write('edn', HISTORY), folder.write('edn', HISTORY)]],
    ['two histories and logs', () => writeSeparately({ ...LOGS, 'a.edn': HISTORY, 'b.edn': HISTORY })],
    ['two stores', () => [writeFolder(STORE), writeFolder(STORE)]],
    ['two archives', () => [writeZip(STORE), writeZip(STORE)]],
  ])('does not join %s', async (_name, write) => {
    await expect(importFiles(...write())).rejects.toThrow(UnrelatedFilesError);
  });
});
