import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { exportTrace } from '../../../src-main/exchange/export.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { getExpectedSchemaObjects } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader, writeSampleRun } from '../trace/sample-run.ts';
import { ExchangeFolder, withTrace, sampleStates } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
let simulated: string;
let exported: string;
beforeAll(async () => {
  simulated = folder.file('qlab');
  await writeSimulatedTrace(generateMixedSchedule(7), simulated, {
    ...sampleHeader(),
    title: 'Simulated, "7"',
  });
  note(simulated);
  exported = folder.exportedFile(simulated, 'ndjson');
});
afterAll(() => folder.remove());

/** Adds a finding and a bookmark to the trace. */
function note(file: string): void {
  const database = openDatabase(file);
  database
    .prepare('INSERT INTO finding (rule, at_ns, event, text, detail) VALUES (?, ?, ?, ?, ?)')
    .run('election-safety', 5, 'n1/1/2', 'Two leaders.', '{"events":["n1/1/2"]}');
  database
    .prepare(
      'INSERT INTO bookmark (id, at_ns, event, title, note, from_ns, to_ns, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
    )
    .run(
      '01890a5d-ac96-774b-bcce-b302099a8001',
      5,
      'n1/1/2',
      'Here',
      'It “broke”,\nhere.',
      1,
      9,
      '2026-01-01T00:00:00.000Z',
    );
  database.close();
}

/**
 * Returns the contents of all tables in a trace, except the recorder's read positions in the spools
 * (per-process event files).
 */
function contents(file: string): Record<string, unknown[]> {
  const database = openDatabase(file, { readonly: true });
  const tables = [...getExpectedSchemaObjects()].filter(
    ([name, sql]) => sql.startsWith('CREATE TABLE') && name !== 'spool',
  );
  const rows = tables.map(([name]) => [name, database.prepare(`SELECT * FROM ${name}`).all()] as const);
  database.close();
  return Object.fromEntries(rows);
}

describe('the lab’s own ndjson format', () => {
  it('round-trips to the same trace, table by table', async () => {
    const { out, events } = await folder.imported(exported);
    expect(events).toBeGreaterThan(500);
    const { coverage, ...others } = contents(simulated);
    expect(contents(out)).toEqual({
      ...others,
      coverage: [...coverage, { aspect: 'origin', extent: 'import' }],
    });
  });

  it('gives the same text when an import is exported again', async () => {
    const { out } = await folder.imported(exported);
    expect(folder.exported(out, 'ndjson')).toBe(readFileSync(exported, 'utf8'));
  });

  it('preserves the truncated status, its reason, and the gaps', async () => {
    const runFolder = new ExchangeFolder();
    const run = writeSampleRun(runFolder.path);
    run.close();
    damageMiddle(join(run.spoolFolder, 'n2-1.spool'));
    const file = runFolder.file('qlab');
    await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('truncated', 'the disk was full');
    const { out, status, gaps } = await folder.imported(runFolder.exportedFile(file, 'ndjson'));
    expect(status).toBe('truncated');
    expect(gaps).toBeGreaterThan(0);
    const [first, second] = [file, out].map((trace) => withTrace(trace, (open) => open.query('info', {})));
    expect(second).toMatchObject({
      statusReason: 'the disk was full',
      gaps: first?.gaps,
      events: first?.events,
    });
    expect(folder.exported(out, 'ndjson')).toBe(folder.exported(file, 'ndjson'));
    expect(sampleStates(out)).toEqual(sampleStates(file));
    runFolder.remove();
  });

  it('is detected by its header, regardless of field order', async () => {
    const text = readFileSync(exported, 'utf8');
    const [first = '', ...rest] = text.split('\n');
    const { format, ...others } = JSON.parse(first) as Record<string, unknown>;
    const header = JSON.stringify({ ...others, format }).replace(/^\{"/, '{ "');
    const { out } = await folder.imported(folder.write('ndjson', `\ufeff${[header, ...rest].join('\r\n')}`));
    expect(folder.exported(out, 'ndjson')).toBe(text);
  });

  it.each([false, true])(
    'gives the same states after Python has rewritten it (sorted keys: %s)',
    async (isSorted) => {
      const lines = readFileSync(exported, 'utf8').trimEnd().split('\n');
      const text = lines.map((line) => asPython(JSON.parse(line), isSorted)).join('\n');
      expect(text).toContain('It \\u201cbroke\\u201d,\\nhere.');
      const { out } = await folder.imported(folder.write('json', text));
      expect(sampleStates(out)).toEqual(sampleStates(simulated));
      const again = folder.exported(out, 'ndjson').trimEnd().split('\n');
      expect(again.map((line) => JSON.parse(line) as unknown)).toEqual(
        lines.map((line) => JSON.parse(line) as unknown),
      );
    },
  );

  it('is not read from a file that is already a trace', async () => {
    await expect(folder.imported(simulated)).rejects.toThrow(/open it instead of importing it/);
  });

  it('is rejected if it is truncated, and no partial file remains', async () => {
    const text = readFileSync(exported, 'utf8');
    const cut = folder.write('ndjson', text.slice(0, text.lastIndexOf('\n', text.length - 2) + 1));
    await expect(folder.imported(cut)).rejects.toThrow(/is truncated: its last line is missing/);
    expect(readdirSync(folder.path).filter((name) => name.includes('.part'))).toEqual([]);
  });

  it.each([
    [
      'an event is missing',
      (lines: string[]) => lines.splice(5, 1),
      /line \d+: the end marker gives \d+ events|is missing before/,
    ],
    [
      'an event appears twice',
      (lines: string[]) => lines.splice(5, 0, lines[5] ?? ''),
      /line 7: event \S+ appears twice/,
    ],
    [
      'a field has an invalid value',
      (lines: string[]) => change(lines, 3, /"atNs":\d+/, '"atNs":-1'),
      /line 4: atNs must be a non-negative integer/,
    ],
    [
      'an event kind is unknown',
      (lines: string[]) => change(lines, 3, /"kind":"[\w-]+"/, '"kind":"hunch"'),
      /line 4: event\.kind "hunch" is unknown/,
    ],
    ['a line is not JSON', (lines: string[]) => lines.splice(3, 1, '{"id":'), /line 4: invalid JSON/],
    [
      'it is nested too deeply',
      (lines: string[]) => lines.splice(3, 1, `{"event":${'['.repeat(9_999)}`),
      /line 4: the JSON is nested more than 64/,
    ],
    [
      'a field is named __proto__',
      (lines: string[]) => change(lines, 3, '"event":{', '"event":{"\\u005f_proto__":{},'),
      /line 4: the field name __proto__ is not allowed/,
    ],
    [
      'a number is too large',
      (lines: string[]) => change(lines, 3, /"atNs":\d+/, '"atNs":1e300'),
      /line 4: atNs must be/,
    ],
    [
      'a source is a path',
      (lines: string[]) => change(lines, 3, /"id":"[^"]+"/, '"id":"../x/1/1"'),
      /line 4: id must be an event id/,
    ],
    [
      'it has a newer format version',
      (lines: string[]) => change(lines, 0, /"version":\d+/, '"version":99'),
      /line 1: the file was written by a newer Quorum Lab/,
    ],
    [
      'its run id is invalid',
      (lines: string[]) => change(lines, 0, /"runId":"[^"]+"/, '"runId":"../../etc"'),
      /line 1: invalid trace export header \(run\.runId\)/,
    ],
  ])('is rejected if %s', async (_what, spoil, refusal) => {
    const lines = readFileSync(exported, 'utf8').split('\n');
    spoil(lines);
    const file = folder.write('ndjson', lines.join('\n'));
    await expect(folder.imported(file)).rejects.toThrow(refusal);
    await expect(folder.imported(file)).rejects.toThrow(file);
  });

  it('overwrites a file only with force, and leaves it unchanged after an error', () => {
    const out = folder.write('ndjson', 'mine');
    const asked = {
      traceFile: simulated,
      format: 'ndjson',
      redact: false,
      out,
      part: `${out}.part`,
      freshId: '',
    } as const;
    expect(() => exportTrace({ ...asked, force: false }, () => undefined)).toThrow(/already exists.*--force/);
    const damaged = folder.write('qlab', 'SQLite format 3\0 and no more');
    expect(() => exportTrace({ ...asked, traceFile: damaged, force: true }, () => undefined)).toThrow();
    expect(readFileSync(out, 'utf8')).toBe('mine');
    exportTrace({ ...asked, force: true }, () => undefined);
    expect(readFileSync(out, 'utf8')).toBe(readFileSync(exported, 'utf8'));
    expect(existsSync(asked.part)).toBe(false);
  });
});

/**
 * Formats JSON as Python's `json` module does by default: a space after each separator, and non-ASCII
 * characters escaped.
 */
function asPython(value: unknown, isSorted: boolean): string {
  if (Array.isArray(value)) return `[${value.map((item) => asPython(item, isSorted)).join(', ')}]`;
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(value).replace(
      /[^ -~]/g,
      (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  const fields = Object.entries(value);
  if (isSorted) fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([name, item]) => `${asPython(name, isSorted)}: ${asPython(item, isSorted)}`).join(', ')}}`;
}

function change(lines: string[], at: number, what: string | RegExp, by: string): void {
  lines[at] = (lines[at] ?? '').replace(what, () => by);
}

/** Corrupts one byte in the middle of a spool (per-process event file). */
function damageMiddle(file: string): void {
  const bytes = readFileSync(file);
  const middle = Math.floor(bytes.length / 2);
  bytes[middle] = (bytes[middle] ?? 0) ^ 0xff;
  writeFileSync(file, bytes);
}
