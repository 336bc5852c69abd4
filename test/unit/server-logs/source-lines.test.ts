/** The source lines of imported events, and the summary of each file. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatImportSummary } from '../../../src-main/cli/traces/format-import-summary.ts';
import { listExportableTables } from '../../../src-main/exchange/csv/csv-format.ts';
import type { ImportOutcome } from '../../../src-main/exchange/exchange-messages.ts';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { ExchangeError } from '../../../src-main/formats/files/exchange-error.ts';
import { copyTrace } from '../../../src-main/exchange/qlab/trace-copy.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { EXPORT_FORMATS, type TextFormat } from '../../../src-main/formats/model/exchange-formats.ts';
import { readImportSummary } from '../../../src-main/formats/model/import-summary.ts';
import { readSourceLines, SOURCE_LINES_MAX } from '../../../src-main/trace/model/source-lines.ts';
import { toUtcTimestamp } from '../../../src-main/text/utc-time.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';
import { etcdLog } from './written-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

type Imported = ImportOutcome & { out: string };

async function importFile(file: string): Promise<Imported> {
  const out = folder.file('qlab');
  const fixed = { force: false, freshId: FRESH_ID, labVersion: '0.0.0', now: '2026-05-02T00:00:00.000Z' };
  const outcome = await importTrace(
    { file, format: 'auto', out, part: `${out}.part`, ...fixed },
    () => undefined,
  );
  return { ...outcome, out };
}

function importFolder(files: Record<string, string>): Promise<Imported> {
  const logs = join(folder.file('logs'), 'secret-site');
  mkdirSync(logs, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(logs, name), text);
  return importFile(logs);
}

const eventsIn = (file: string): TraceEvent[] =>
  withTrace(file, (trace) =>
    trace.query('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 1_000, filter: {} }),
  ).events.map(({ event }) => event);
const summaryIn = (file: string): unknown =>
  withTrace(file, (trace) => readImportSummary(trace.query('info', {}).options));
const textsOf = (event: TraceEvent | undefined): string[] =>
  readSourceLines(event ?? {}).map(({ text }) => text);
const containing = (...parts: string[]): unknown[] =>
  parts.map((part): unknown => expect.stringContaining(part));

const line = (time: string, msg: string, fields = {}): string =>
  `${JSON.stringify({ level: 'info', ts: `2026-05-01T10:${time}Z`, msg, ...fields })}\n`;
/** Inserts a line without facts before ada's restart. */
const adaLog = etcdLog({ name: 'ada' }).replace(
  /^(?=.*10:01:10\.000)/m,
  line('01:00.500', 'compacted the secret keys'),
);
const FILES: Record<string, string> = {
  'secret-1.log': adaLog,
  'secret-2.log': etcdLog({ name: 'bob' }),
  'secret-3.log': etcdLog({ name: 'eve' }),
  'secret-notes.txt': 'Nothing to see.\n',
};

let run: Imported;
beforeAll(async () => {
  run = await importFolder(FILES);
});

describe('the source lines of an imported event', () => {
  it('are exact lines of the files, and every event has some', () => {
    const events = eventsIn(run.out);
    expect(events.length).toBeGreaterThan(50);
    for (const event of events) {
      const lines = readSourceLines(event);
      expect(lines, event.kind).not.toEqual([]);
      for (const { file, line: number, text } of lines)
        expect(text).toBe(FILES[basename(file)]?.split('\n')[number - 1]);
    }
  });

  it('include the line that gives the reason for a role change', () => {
    const candidacy = eventsIn(run.out).find((event) => event.kind === 'role' && event.to === 'candidate');
    expect(textsOf(candidacy)).toEqual(
      containing('is starting a new election', 'a1 became candidate at term 2'),
    );
  });

  it('begin with the last line before a crash, even if that line says nothing about Raft', () => {
    const crash = eventsIn(run.out).find(({ kind }) => kind === 'process-exited');
    expect(textsOf(crash)[0]).toContain('compacted the secret keys');
  });

  it('are those of a follower if the leader has no log', async () => {
    const { out } = await importFolder({ 'eve.log': etcdLog({ name: 'eve' }) });
    const elected = eventsIn(out).find((event) => event.kind === 'role' && event.to === 'leader');
    expect(elected?.via).toBe('derived');
    expect(textsOf(elected)).toEqual(containing('e3 elected leader a1 at term 2'));
  });

  it('surround the silence of a stalled leader, and end the run with the last line', async () => {
    const { out } = await importFolder({
      'ada.log':
        line('00:01.000', 'a1 became leader at term 2') +
        line('00:09.000', 'before the stall') +
        line('00:40.000', 'after the stall') +
        line('00:40.100', 'a1 became follower at term 3'),
      'bob.log':
        line('00:01.020', 'raft.node: b2 elected leader a1 at term 2') +
        line('00:11.000', 'b2 became candidate at term 3') +
        line('00:11.000', 'raft.node: b2 lost leader a1 at term 3') +
        line('00:11.010', 'b2 became leader at term 3') +
        line('00:45.000', 'the last line'),
    });
    const events = eventsIn(out);
    const cited = (wanted: string): string[] => textsOf(events.find(({ kind }) => kind === wanted));
    expect(cited('fault-started')).toEqual(containing('before the stall', 'lost leader', 'after the stall'));
    expect(cited('fault-ended')).toEqual(containing('before the stall', 'after the stall'));
    expect(cited('run-stopped')).toEqual(containing('the last line'));
  });

  it('are bounded for a burst of warnings, and include the worst one', async () => {
    const warnings = Array.from({ length: 40 }, (_, at) =>
      line(`02:00.${100 + at}`, 'slow fdatasync', { took: at === 30 ? '9s' : '2s' }),
    );
    const { out } = await importFolder({ 'eve.log': etcdLog({ name: 'eve' }) + warnings.join('') });
    const burst = eventsIn(out).find(({ kind }) => kind === 'complaint');
    expect(burst).toMatchObject({ times: 40 });
    expect(burst?.sourceLines).toHaveLength(SOURCE_LINES_MAX);
    expect(textsOf(burst).at(-1)).toContain('"9s"');
  });

  it('date their burst of warnings by the first line, however long the logs are silent afterwards', async () => {
    const { out } = await importFolder({
      'ada.log':
        line('00:00.000', 'a1 became leader at term 2') +
        line('00:05.000', 'slow fdatasync', { took: '2s' }) +
        line('00:06.000', 'slow fdatasync', { took: '2s' }) +
        line('09:00.000', 'a1 became follower at term 3'),
    });
    expect(eventsIn(out).find(({ kind }) => kind === 'complaint')?.atNs).toBeCloseTo(5e9, -3);
  });

  it('have the time of their event, to the microsecond', async () => {
    const { out } = await importFolder({
      'ada.log':
        line('00:00.000950', 'a1 became candidate at term 2') +
        line('00:00.002900', 'a1 became leader at term 2'),
    });
    const { startedAt } = withTrace(out, (trace) => trace.query('info', {}));
    const elected = eventsIn(out).find((event) => event.kind === 'role' && event.to === 'leader');
    expect(toUtcTimestamp(startedAt, elected?.atNs ?? 0)).toBe('2026-05-01T10:00:00.002900Z');
  });

  it('are ignored if an external trace has malformed ones', () => {
    const valid = { file: 'a.log', line: 1, text: '' };
    expect(readSourceLines({ sourceLines: [null, { ...valid, text: 7 }, valid] })).toEqual([valid]);
    expect(readSourceLines({ sourceLines: 'a.log' })).toEqual([]);
  });
});

describe('an export of imported logs', () => {
  /** Matches the file names, and the parts of a line that no event repeats. */
  const LEAK = /secret|x\.go|raft\.node|sourceLines|linesUnderstood/;

  it('keeps the source lines and the summary', async () => {
    const again = await importFile(folder.exportedFile(run.out, 'ndjson'));
    expect(eventsIn(again.out)).toEqual(eventsIn(run.out));
    expect(run.summary).toBeDefined();
    expect(summaryIn(again.out)).toEqual(run.summary);
    expect(folder.exported(run.out, 'ndjson')).toMatch(LEAK);
  });

  it.each(EXPORT_FORMATS.filter((format): format is TextFormat => format !== 'qlab'))(
    'has no source text or file name when redacted as %s',
    (format) => {
      let text: string;
      try {
        text = folder.exported(run.out, format, { redact: true });
      } catch (error) {
        // These formats need data that server logs do not record.
        if (!(error instanceof ExchangeError) || !/^(jepsen|etcd)/.test(format)) throw error;
        return;
      }
      expect(text).not.toMatch(LEAK);
    },
  );

  it('has none in any redacted table', () => {
    for (const table of listExportableTables())
      expect(folder.exported(run.out, 'csv', { redact: true, table }), table).not.toMatch(LEAK);
  });

  it('has none in a redacted trace file', async () => {
    const out = folder.file('qlab');
    await copyTrace(
      {
        traceFile: run.out,
        format: 'qlab',
        redact: true,
        out,
        part: `${out}.part`,
        force: false,
        freshId: FRESH_ID,
      },
      () => undefined,
    );
    expect(readFileSync(run.out, 'latin1')).toMatch(LEAK);
    expect(readFileSync(out, 'latin1')).not.toMatch(LEAK);
  });
});

describe('the summary of an import', () => {
  it('describes each file, and says why a file was skipped', () => {
    const lines = adaLog.trimEnd().split('\n').length;
    expect(run.summary?.files[0]).toEqual({
      file: 'secret-site/secret-1.log',
      linesRead: lines,
      linesUnderstood: lines - 1,
      system: 'etcd',
      version: '3.5.9',
      from: '2026-05-01T10:00:00.000Z',
      to: '2026-05-01T10:01:35.006Z',
    });
    expect(run.summary).toMatchObject({
      fileCount: 3,
      skippedCount: 1,
      skipped: [{ file: 'secret-site/secret-notes.txt', reason: containing('contains no log lines')[0] }],
    });
  });

  it('counts the skipped files of a large bundle instead of listing them', async () => {
    const others = Array.from({ length: 60 }, (_, at): [string, string] => [`${at}.txt`, 'Nothing.\n']);
    const { summary } = await importFolder({ ...FILES, ...Object.fromEntries(others) });
    expect(summary?.skipped.length).toBeLessThan(60);
    expect(summary && formatImportSummary(summary)).toMatch(
      /Skipped 61 files:\n(.*\n){5} {2}56 more files were skipped\.$/,
    );
  });

  it('escapes control characters in file names', () => {
    const { summary } = run;
    const files = summary?.files.map((one) => ({ ...one, file: 'a\n\u001b[2J.log' })) ?? [];
    expect(summary && formatImportSummary({ ...summary, files })).toContain(String.raw`a\n\u001b[2J.log`);
  });

  it('is ignored if an external trace has a malformed one', () => {
    expect(
      readImportSummary({ imported: { summary: { ...run.summary, files: [{ file: 1 }] } } }),
    ).toBeUndefined();
  });
});
