/** The tables `election` and `leaderless` against the SQL in `resources/sql`, which shares no code with the recorder. */
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { sqlIn } from '../golden/docs/sql.ts';
import type { Twin } from './twin.ts';

const COLUMNS = `number, term, leader, previous_leader, lost_ns, started_ns, first_candidacy_ns, elected_ns,
  first_commit_ns, detection_ms, campaign_ms, first_commit_ms, split_votes`;

export const electionTables: Twin = {
  name: 'election-tables',
  appliesTo: ({ kind, info }) =>
    (kind === 'simulation' || kind === 'process') && info.protocol !== 'basic-paxos',
  compare({ traceFile }, comparisons) {
    // The SQL creates temporary tables, so it gets its own connection.
    const database = openDatabase(traceFile, { readonly: true });
    try {
      const select = (sql: string): unknown[] => database.prepare(sql).all();
      database.exec(sqlIn('who-could-commit'));
      database.exec(sqlIn('elections'));
      comparisons.equal(
        'election, elections.sql',
        select(`SELECT ${COLUMNS} FROM election ORDER BY number`),
        select(`SELECT ${COLUMNS} FROM elected ORDER BY number`),
      );
      comparisons.equal(
        'leaderless, leaderless.sql',
        select('SELECT from_ns, to_ns, leader, ended_by, election FROM leaderless ORDER BY from_ns'),
        select(sqlIn('leaderless')),
      );
    } finally {
      database.close();
    }
  },
};
