/** Runs the recorder and the reader as real processes, and talks to them as the lab does. */
import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RecorderStatusSnapshot } from '../../../../src-main/trace/model/state/live-snapshot.ts';
import type {
  MessageFromReader,
  MessageFromRecorder,
  MessageToReader,
  MessageToRecorder,
  TraceLimits,
} from '../../../../src-main/trace/trace-messages.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import type { SampleRun } from '../sample-run.ts';
import { MS, replicate, sampleHeader, writeSampleRun } from '../sample-run.ts';

let folder: string;
const children: ChildProcess[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'process-'));
});
afterEach(async () => {
  // Windows cannot delete a trace that a process still has open.
  await Promise.all(children.splice(0).map(kill));
  rmSync(folder, { recursive: true });
});

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}

/** A forked process and the messages received from it so far. */
class Peer<From extends { kind: string }, To extends object> {
  readonly child: ChildProcess;
  readonly #heard: From[] = [];
  #wake: (() => void) | undefined;

  constructor(entry: string) {
    const path = resolve(import.meta.dirname, '../../../../src-main/trace', entry);
    this.child = fork(path, { serialization: 'advanced', execArgv: [] });
    children.push(this.child);
    this.child.on('message', (message) => {
      this.#heard.push(message as From);
      this.#wake?.();
    });
  }

  say(message: To): void {
    this.child.send(message);
  }

  /** Waits for the next message of this kind that satisfies `matches`, and skips all others. */
  async hear<K extends From['kind']>(
    kind: K,
    matches: (message: Extract<From, { kind: K }>) => boolean = () => true,
  ): Promise<Extract<From, { kind: K }>> {
    for (;;) {
      for (let next = this.#heard.shift(); next !== undefined; next = this.#heard.shift()) {
        const found = next as Extract<From, { kind: K }>;
        if (next.kind === kind && matches(found)) return found;
      }
      await new Promise<void>((wake) => (this.#wake = wake));
    }
  }
}

function startRecorder(
  run: SampleRun,
  limits: TraceLimits = {},
): Peer<MessageFromRecorder, MessageToRecorder> {
  const recorder = new Peer<MessageFromRecorder, MessageToRecorder>('recorder/main.ts');
  const { spoolFolder } = run;
  const traceFile = join(folder, 'run.qlab');
  recorder.say({ kind: 'start', traceFile, spoolFolder, header: sampleHeader(), limits });
  return recorder;
}

function snapshotWith(
  recorder: Peer<MessageFromRecorder, MessageToRecorder>,
  matches: (snapshot: RecorderStatusSnapshot) => boolean,
): Promise<{ snapshot: RecorderStatusSnapshot }> {
  return recorder.hear('snapshot', ({ snapshot }) => {
    recorder.say({ kind: 'snapshotTaken' });
    return matches(snapshot);
  });
}

describe('a recorder process', () => {
  it('sends live snapshots, can be read while it records, and closes the trace on request', async () => {
    const run = writeSampleRun(folder);
    const recorder = startRecorder(run);
    await recorder.hear('ready');
    recorder.say({ kind: 'watch', hz: 30 });
    const { snapshot } = await snapshotWith(recorder, ({ events }) => events === 259);
    expect(snapshot).toMatchObject({
      atNs: 800 * MS,
      messages: 35,
      backlogBytes: 0,
      timerLatenessMsMax: 0.9,
    });
    expect(snapshot.reachedNs).toBeGreaterThanOrEqual(snapshot.atNs);
    expect(snapshot.state.nodes.map(({ id, status, role, term }) => [id, status, role, term])).toEqual([
      ['n1', 'running', 'follower', 3],
      ['n2', 'running', 'leader', 3],
      ['n3', 'running', 'candidate', 3],
    ]);
    expect(snapshot.elections.map((election) => election.leader)).toEqual(['n1', 'n2']);
    expect(snapshot.traffic.messages.filter(({ type }) => type.includes('Vote'))).toHaveLength(6);
    // The message rate is 0 because the sample run's clock started an hour ago, so none of its messages is
    // recent.
    expect(snapshot.links).toContainEqual({ from: 'n2', to: 'n3', perSecond: 0 });
    expect(snapshot.notable.map((one) => one.text)).toContain(
      'n2 becomes leader of term 3: votes from n2, n3',
    );
    expect(snapshot.operations.at(-1)?.toNs).toBeGreaterThan(snapshot.reachedNs);

    const trace = openTrace(join(folder, 'run.qlab'));
    expect(trace.query('info', {})).toMatchObject({ status: 'recording', events: 259 });
    const command = { kind: 'wait', until: '1 operations acknowledged' };
    const wait = run.at(840).record('lab', { kind: 'operator', command, origin: 'scenario' });
    replicate(run.at(850), 'n2', ['n3'], 3, 9);
    const later = await snapshotWith(recorder, ({ waits }) => (waits[0]?.acknowledged ?? 0) > 0);
    expect(later.snapshot.waits).toEqual([{ event: wait, acknowledged: 1, writes: 1 }]);
    expect(trace.query('info', {}).events).toBeGreaterThan(259);

    run.close();
    recorder.say({ kind: 'close', reason: 'the test is over' });
    await recorder.hear('written');
    expect(trace.query('info', {}).status).toBe('complete');
    const closed = await recorder.hear('closed');
    expect(closed).toMatchObject({ gaps: 0 });
    expect(trace.query('info', {})).toMatchObject({ status: 'complete', events: closed.events });
    expect(readdirSync(folder).sort()).toEqual(['run.qlab', 'spool']);
    trace.close();
  });

  it('leaves a truncated trace when killed, and resumes without gaps when restarted', async () => {
    const run = writeSampleRun(folder);
    const first = startRecorder(run);
    await first.hear('ready');
    first.say({ kind: 'watch', hz: 30 });
    await snapshotWith(first, ({ events }) => events === 259);
    await kill(first.child);
    const trace = openTrace(join(folder, 'run.qlab'));
    expect(trace.query('info', {})).toMatchObject({
      status: 'truncated',
      statusReason: 'the recorder exited without closing the trace',
      events: 259,
    });

    replicate(run.at(850), 'n2', ['n3'], 3, 9);
    run.close();
    const second = startRecorder(run);
    await second.hear('ready');
    second.say({ kind: 'close', reason: 'the test is over' });
    expect(await second.hear('closed')).toMatchObject({ gaps: 0 });
    const { events } = trace.query('events', { fromNs: 0, toNs: 900 * MS, limit: 1_000 });
    const perStream = new Map<string, number[]>();
    for (const { event } of events) {
      const stream = `${event.source}/${event.incarnation}`;
      perStream.set(stream, [...(perStream.get(stream) ?? []), event.seq]);
    }
    for (const numbers of perStream.values()) {
      expect(numbers.sort((a, b) => a - b)).toEqual(numbers.map((_, at) => at + 1));
    }
    expect(trace.query('info', {})).toMatchObject({ status: 'complete', operations: 9 });
    trace.close();
  });

  it('survives Ctrl+C in its parent’s terminal, as does a reader', async (context) => {
    if (process.platform === 'win32') context.skip('Windows cannot send SIGINT to a single process');
    const run = writeSampleRun(folder);
    const recorder = startRecorder(run);
    await recorder.hear('ready');
    const reader = new Peer<MessageFromReader, MessageToReader>('reader/main.ts');
    reader.say({ kind: 'start', traceFile: join(folder, 'run.qlab') });
    await reader.hear('ready');
    recorder.child.kill('SIGINT');
    reader.child.kill('SIGINT');
    run.close();
    recorder.say({ kind: 'close', reason: 'the test is over' });
    await recorder.hear('closed');
    reader.say({ kind: 'query', id: 1, query: 'info', params: {} });
    expect(JSON.parse((await reader.hear('answer')).json)).toMatchObject({ status: 'complete' });
  });

  it('reports why it cannot record', async () => {
    const run = writeSampleRun(folder);
    run.close();
    writeFileSync(join(folder, 'run.qlab'), 'something else');
    const recorder = startRecorder(run);
    const { error } = await recorder.hear('failed');
    expect(error).toMatch(/run\.qlab is not a trace; choose another name/);
  });

  it('exits when its parent disconnects', async () => {
    const run = writeSampleRun(folder);
    const recorder = startRecorder(run);
    await recorder.hear('ready');
    const gone = once(recorder.child, 'exit');
    recorder.child.disconnect();
    await gone;
    run.close();
  });
});

describe('a recorder process that reaches a limit', () => {
  it('reports the limit, keeps recording, and closes the trace as truncated with that reason', async () => {
    const run = writeSampleRun(folder);
    const recorder = startRecorder(run, { traceBytesMax: 20 * 1024 });
    const { reason } = await recorder.hear('limit');
    expect(reason).toBe(
      'the trace has reached its size limit (20.5 kB); raise the limit or record a shorter run',
    );
    run.at(900).record('lab', { kind: 'run-stopped', reason });
    run.close();
    recorder.say({ kind: 'close', reason });
    expect(await recorder.hear('closed')).toMatchObject({ events: 260, gaps: 0 });
    const trace = openTrace(join(folder, 'run.qlab'));
    expect(trace.query('info', {})).toMatchObject({ status: 'truncated', statusReason: reason, events: 260 });
    trace.close();
  });
});

describe('a reader process', () => {
  it('answers queries, reports an invalid query, and rejects a missing trace', async () => {
    const run = writeSampleRun(folder);
    run.close();
    const recorder = startRecorder(run);
    await recorder.hear('ready');
    recorder.say({ kind: 'close', reason: 'the test is over' });
    await recorder.hear('closed');

    const reader = new Peer<MessageFromReader, MessageToReader>('reader/main.ts');
    reader.say({ kind: 'start', traceFile: join(folder, 'run.qlab') });
    await reader.hear('ready');
    reader.say({ kind: 'query', id: 7, query: 'elections', params: {} });
    const { id, json } = await reader.hear('answer');
    expect(id).toBe(7);
    expect(JSON.parse(json)).toMatchObject({ elections: [{ term: 1 }, { term: 3 }] });
    reader.say({ kind: 'query', id: 8, query: 'nonsense', params: {} } as unknown as MessageToReader);
    expect(await reader.hear('error')).toMatchObject({
      id: 8,
      error: 'unknown trace query "nonsense"',
    });

    const refusing = new Peer<MessageFromReader, MessageToReader>('reader/main.ts');
    refusing.say({ kind: 'start', traceFile: join(folder, 'absent.qlab') });
    expect((await refusing.hear('refused')).error).toMatch(/absent\.qlab does not exist/);
  });
});
