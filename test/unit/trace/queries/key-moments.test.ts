/** Tests the `keyMoments` query on a run in which the leader is killed while a client writes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CAS_MISMATCH_ERROR } from '../../../../src-main/trace/model/events.ts';
import type { RunHighlights } from '../../../../src-main/trace/model/queries/queries.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { MS, sampleHeader, writeSampleRun } from '../sample-run.ts';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'key-moments-'));
  file = join(folder, 'run.qlab');
  const run = writeSampleRun(folder);
  run.close();
  await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
});
afterEach(() => rmSync(folder, { recursive: true }));

function ask(): RunHighlights {
  const trace = openTrace(file);
  try {
    return trace.query('keyMoments', {});
  } finally {
    trace.close();
  }
}

function change(...statements: string[]): void {
  const database = openDatabase(file);
  for (const statement of statements) database.exec(statement);
  database.close();
}

/** Replaces the run's operations with the given ones. Times are in milliseconds. */
function operations(...rows: [invokedMs: number, completedMs: number, outcome: string][]): void {
  change(
    'DELETE FROM operation',
    ...rows.map(
      ([invoked, completed, outcome], at) =>
        `INSERT INTO operation (id, invoked_ns, completed_ns, outcome)
        VALUES ('o${at}', ${invoked * MS}, ${completed * MS}, '${outcome}')`,
    ),
  );
}

describe('the key moments', () => {
  it('count the cluster as up once it has its first leader', () => {
    const trace = openTrace(file);
    const [election] = trace.query('elections', {}).elections;
    trace.close();
    expect(ask()).toMatchObject({ firstFinding: null, upNs: election?.electedNs });
  });

  it('are null if nothing happened, and the cluster counts as up once its nodes have started', () => {
    change('DELETE FROM leaderless', 'DELETE FROM election', 'DELETE FROM operation');
    const { upNs, ...others } = ask();
    expect(others).toEqual({ unanswered: null, firstFinding: null });
    expect(upNs).toBeGreaterThan(0);
  });

  it('include the earliest finding, regardless of the order in which findings were written', () => {
    const insert = 'INSERT INTO finding (rule, at_ns, event, text) VALUES';
    change(
      `${insert} ('log-matching', 500, NULL, 'later')`,
      `${insert} ('leader-lease', 400, 'n1/1/1', 'first')`,
    );
    expect(ask().firstFinding).toEqual({ rule: 'leader-lease', atNs: 400, event: 'n1/1/1', text: 'first' });
  });
});

describe('the longest time without a response', () => {
  const unanswered = (): number[] | null => {
    const found = ask().unanswered;
    return found && [found.fromNs / MS, found.toNs / MS];
  };

  it('starts at the first call that had to wait, and excludes idle time', () => {
    operations([0, 10, 'ok'], [500, 520, 'ok'], [521, 525, 'ok']);
    expect(unanswered()).toEqual([500, 520]);
  });

  it('does not end at a call that failed or timed out', () => {
    operations([0, 10, 'ok'], [11, 100, 'unknown'], [101, 200, 'fail'], [201, 230, 'ok'], [231, 250, 'ok']);
    expect(unanswered()).toEqual([11, 230]);
  });

  it('extends to the last call if no further response came, and covers a whole run without responses', () => {
    operations([0, 10, 'ok'], [12, 90, 'unknown']);
    expect(unanswered()).toEqual([12, 90]);
    operations([5, 50, 'unknown'], [51, 90, 'unknown']);
    expect(unanswered()).toEqual([5, 90]);
  });

  it('excludes the startup time before the first response', () => {
    operations([0, 400, 'ok'], [401, 411, 'ok']);
    change(`UPDATE fault SET from_ns = ${400 * MS}`);
    expect(unanswered()).toEqual([401, 411]);
  });

  it('includes the wait for the first response if a fault began before it', () => {
    operations([0, 400, 'ok'], [401, 411, 'ok']);
    change(`UPDATE fault SET from_ns = ${100 * MS}`);
    expect(unanswered()).toEqual([0, 400]);
  });

  it('ends at a compare-and-set that found another value', () => {
    operations([0, 10, 'ok'], [20, 50, 'fail'], [900, 905, 'ok']);
    change(`UPDATE operation SET error = '${CAS_MISMATCH_ERROR}' WHERE outcome = 'fail'`);
    expect(unanswered()).toEqual([20, 50]);
  });
});
