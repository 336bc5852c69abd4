/** Tests the `keyMoments` query on a run in which the leader is killed while a client writes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RunHighlights } from '../../../../src-main/trace/model/queries/queries.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { sampleHeader, writeSampleRun } from '../sample-run.ts';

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
    expect(others).toEqual({ firstFinding: null });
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
