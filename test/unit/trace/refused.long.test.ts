import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TraceOpenError } from '../../../src-main/trace/reader/trace-open-error.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { SCHEMA_VERSION } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader, writeSampleRun } from './sample-run.ts';

/** SQLite's default page size. */
const PAGE_BYTES = 4_096;

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'refused-'));
  file = join(folder, 'run.qlab');
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function recordSample(): Promise<void> {
  const run = writeSampleRun(folder);
  run.close();
  await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
}

/** Modifies a recorded trace with SQL, as an attacker could. */
async function tamper(sql: string): Promise<void> {
  await recordSample();
  const database = openDatabase(file);
  database.exec(sql);
  database.close();
}

function refusal(path = file): string {
  try {
    openTrace(path).close();
  } catch (error) {
    expect(error).toBeInstanceOf(TraceOpenError);
    return (error as Error).message;
  }
  throw new Error('the file was opened');
}

describe('an invalid trace file is rejected with its name and a remedy:', () => {
  it('a missing file', () => {
    expect(refusal()).toBe(`${file} does not exist. Check the path, or choose another trace.`);
  });

  it('a folder', () => {
    mkdirSync(file);
    expect(refusal()).toMatch(/is a folder, not a trace\. Choose a \.qlab file/);
  });

  it('an empty file', () => {
    writeFileSync(file, '');
    expect(refusal()).toMatch(/run\.qlab is empty\. Choose a \.qlab file/);
  });

  it('a text file', () => {
    writeFileSync(file, 'Not a trace at all, but long enough to hold the head of one.'.repeat(10));
    expect(refusal()).toMatch(/run\.qlab is not a trace: it is not an SQLite file\. Choose a \.qlab file/);
  });

  it('another program’s database', () => {
    const database = openDatabase(file);
    database.exec('CREATE TABLE event (id INTEGER)');
    database.close();
    expect(refusal()).toMatch(/run\.qlab is an SQLite file, but not a trace\. Choose a \.qlab file/);
  });

  it('a trace of a later version', async () => {
    const later = SCHEMA_VERSION + 1;
    await tamper(`PRAGMA user_version = ${later}`);
    expect(refusal()).toContain(
      `recorded by a later version of Quorum Lab (trace version ${later}; this one reads up to ${SCHEMA_VERSION}). Update Quorum Lab`,
    );
  });

  it('a trace truncated at any page', async () => {
    await recordSample();
    const whole = readFileSync(file);
    expect(whole.length / PAGE_BYTES).toBeGreaterThan(40);
    for (let bytes = whole.length - PAGE_BYTES; bytes > 0; bytes -= PAGE_BYTES) {
      truncateSync(file, bytes);
      expect(refusal()).toBe(
        `${file} is incomplete: it has ${bytes} of ${whole.length} bytes. Copy it again from its source.`,
      );
    }
    writeFileSync(file, whole.subarray(0, whole.length - 1));
    expect(refusal()).toMatch(/run\.qlab is incomplete/);
    writeFileSync(file, whole.subarray(0, 50));
    expect(refusal()).toMatch(/run\.qlab is (incomplete|damaged|not a trace)/);
  });

  it('a trace with a missing table', async () => {
    await tamper('DROP TABLE message');
    expect(refusal()).toMatch(
      /run\.qlab is damaged: its tables do not match the trace schema\. Copy it again/,
    );
  });

  it.each([
    'DROP TABLE event; CREATE VIEW event AS WITH RECURSIVE r(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM r) SELECT x FROM r',
    'CREATE TABLE extra (text)',
    'CREATE VIEW extra AS SELECT 1',
    'ALTER TABLE event ADD COLUMN extra GENERATED ALWAYS AS (hex(body)) VIRTUAL',
    'CREATE TRIGGER extra AFTER INSERT ON finding BEGIN DELETE FROM event; END',
    'CREATE INDEX extra ON event (abs(seq))',
    'CREATE VIRTUAL TABLE extra USING fts5 (text)',
    'DELETE FROM run',
    "UPDATE run SET run_id = '../../elsewhere'",
  ])('a trace that was tampered with (%s)', async (sql) => {
    await tamper(sql);
    expect(refusal()).toMatch(/run\.qlab is damaged: .*\. Copy it again/);
  });

  it('a trace with corrupt pages', async () => {
    await recordSample();
    const bytes = readFileSync(file);
    bytes.fill(0x5a, 100);
    writeFileSync(file, bytes);
    expect(refusal()).toMatch(/run\.qlab is damaged: .*\. Copy it again/);
  });

  it('a trace whose journal names other files, which SQLite would delete', async () => {
    await recordSample();
    writeFileSync(
      `${file}-journal`,
      Buffer.from(`d9d505f920a163d7${'00'.repeat(504)}d9d505f920a163d7`, 'hex'),
    );
    expect(refusal()).toMatch(/run\.qlab-journal refers to other files, .*\. Remove it/);
  });

  it('and no files are left next to it', () => {
    writeFileSync(file, 'x'.repeat(1_000));
    refusal();
    expect(readdirSync(folder)).toEqual(['run.qlab']);
  });
});

describe('a trace', () => {
  it('that is truncated at any page, with a matching header, returns the remaining data or is rejected', async () => {
    await recordSample();
    const whole = readFileSync(file);
    const questions = (trace: TraceHandle): (() => unknown)[] => [
      () => trace.query('info', {}),
      () => trace.query('stateAt', { atNs: 800e6 }),
      () => trace.query('events', { fromNs: 0, toNs: 2e9, limit: 500 }),
      () => trace.query('messages', { fromNs: 0, toNs: 2e9, limit: 500, heartbeats: true }),
    ];
    let answered = 0;
    for (let pages = whole.length / PAGE_BYTES - 1; pages > 0; pages--) {
      whole.writeUInt32BE(pages, 28);
      writeFileSync(file, whole.subarray(0, pages * PAGE_BYTES));
      try {
        const trace = openTrace(file, { foreign: true });
        for (const ask of questions(trace)) {
          try {
            expect(ask()).toBeTypeOf('object');
            answered++;
          } catch (error) {
            expect((error as Error).message).toContain(file);
          }
        }
        trace.close();
      } catch (error) {
        expect(error).toBeInstanceOf(TraceOpenError);
        expect((error as Error).message).toMatch(/run\.qlab is damaged: .*\. Copy it again/);
      }
    }
    expect(answered).toBeGreaterThan(0);
  });

  it('with an oversized value is rejected, even if a page of that table is damaged', async () => {
    await tamper('UPDATE event SET body = zeroblob(6 << 20) WHERE key = 1');
    const database = openDatabase(file, { readonly: true });
    const last = database
      .prepare(
        "SELECT pageno FROM dbstat WHERE name = 'event' AND pagetype = 'leaf' ORDER BY path DESC LIMIT 1",
      )
      .pluck()
      .get() as number;
    database.close();
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.fill(0xff, (last - 1) * PAGE_BYTES, last * PAGE_BYTES));
    expect(() => openTrace(file, { foreign: true })).toThrow(/a value in event\.body is too large \(6 MiB\)/);
  });

  it('with damaged events returns an error instead of a wrong result, and still answers other queries', async () => {
    await tamper(`UPDATE event SET body = '{"kind": broken' WHERE kind = 'commit'`);
    const trace = openTrace(file);
    expect(() => trace.query('stateAt', { atNs: 800e6 })).toThrow(
      /The query "stateAt" failed on .*run\.qlab: event n1\/1\/\d+ is damaged; copy/,
    );
    expect(trace.query('info', {}).status).toBe('complete');
    trace.close();
  });

  it('with a cycle of causes returns a finite chain', async () => {
    await tamper(`UPDATE event SET cause = 'lab/1/2' WHERE source = 'lab' AND seq = 1;
      UPDATE event SET cause = 'lab/1/1' WHERE source = 'lab' AND seq = 2`);
    const trace = openTrace(file);
    const { causes, effects } = trace.query('chain', { id: 'lab/1/1', limit: 100 });
    expect(causes.map((cause) => cause.id)).toEqual(['lab/1/2', 'lab/1/1']);
    expect(effects.map((effect) => effect.id)).toEqual(['lab/1/2']);
    trace.close();
  });
});
