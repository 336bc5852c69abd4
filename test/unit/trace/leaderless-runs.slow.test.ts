/** The SQL of the trace format's description, which shares nothing with the recorder, over runs with every fault of the simulation. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { drawSchedule } from '../../../src-main/simulation/schedule/draw.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sqlIn } from '../../golden/docs/sql.ts';
import { sized } from '../../full-size.ts';
import { sampleHeader } from './sample-run.ts';

const RUNS = sized(60, 200);
/** A leader steps down in the very moment in which it commits. */
const AT_ONCE = 900;
const PARTS = `number, lost_ns, started_ns, first_candidacy_ns, elected_ns, first_commit_ns, detection_ms, campaign_ms, first_commit_ms, downtime_ms`;

it(`leaderless time and its parts are what SQL finds in the events, in ${RUNS} runs`, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'leaderless-'));
  const ends = new Map<unknown, number>();
  try {
    for (const seed of [...Array.from({ length: RUNS }, (_, at) => at + 1), AT_ONCE]) {
      const file = path.join(folder, `${seed}.qlab`);
      await writeSimulatedTrace(drawSchedule(seed), file, sampleHeader());
      const trace = openDatabase(file, { readonly: true });
      trace.exec(sqlIn('who-could-commit'));
      trace.exec(sqlIn('elections'));
      const computed = trace.prepare(sqlIn('leaderless')).all();
      const recorded = trace
        .prepare('SELECT from_ns, to_ns, leader, ended_by, election FROM leaderless ORDER BY from_ns')
        .all() as { ended_by: unknown }[];
      expect(recorded, `seed ${seed}`).toEqual(computed);
      expect(trace.prepare(`SELECT ${PARTS} FROM election ORDER BY number`).all(), `seed ${seed}`).toEqual(
        trace.prepare(`SELECT ${PARTS} FROM elected ORDER BY number`).all(),
      );
      trace.close();
      rmSync(file);
      for (const { ended_by: end } of recorded) ends.set(end, (ends.get(end) ?? 0) + 1);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  // Every way to end was there, so that none of them agrees for want of a case.
  for (const end of ['commit', 'election', 'quorum']) expect(ends.get(end), end).toBeGreaterThan(RUNS / 40);
}, 240_000);
