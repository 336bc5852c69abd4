import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { openDatabaseForBulkLoad } from '../../../../src-main/trace/recorder/trace-builder.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { recoverFromSpools } from '../../../../src-main/trace/repair.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { sized } from '../../../support/full-size.ts';
import { MS, SampleRun, replicate, sampleHeader, startNode, writeSampleRun } from '../sample-run.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'recorder-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

const TABLES: Record<string, string> = {
  run: 'SELECT status, duration_ns, events, messages, operations, gaps, recorder_seq FROM run',
  event: 'SELECT source, incarnation, seq, at_ns, step, cause, kind, term, body FROM event ORDER BY 1, 2, 3',
  message:
    'SELECT id, sender, receiver, type, term, sent_ns, arrived_ns, delivered_ns, ended_ns, fate, reason, bytes, entries, granted, rank, span FROM message ORDER BY id',
  entry:
    'SELECT node, first, last, term, hash, from_ns, to_ns, commands FROM entry ORDER BY node, from_ns, first, to_ns',
  operation: 'SELECT * FROM (SELECT *, NULL AS key FROM operation) ORDER BY id',
  fault: 'SELECT id, type, targets, parameters, from_ns, to_ns, event FROM fault ORDER BY id',
  election: 'SELECT * FROM election ORDER BY number',
  density: 'SELECT * FROM density ORDER BY slot_ns, slot',
  lane: 'SELECT * FROM lane ORDER BY node, from_ns',
  operation_density:
    'SELECT slot_ns, slot, invoked, acknowledged, failed, unknown, max_ns, json(latencies) FROM operation_density ORDER BY slot_ns, slot',
  log_density: 'SELECT * FROM log_density ORDER BY slot_ns, slot',
  link_density: 'SELECT * FROM link_density ORDER BY slot_ns, slot',
  mark: 'SELECT * FROM mark ORDER BY slot_ns, slot, node, kind',
  objects: 'SELECT name, sql FROM sqlite_schema ORDER BY name',
  spool: 'SELECT * FROM spool ORDER BY file',
};

/** Returns the contents of a trace in a form that is independent of the recording order. */
function contents(file: string): Record<string, unknown[]> {
  const database = openDatabase(file, { readonly: true });
  const all: Record<string, unknown[]> = {};
  for (const [table, sql] of Object.entries(TABLES)) {
    all[table] = database
      .prepare(sql)
      .all()
      .map((row) => ({ ...(row as object), key: 0 }));
  }
  database.close();
  const trace = openTrace(file);
  const states: unknown[] = [];
  for (let ms = 0; ms < 1_400; ms += 7) states.push(trace.query('stateAt', { atNs: ms * MS }));
  trace.close();
  return { ...all, states };
}

/** Writes the sample run, followed by enough operations for several keyframes. */
function writeLongRun(into: string): SampleRun {
  const run = writeSampleRun(into);
  for (let index = 9; index <= 200; index++)
    replicate(run.at(800 + index * 2.5), 'n2', ['n1', 'n3'], 3, index);
  run.close();
  return run;
}

async function recordAtOnce(name: string, spoolFolder: string): Promise<string> {
  const file = join(folder, name);
  await TraceRecording.start(file, spoolFolder, sampleHeader()).close('complete', 'over');
  return file;
}

/** Creates a seeded generator of random integers in [0, bound). */
function draws(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

describe('a recording', () => {
  it('is a single file without journal files once it is closed', async () => {
    const run = writeSampleRun(folder);
    run.close();
    const file = await recordAtOnce('run.qlab', run.spoolFolder);
    expect(readdirSync(folder).sort()).toEqual(['run.qlab', 'spool']);
    const trace = openTrace(file);
    expect(trace.query('info', {})).toMatchObject({
      status: 'complete',
      gaps: 0,
      elections: 2,
      messages: 35,
      operations: 8,
    });
    trace.close();
  });

  it.each(sized([1], [1, 2, 3, 4]))(
    'is the same however its spools grow and whenever its recorder is restarted (seed %i)',
    async (seed) => {
      const run = writeLongRun(folder);
      const expected = contents(await recordAtOnce('expected.qlab', run.spoolFolder));
      expect(expected['event']?.length).toBeGreaterThan(5_000);

      const draw = draws(seed);
      const growing = join(folder, 'growing');
      mkdirSync(growing);
      const rest = new Map(
        readdirSync(run.spoolFolder).map((name) => [name, readFileSync(join(run.spoolFolder, name))]),
      );
      const file = join(folder, 'run.qlab');
      let recording = TraceRecording.start(file, growing, sampleHeader());
      while (rest.size > 0) {
        for (const [name, bytes] of rest) {
          const length = draw(bytes.length > 2_000 ? 40_000 : 3_000);
          appendFileSync(join(growing, name), bytes.subarray(0, length));
          if (length >= bytes.length) rest.delete(name);
          else rest.set(name, bytes.subarray(length));
        }
        recording.round();
        if (draw(3) > 0) continue;
        recording.abandon();
        recording = TraceRecording.start(file, growing, sampleHeader());
      }
      await recording.close('complete', 'over');
      expect(contents(file)).toEqual(expected);
    },
  );

  it.each([
    ['one thread', false],
    ['two threads', true],
  ])('built in one pass by %s from finished spools equals a trace recorded live', async (_, eventsApart) => {
    const run = writeLongRun(folder);
    const expected = contents(await recordAtOnce('expected.qlab', run.spoolFolder));
    const file = join(folder, 'run.qlab');
    writeFileSync(file, 'an older file of that name');
    const recording = TraceRecording.make(file, run.spoolFolder, sampleHeader(), { eventsApart });
    expect(readFileSync(file, 'utf8')).toBe('an older file of that name');
    await recording.close('complete', 'over');
    expect(contents(file)).toEqual(expected);
    expect(readdirSync(folder).sort()).toEqual(['expected.qlab', 'run.qlab', 'spool']);
  });

  it.each(['built by one thread', 'built by two threads', 'drained in one transaction'])(
    '%s puts late events in the right order',
    async (how) => {
      const run = writeLongRun(folder);
      const lab = run.at(1_350).begin('lab');
      // This event is larger than the recorder reads from a spool (per-process event file) at once, so the
      // rest of the run is recorded before the lab's following events.
      const command = { kind: 'note', text: 'x'.repeat(2 ** 21) };
      run.record('lab', { kind: 'operator', command, origin: 'test' });
      lab.flush();
      run.at(600).record('lab', { kind: 'process-paused', node: 'n3' });
      run.at(700).record('lab', { kind: 'process-resumed', node: 'n3' });
      run.close();
      const expected = contents(await recordAtOnce('expected.qlab', run.spoolFolder));
      const file = join(folder, 'run.qlab');
      const isDrained = how.startsWith('drained');
      const recording = isDrained
        ? TraceRecording.start(file, run.spoolFolder, sampleHeader())
        : TraceRecording.make(file, run.spoolFolder, sampleHeader(), { eventsApart: how.includes('two') });
      if (isDrained) await recording.drain(() => undefined);
      await recording.close('complete', 'over');
      expect(contents(file)).toEqual(expected);
      const trace = openTrace(file);
      const { nodes } = trace.query('stateAt', { atNs: 650 * MS });
      expect(nodes.find(({ id }) => id === 'n3')?.status).toBe('paused');
      trace.close();
    },
  );

  it('built in one pass is written without a journal', () => {
    const database = openDatabaseForBulkLoad(join(folder, 'run.qlab'));
    expect(database.pragma('journal_mode', { simple: true })).toBe('off');
    database.close();
  });

  it('that cannot be built names the file in its error, and leaves nothing behind', async () => {
    const run = writeSampleRun(folder);
    run.close();
    const recording = TraceRecording.make(join(folder, 'run.qlab'), run.spoolFolder, sampleHeader(), {
      eventsApart: true,
    });
    rmSync(run.spoolFolder, { recursive: true });
    await expect(recording.close('complete', 'over')).rejects.toThrow(/spool/);
    expect(readdirSync(folder)).toEqual([]);
  });

  it('that is abandoned while being built leaves nothing behind', () => {
    const run = writeSampleRun(folder);
    run.close();
    TraceRecording.make(join(folder, 'run.qlab'), run.spoolFolder, sampleHeader()).abandon();
    expect(readdirSync(folder)).toEqual(['spool']);
  });

  it('records a gap for events missing from a damaged spool, at the time of the preceding event', async () => {
    const run = new SampleRun(folder);
    run.at(1).record('lab', { kind: 'run-started', nodes: ['n1', 'n2', 'n3'] });
    startNode(run.at(2), 'n1', 1);
    run.flush();
    const file = join(run.spoolFolder, 'n1-1.spool');
    const before = readFileSync(file).length;
    run.at(3).record('n1', { kind: 'term', from: 0, to: 1, reason: 'damaged' });
    run.record('n1', { kind: 'term', from: 1, to: 2, reason: 'damaged' });
    run.flush();
    run.at(4).record('n1', { kind: 'term', from: 2, to: 3, reason: 'whole' });
    run.close();
    const bytes = readFileSync(file);
    bytes.writeUInt8(bytes.readUInt8(before + 20) ^ 1, before + 20);
    writeFileSync(file, bytes);

    const trace = openTrace(await recordAtOnce('run.qlab', run.spoolFolder));
    expect(trace.query('info', {}).gaps).toBe(1);
    const { events } = trace.query('events', {
      fromNs: 0,
      toNs: 10 * MS,
      limit: 10,
      filter: { kinds: ['gap'] },
    });
    expect(events.map(({ id, event, text }) => ({ id, text, atNs: event.atNs }))).toEqual([
      { id: 'recorder/1/1', text: 'The trace is missing events 2–3 of n1, incarnation 1', atNs: 2 * MS },
    ]);
    trace.close();
  });

  it('records a gap for a spool with a damaged tail, but not for a write torn by a crash', async () => {
    const run = new SampleRun(folder);
    for (const node of ['n1', 'n2']) {
      startNode(run.at(1), node, 1);
      run.flush();
      run.at(2).record(node, { kind: 'term', from: 0, to: 1, reason: 'last words' });
    }
    run.close();
    const damaged = join(run.spoolFolder, 'n1-1.spool');
    const bytes = readFileSync(damaged);
    bytes.writeUInt8(bytes.readUInt8(bytes.length - 3) ^ 1, bytes.length - 3);
    writeFileSync(damaged, bytes);
    const torn = join(run.spoolFolder, 'n2-1.spool');
    writeFileSync(torn, readFileSync(torn).subarray(0, -3));

    const trace = openTrace(await recordAtOnce('run.qlab', run.spoolFolder));
    expect(trace.query('info', {}).gaps).toBe(1);
    expect(
      trace.query('events', { fromNs: 0, toNs: 10 * MS, limit: 10, filter: { kinds: ['gap'] } }).events[0]
        ?.text,
    ).toBe('The trace is missing event 2 of n1, incarnation 1');
    trace.close();
  });

  it('refuses to resume in the file of another run', async () => {
    const run = writeSampleRun(folder);
    run.close();
    const file = await recordAtOnce('run.qlab', run.spoolFolder);
    const other = { ...sampleHeader(), runId: '01890a5d-ac96-774b-bcce-b302099a8058' };
    expect(() => TraceRecording.start(file, run.spoolFolder, other)).toThrow(/contains a different run/);
  });
});

describe('recovering a recording from its spools', () => {
  it('reads the remaining events, and marks the trace as truncated', async () => {
    const run = writeLongRun(folder);
    const expected = contents(await recordAtOnce('expected.qlab', run.spoolFolder));
    const cut = join(folder, 'cut');
    mkdirSync(cut);
    for (const name of readdirSync(run.spoolFolder)) {
      const bytes = readFileSync(join(run.spoolFolder, name));
      writeFileSync(join(cut, name), bytes.subarray(0, Math.floor(bytes.length / 2)));
    }
    const file = join(folder, 'run.qlab');
    const recording = TraceRecording.start(file, cut, sampleHeader());
    while (!recording.round().caughtUp);
    recording.abandon();

    await recoverFromSpools(file, run.spoolFolder);
    const trace = openTrace(file);
    expect(trace.query('info', {})).toMatchObject({
      status: 'truncated',
      statusReason: 'the recorder exited without closing the trace',
    });
    trace.close();
    const { run: _run, ...rest } = contents(file);
    const { run: _expectedRun, ...expectedRest } = expected;
    expect(rest).toEqual(expectedRest);
    expect(readdirSync(folder).filter((name) => name.startsWith('run.qlab'))).toEqual(['run.qlab']);
  });

  it('leaves a complete trace unchanged', async () => {
    const run = writeSampleRun(folder);
    run.close();
    const file = await recordAtOnce('run.qlab', run.spoolFolder);
    await recoverFromSpools(file, run.spoolFolder);
    const trace = openTrace(file);
    expect(trace.query('info', {}).status).toBe('complete');
    trace.close();
  });
});
