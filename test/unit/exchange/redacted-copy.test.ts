/** Plants a marker in everything that redaction must remove, and searches the bytes of the copy for it. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { applyBookmarkChange } from '../../../src-main/trace/bookmarks.ts';
import { writeFindings } from '../../../src-main/trace/findings.ts';
import { openDatabase, type SqliteDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from './exchange-helpers.ts';
import { findMarkers } from './redaction-markers.ts';
import { etcdLog } from '../server-logs/written-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const readMarkers = (file: string): string[] => findMarkers(readFileSync(file, 'latin1'));

function edit<T>(file: string, use: (database: SqliteDatabase) => T): T {
  const database = openDatabase(file);
  try {
    return use(database);
  } finally {
    database.close();
  }
}

function addBookmark(file: string): void {
  const place = { id: FRESH_ID, atNs: 5, event: null, fromNs: null, toNs: null };
  const texts = { title: 'The log of zqxjtitle', note: 'zqxjnote', createdAt: '2026-01-02T03:04:05.000Z' };
  edit(file, (database) => applyBookmarkChange(database, { kind: 'add', bookmark: { ...place, ...texts } }));
}

/** Returns what a report says about a run, with the nodes numbered in order. */
async function summarize(file: string): Promise<string> {
  const { rules, linearizability } = await checkTrace(file);
  return withTrace(file, (trace) => {
    const { nodes, coverage, startedAt } = trace.query('info', {});
    const answers = (['elections', 'leaderless', 'faults', 'figures'] as const).map((name) =>
      trace.query(name, {}),
    );
    const verdicts = [linearizability.verdict, ...rules.map(({ verdict, checked }) => [verdict, checked])];
    return JSON.stringify([coverage, startedAt, answers, verdicts], undefined, 1).replaceAll(
      /[\w-]+/g,
      (word) => (nodes.includes(word) ? `node ${nodes.indexOf(word)}` : word),
    );
  });
}

async function importLogs(rename: (text: string) => string, names = ['ada', 'bob']): Promise<string> {
  const logs = folder.file('zqxjfolder');
  mkdirSync(logs);
  for (const name of names) writeFileSync(join(logs, `zqxjfile-${name}.log`), rename(etcdLog({ name })));
  writeFileSync(join(logs, 'zqxjskipped.log'), 'zqxjline\n');
  return (await folder.imported(logs)).out;
}

describe('a redacted copy of a lab run', () => {
  let run: string;
  let copy: string;
  beforeAll(async () => {
    run = folder.file('qlab');
    const schedule = generateMixedSchedule(7);
    await writeSimulatedTrace(schedule, run, {
      ...sampleHeader([...schedule.voters]),
      title: 'zqxjtitle',
      profile: 'zqxjprofile',
      scenario: 'title: zqxjscenario',
      machine: { os: 'zqxjsystem', cpu: 'zqxjmodel', cores: 2 },
    });
    addBookmark(run);
    edit(run, (database) => {
      database.exec(
        `UPDATE event SET body = json_set(body, '$.key', 'zqxjname' || (body ->> '$.key')) WHERE kind = 'invoke'`,
      );
      database.exec(
        `UPDATE event SET body = json_set(body, '$.reason', 'zqxjreason') WHERE kind = 'run-stopped'`,
      );
      const finding = { atNs: 5, event: 'n1/1/1', events: ['n1/1/1'] };
      writeFindings(database, [
        { ...finding, rule: 'election-safety', text: 'n1 and n2 both led term 2 (Raft §5.2.1).' },
        { ...finding, rule: 'linearizability', text: 'c1 read zqxjvalue from zqxjname.' },
        ...[
          'Two values were chosen for slot 1: zqxjk = zqxjv in ballot 1.n2, and zqxjk = zqxjw in ballot 1.n3.',
          'Operations c1/1 (the deletion of zqxjk) and c1/2 ("zqxj a" = zqxjv) were both acknowledged.',
          'n1 proposed zqxjk = “zqxjv, but n2 had accepted zqxjk = "zqxja” zqxjb" in ballot 1.n1.',
        ].map((text) => ({ ...finding, rule: 'chosen-once', text })),
      ]);
    });
    copy = await folder.copied(run, { redact: true });
  });

  it('contains no marker', () => {
    const stored = readMarkers(run).join();
    for (const planted of 'title profile scenario system model name reason note value'.split(' '))
      expect(stored).toContain(`zqxj${planted}`);
    expect(readMarkers(copy)).toEqual([]);
  });

  it('has the same elections, faults and verdicts', async () => {
    expect(await summarize(copy)).toBe(await summarize(run));
  });

  it('has readable findings and bookmarks', () => {
    withTrace(copy, (trace) => {
      expect(trace.query('findings', {}).findings.map(({ text }) => text)).toEqual([
        'n1 and n2 both led term 2 (Raft §5.2.1).',
        expect.stringContaining('The details are redacted'),
        expect.stringMatching(
          /^Two values .* 1: (#\w+) = (#\w+) in ballot 1.n2, and \1 = (?!\2)#\w+ in ballot/,
        ),
        expect.stringMatching(/^Operations c1\/1 \(the deletion of #\w+\) and c1\/2 \(#\w+ = #\w+\) were/),
        expect.stringMatching(/^n1 proposed #\w+ = #\w+, but n2 had accepted #\w+ = #\w+ in ballot/),
      ]);
      expect(trace.query('bookmarks', {}).bookmarks).toMatchObject([
        { title: 'Redacted bookmark', note: '' },
      ]);
    });
  });

  it('has no log hash with which a guessed command could be confirmed', () => {
    const listHashes = (file: string): Set<unknown> =>
      edit(file, (database) => {
        const hashes =
          "SELECT atom FROM event, json_tree(body) AS field WHERE field.key = 'hash' AND atom > 0";
        return new Set(database.prepare(hashes).pluck().all());
      });
    const [original, redacted] = [listHashes(run), listHashes(copy)];
    expect(redacted.size).toBe(original.size);
    expect([...redacted].filter((hash) => original.has(hash))).toEqual([]);
  });
});

describe('a redacted copy of server logs', () => {
  it('has aliases instead of server names, and the same elections and verdicts', async () => {
    const run = await importLogs((text) => text.replaceAll(/\b(ada|bob|eve)\b/g, 'zqxjhost-$1'));
    addBookmark(run);
    const copy = await folder.copied(run, { redact: true });
    expect(readMarkers(copy)).toEqual([]);
    expect(await summarize(copy)).toBe(await summarize(run));
    withTrace(copy, (trace) => {
      expect(trace.query('info', {})).toMatchObject({
        nodes: ['server-1', 'server-2', 'server-3'],
        options: { imported: { format: 'server-logs' } },
      });
      expect(trace.query('bookmarks', {}).bookmarks.map(({ title }) => title)).toContain(
        'No lines of server-3 were recognised.',
      );
    });
  });

  it('tells a server named "a" from the article', async () => {
    const run = await importLogs((text) => text.replaceAll(/\bada\b/g, 'a'), ['bob', 'eve']);
    const copy = await folder.copied(run, { redact: true });
    const texts = withTrace(copy, (trace) => [
      ...trace.query('bookmarks', {}).bookmarks.map(({ title }) => title),
      ...trace.query('events', { fromNs: 0, toNs: 1e12, limit: 500 }).events.map(({ text }) => text),
    ]).join('\n');
    expect(texts).toContain('No lines of server-1 were recognised.');
    expect(texts).toMatch(/ a (?:higher term|leader)/);
    expect(texts).not.toMatch(/server-1 (?:higher term|leader)/);
  });
});

it('a redacted copy of a history has no key, value, error or host', async () => {
  const nemesis = (f: string, value: string): string =>
    `{:process :nemesis, :type :info, :f :${f}, :value ${value}}`;
  const history = [
    '{:process 0, :type :invoke, :f :write, :value ["zqxjname" "zqxjvalue"]}',
    '{:process 0, :type :info, :f :write, :value ["zqxjname" "zqxjvalue"], :error "zqxjerror"}',
    nemesis('kill', '["zqxjhost"]'),
    nemesis('start', '["zqxjhost"]'),
    nemesis('start-partition', '[:isolated {"zqxjhost" #{"zqxjpeer"}}]'),
    nemesis('start-packet', 'nil, :parameters {:zqxjfield 1, :node "zqxjnode", :reason "zqxjreason"}'),
  ];
  const { out } = await folder.imported(folder.write('zqxjfile.edn', history.join('\n')));
  const copy = await folder.copied(out, { redact: true });
  expect(readMarkers(copy)).toEqual([]);
  expect(withTrace(copy, (trace) => trace.query('faults', {}).faults.map(({ targets }) => targets))).toEqual([
    ['server-1'],
    ['server-2>server-1'],
    [],
  ]);
});
