import { mkdirSync, readdirSync, readFileSync, writeFileSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exportTrace } from '../../../src-main/exchange/export.ts';
import { copyTrace } from '../../../src-main/exchange/qlab/trace-copy.ts';
import { expandTrace } from '../../../src-main/trace/expand.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader, writeSampleRun } from '../trace/sample-run.ts';
import { ExchangeFolder, FRESH_ID, withTrace, sampleStates } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const NOTE = 'the old leader still answers';
const DELETED = 'a note that was deleted';
const title = 'As it is called by now';

function marked(number: number, note: string): Parameters<TraceRecording['bookmark']>[0] {
  const id = `01890a5d-ac96-774b-bcce-00000000000${number}`;
  const createdAt = '2026-01-02T03:04:05.000Z';
  const bookmark = { id, atNs: 5, event: null, title: 'Mark', note, fromNs: null, toNs: null, createdAt };
  return { kind: 'add', bookmark };
}

/** Starts a recording in its own folder, and leaves it open. */
function recording(name: string): { file: string; recorder: TraceRecording } {
  const place = join(folder.path, name);
  mkdirSync(place);
  const run = writeSampleRun(place);
  run.close();
  const file = join(place, 'run.qlab');
  const recorder = TraceRecording.start(file, run.spoolFolder, sampleHeader());
  while (!recorder.round(true).caughtUp);
  recorder.bookmark(marked(1, NOTE));
  recorder.bookmark(marked(2, DELETED));
  recorder.bookmark({ kind: 'remove', id: '01890a5d-ac96-774b-bcce-000000000002' });
  return { file, recorder };
}

async function copied(traceFile: string, redact = false, compressed = false): Promise<string> {
  const out = join(mkdtempSync(join(folder.path, 'copy-')), 'copy.qlab');
  const asked = { traceFile, title, redact, out, part: `${out}.part`, force: false, freshId: FRESH_ID };
  await copyTrace({ ...asked, format: 'qlab', compressed }, () => undefined);
  expect(readdirSync(join(out, '..'))).toEqual(['copy.qlab']);
  return out;
}

const notesIn = (file: string): string[] =>
  withTrace(file, (trace) => trace.query('bookmarks', {}).bookmarks.map(({ note }) => note));

describe('a trace exported as a .qlab file', () => {
  let closed: { file: string; states: ReturnType<typeof sampleStates> };
  beforeAll(async () => {
    const { file, recorder } = recording('closed');
    await recorder.close('complete', 'over');
    closed = { file, states: sampleStates(file) };
  });

  it('has the same contents, its notes and its new title, but no deleted data', async () => {
    const { file, states } = closed;
    const copy = await copied(file);
    expect(sampleStates(copy)).toEqual(states);
    expect(notesIn(copy)).toEqual([NOTE]);
    expect(withTrace(copy, (trace) => trace.query('info', {}))).toMatchObject({ title, status: 'complete' });
    expect(readFileSync(copy, 'latin1')).not.toContain(DELETED);
  });

  it('is a closed, valid copy if the original is still being recorded, and the recording continues', async () => {
    const { file, recorder } = recording('live');
    const events = recorder.events;
    const copy = await copied(file);
    const known = withTrace(copy, (trace) => trace.query('info', {}));
    expect(known).toMatchObject({
      status: 'truncated',
      statusReason: 'exported while it was still being recorded',
      events,
    });
    expect(notesIn(copy)).toEqual([NOTE]);
    recorder.bookmark(marked(3, 'later'));
    await recorder.close('complete', 'over');
    expect(withTrace(file, (trace) => trace.query('info', {}).status)).toBe('complete');
    expect(sampleStates(copy)).toEqual(sampleStates(file));
  });

  it('has a new id, and no user text, if it is redacted', async () => {
    const { file, states } = closed;
    const copy = await copied(file, true);
    const known = withTrace(copy, (trace) => trace.query('info', {}));
    expect(known).toMatchObject({ runId: FRESH_ID, title: 'Redacted trace' });
    expect(notesIn(copy)).toEqual(['']);
    for (const text of [NOTE, title, 'A sample']) expect(readFileSync(copy, 'latin1')).not.toContain(text);
    const leaders = (of: typeof states) => of.map(({ nodes }) => nodes.map(({ role, term }) => [role, term]));
    expect(leaders(sampleStates(copy))).toEqual(leaders(states));
  });

  it('has the same contents after it is compressed, decompressed and expanded', async () => {
    const { file, states } = closed;
    const copy = await copied(file, false, true);
    writeFileSync(copy, gunzipSync(readFileSync(copy)));
    const database = openDatabase(copy);
    expandTrace((sql) => database.exec(sql));
    database.close();
    expect(sampleStates(copy)).toEqual(states);
  });

  it('never overwrites the original trace, in any format', async () => {
    const { file } = closed;
    const asked = {
      traceFile: file,
      redact: false,
      out: file,
      part: `${file}.part`,
      force: true,
      freshId: FRESH_ID,
    };
    await expect(copyTrace({ ...asked, format: 'qlab' }, () => undefined)).rejects.toThrow('is an input');
    expect(() => exportTrace({ ...asked, format: 'ndjson' }, () => undefined)).toThrow('is an input');
    openTrace(file).close();
  });
});
