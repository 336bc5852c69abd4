import { expect } from 'vitest';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { sqlIn } from '../../../golden/docs/sql.ts';

const PARTS = `number, lost_ns, started_ns, first_candidacy_ns, elected_ns, first_commit_ns, detection_ms, campaign_ms, first_commit_ms, split_votes`;

interface Period {
  from_ns: number;
  to_ns: number | null;
  leader: string | null;
  ended_by: string | null;
  election: number | null;
}

/**
 * Checks that the manual's SQL, which shares no code with the recorder, reproduces the recorded rows. Returns
 * the `leaderless` rows.
 */
export function expectSqlToAgree(file: string, label = file): Period[] {
  const trace = openDatabase(file, { readonly: true });
  try {
    const all = (sql: string) => trace.prepare(sql).all();
    trace.exec(sqlIn('who-could-commit'));
    trace.exec(sqlIn('elections'));
    expect(all(`SELECT ${PARTS} FROM elected ORDER BY number`), label).toEqual(
      all(`SELECT ${PARTS} FROM election ORDER BY number`),
    );
    const recorded = all(
      'SELECT from_ns, to_ns, leader, ended_by, election FROM leaderless ORDER BY from_ns',
    );
    expect(all(sqlIn('leaderless')), label).toEqual(recorded);
    return recorded as Period[];
  } finally {
    trace.close();
  }
}
