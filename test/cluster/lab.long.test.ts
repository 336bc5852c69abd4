import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DraftError } from '../../src-main/exercises/draft/draft.ts';
import { createAppBackend, type AppBackend } from '../../src-main/lab/lab.ts';
import { watchOpenFiles } from '../support/open-files.ts';
import { startCluster } from './harness/test-cluster.ts';

let home: string;
let lab: AppBackend;
let stopWatching: () => string[];
const told: string[] = [];

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  process.env['QUORUM_LAB_HOME'] = home;
  told.length = 0;
  stopWatching = watchOpenFiles(home);
  lab = createAppBackend({ kind: 'browser', log: (_level, text) => told.push(text) });
});
afterEach(async () => {
  await lab.close();
  delete process.env['QUORUM_LAB_HOME'];
  rmSync(home, { recursive: true, force: true });
  expect(stopWatching(), 'files that were moved or deleted while open').toEqual([]);
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

function ask<T>(file: string, sql: string): T[] {
  const trace = new Database(file, { readonly: true });
  try {
    return trace.prepare(sql).pluck().all() as T[];
  } finally {
    trace.close();
  }
}

let recorded: Promise<Buffer> | undefined;
const recordedTrace = () => (recorded ??= recordTrace());

async function recordTrace(): Promise<Buffer> {
  const run = await startCluster(1);
  try {
    await run.leader();
    await run.stop();
    return readFileSync(run.traceFile);
  } finally {
    run.remove();
  }
}

/** Returns a copy of the trace with a different run id. */
function renamed(trace: Buffer, runId: string): Buffer {
  const file = path.join(home, 'renamed.qlab');
  writeFileSync(file, trace);
  const database = new Database(file);
  database.prepare('UPDATE run SET run_id = ?').run(runId);
  database.close();
  const bytes = readFileSync(file);
  rmSync(file);
  return bytes;
}

/** Yields a file in chunks, as the window uploads it. */
async function* sent(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 65_536) {
    await Promise.resolve();
    yield bytes.subarray(at, at + 65_536);
  }
}

const runIdOf = (number: number) => `01890a5d-ac96-774b-bcce-b3020000000${number}`;

describe('closing the lab', () => {
  it('while a cluster is starting leaves a complete trace and no processes', async () => {
    const starting = lab.call('startRun', { nodes: 3, profile: 'raft-paper' }).then(
      () => 'started',
      (error: Error) => error.message,
    );
    await lab.close();
    expect(await starting).toBe('Quorum Lab is closing.');
    const [runId = ''] = readdirSync(path.join(home, 'runs'));
    const trace = path.join(home, 'runs', runId, 'run.qlab');
    expect(ask(trace, 'SELECT status FROM run')).toEqual(['complete']);
    const pids = ask<number>(trace, "SELECT body ->> '$.pid' FROM event WHERE kind = 'process-spawned'");
    expect(pids.length).toBeGreaterThanOrEqual(5);
    expect(pids.filter(isAlive)).toEqual([]);
    await expect(lab.call('startRun', { nodes: 3, profile: 'raft-paper' })).rejects.toThrow('closing');
  });
});

describe('a live run', () => {
  it('blocks a second run, rejects and records invalid commands, and is listed after it stops', async () => {
    const { runId } = (await lab.call('startRun', { nodes: 1, profile: 'raft-paper' })) as { runId: string };
    await expect(lab.call('startRun', { nodes: 1, profile: 'raft-paper' })).rejects.toThrow(
      /is running. Stop it first/,
    );
    const follow = (stream: string, params: object) =>
      new Promise((resolve) => lab.subscribe(stream, params, async (first) => resolve(first), resolve));
    const refusal = /is running. Stop it first, because a simulation would affect/;
    expect(await follow('whatIf', { runId })).toEqual({ reason: expect.stringMatching(refusal) });
    await expect(
      follow('plan', { system: 'etcd', zones: [{ name: 'a', members: 3 }], roundTrips: [] }),
    ).rejects.toThrow(refusal);
    await expect(lab.call('draftExercise', { runId })).rejects.toThrow(DraftError);
    await expect(lab.call('deleteRun', { runId })).rejects.toThrow('live');
    const resume = { runId, command: { kind: 'resume', node: 'n1' } };
    await expect(lab.call('execute', resume, 'test')).rejects.toThrow('n1 is not paused.');
    await expect(lab.call('execute', { runId, command: { kind: 'kill', node: 'n2' } })).rejects.toThrow(
      'no node n2',
    );
    const [first, second] = await Promise.all([
      lab.call('stopRun', { runId }),
      lab.call('stopRun', { runId }),
    ]);
    expect(first).toEqual(second);
    expect(first).toMatchObject({ runId, status: 'complete', nodes: 1 });
    await expect(lab.call('execute', resume)).rejects.toThrow('not live');
    const trace = path.join(home, 'runs', runId, 'run.qlab');
    expect(
      ask(
        trace,
        "SELECT body ->> '$.refused' FROM event WHERE kind = 'operator' AND body ->> '$.refused' IS NOT NULL",
      ),
    ).toEqual(['n1 is not paused.', 'There is no node n2 in this cluster. Its nodes are n1.']);
    expect(await lab.call('listRuns', {})).toMatchObject({ runs: [{ runId, status: 'complete' }] });
    await lab.call('deleteRun', { runId });
    expect(await lab.call('listRuns', {})).toEqual({ runs: [] });
    expect(readdirSync(path.join(home, 'trash'))).toEqual([runId]);
    expect(told).toEqual([]);
  });
});

describe('saved runs', () => {
  it('answer all queries, even when many runs are queried at once', async () => {
    const trace = await recordedTrace();
    const runIds = [1, 2, 3, 4, 5, 6, 7].map(runIdOf);
    for (const runId of runIds) {
      expect(await lab.importTrace('a.qlab', sent(renamed(trace, runId)))).toBe(runId);
    }
    const answers = await Promise.all(
      [...runIds, ...runIds].map((runId) => lab.call('query', { runId, query: 'info', params: {} })),
    );
    expect(answers.map((info) => (info as { runId: string }).runId)).toEqual([...runIds, ...runIds]);
  });

  it('are not created from a file that is not a trace, or from a trace whose run id is a path', async () => {
    const trace = await recordedTrace();
    const before = readdirSync(home, { recursive: true }).sort();
    await expect(lab.importTrace('notes.txt', sent(Buffer.from('x'.repeat(2_000))))).rejects.toThrow(
      /^notes\.txt is not a trace/,
    );
    await expect(lab.importTrace('evil.qlab', sent(renamed(trace, '../../elsewhere')))).rejects.toThrow(
      /^evil\.qlab is damaged: its run id is invalid/,
    );
    expect(readdirSync(home, { recursive: true }).sort()).toEqual(
      [...new Set([...before, 'foreign'])].sort(),
    );
  });

  it('cannot be renamed if they do not exist, and the title is not stored', async () => {
    await expect(lab.call('renameRun', { runId: runIdOf(1), title: 'Mine' })).rejects.toThrow(
      'was not found',
    );
    expect(readdirSync(home)).not.toContain('catalogue.json');
  });
});

describe('two labs that share a data folder', () => {
  it("see each other's runs and titles, do not touch each other's recordings, and keep working when one closes", async () => {
    const trace = renamed(await recordedTrace(), runIdOf(1));
    const other = createAppBackend({ kind: 'browser', log: (_level, text) => told.push(text) });
    const runsOf = async (asked: AppBackend) => {
      const { runs } = (await asked.call('listRuns', {})) as {
        runs: { runId: string; title: string; status: string }[];
      };
      return new Map(runs.map((run) => [run.runId, run]));
    };
    try {
      const sentRun = await lab.importTrace('a.qlab', sent(trace));
      await other.call('renameRun', { runId: sentRun, title: 'Named by the other' });
      expect((await runsOf(lab)).get(sentRun)).toMatchObject({ title: 'Named by the other' });
      expect((await runsOf(other)).get(sentRun)).toMatchObject({ title: 'Named by the other' });

      await other.call('noteRunOpened', { runId: sentRun });
      await other.call('noteRunHeadline', { runId: sentRun, headline: 'It kept its leader' });
      const openedAt = expect.stringMatching(/^\d{4}-.*Z$/) as string;
      expect((await runsOf(lab)).get(sentRun)).toMatchObject({ openedAt, headline: 'It kept its leader' });

      const { runId } = (await other.call('startRun', { nodes: 1, profile: 'raft-paper' })) as {
        runId: string;
      };
      expect((await runsOf(lab)).get(runId)).toMatchObject({ status: 'recording' });
      expect(await lab.call('query', { runId, query: 'info', params: {} })).toMatchObject({
        status: 'recording',
      });
      expect(readdirSync(path.join(home, 'runs', runId))).toContain('spool');
      // The limit of one live run is per lab, so the other lab's run does not prevent this one from starting.
      const own = (await lab.call('startRun', { nodes: 1, profile: 'raft-paper' })) as { runId: string };
      await lab.call('stopRun', { runId: own.runId });
      expect(await other.call('stopRun', { runId })).toMatchObject({ status: 'complete' });
      expect((await runsOf(lab)).get(runId)).toMatchObject({ status: 'complete' });

      await other.close();
      expect([...(await runsOf(lab)).keys()].sort()).toEqual([sentRun, runId, own.runId].sort());
      expect(await lab.call('query', { runId, query: 'info', params: {} })).toMatchObject({ gaps: 0 });
      expect(told).toEqual([]);
    } finally {
      await other.close();
    }
  });
});

describe('an API call', () => {
  it.each([
    ['nonsense', {}, 'The lab has no method "nonsense".'],
    ['__proto__', {}, 'The lab has no method "__proto__".'],
    ['startRun', { nodes: 10, profile: 'workshop' }, 'startRun (nodes): a cluster must have 1 to 9 nodes.'],
    ['startRun', { nodes: 3, profile: 'workshop', folder: '/' }, 'startRun: Unrecognized key: "folder".'],
    ['query', { runId: '../..', query: 'info', params: {} }, 'query (runId): the run id must be a UUID.'],
    ['help', { name: '../../package' }, /^help \(name\): /],
    ['deleteRun', {}, /^deleteRun \(runId\): /],
  ])('%s %j is rejected by schema validation', async (method, params, sentence) => {
    await expect(lab.call(method, params)).rejects.toThrow(sentence);
  });
});

describe('an invalid command', () => {
  it('returns an error, is recorded as rejected, and does not stop the run', async () => {
    const { runId } = (await lab.call('startRun', { nodes: 3, profile: 'raft-paper' })) as { runId: string };
    const inject = (fault: object) => lab.call('execute', { runId, command: { kind: 'inject', fault } });
    await inject({ type: 'clog', links: ['n1>n2'] });
    await lab.call('execute', { runId, command: { kind: 'kill', node: 'n3' } });
    const fixed = (ms: number) => ({ kind: 'fixed', ms });
    await expect(inject({ type: 'hold', links: ['n1>n2'] })).rejects.toThrow('conflicts with fault f1');
    await expect(inject({ type: 'kill', node: 'n9' })).rejects.toThrow('There is no node n9');
    await expect(inject({ type: 'clock-freeze', node: 'n3' })).rejects.toThrow('n3 is down');
    await expect(inject({ type: 'delay', links: ['n1>n2'], delay: fixed(-5) })).rejects.toThrow(
      'must not be negative',
    );
    await expect(inject({ type: 'delay', links: ['n1>n1'], delay: fixed(5) })).rejects.toThrow(
      'two different nodes',
    );
    await lab.call('execute', { runId, command: { kind: 'heal' } });
    await lab.call('execute', { runId, command: { kind: 'put', key: 'k', value: 'v' } });
    await lab.call('stopRun', { runId });
    const file = path.join(home, 'runs', runId, 'run.qlab');
    const refused = ask<string>(
      file,
      `SELECT body ->> '$.refused' FROM event WHERE kind = 'operator' AND body ->> '$.refused' IS NOT NULL ORDER BY at_ns`,
    );
    expect(refused).toEqual([
      expect.stringContaining('conflicts with fault f1'),
      expect.stringContaining('There is no node n9'),
      expect.stringContaining('n3 is down'),
      expect.stringContaining('must not be negative'),
      expect.stringContaining('two different nodes'),
    ]);
    expect(ask(file, `SELECT count(*) FROM event WHERE kind = 'fault-started'`)).toEqual([2]);
  });
});
