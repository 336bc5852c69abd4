/** Migrates a trace from version 12, which had no due times and no history of its notes, and kept old data as it was recorded. */
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertRun } from './convert-run.ts';
import { withholdFalseDamage } from './false-damage.ts';
import { SCHEMA_V13 } from './version-13.ts';

/** The schema of versions 9 to 12, exactly as every trace of those versions stores it. */
export const SCHEMA_V12: readonly string[] = SCHEMA_V13.filter(
  (statement) => !statement.startsWith('CREATE TABLE replaced_note'),
).map((statement) =>
  statement
    .replace(',\n    edited_at TEXT', '')
    .replace(',\n    due_ns INTEGER', '')
    .replace(', due_ns)', ')')
    .replace('first_commit_ms REAL,', '$&\n    downtime_ms REAL,'),
);

export function migrateFromVersion12(database: SqliteDatabase): void {
  const schema = mapSchemaStatementsByName(SCHEMA_V13);
  // ALTER TABLE would not store the exact statement that the reader expects.
  database.exec(`ALTER TABLE bookmark RENAME TO old_bookmark;
    ${schema.get('bookmark')};
    INSERT INTO bookmark SELECT *, NULL FROM old_bookmark;
    DROP TABLE old_bookmark;
    ${schema.get('replaced_note')};
    ALTER TABLE election RENAME TO old_election;
    ${schema.get('election')};
    INSERT INTO election SELECT number, term, leader, previous_leader, lost_ns, started_ns, first_candidacy_ns, elected_ns,
      first_commit_ns, detection_ms, campaign_ms, first_commit_ms, split_votes, candidates, voters, event FROM old_election;
    DROP TABLE old_election;
    ALTER TABLE operation RENAME TO old_operation;
    ${schema.get('operation')};
    INSERT INTO operation SELECT *, invoked_ns FROM old_operation;
    DROP TABLE old_operation;
    ${schema.get('operation_by_invocation')};
    ${schema.get('operation_by_completion')}`);
  convertRun(database);
  withholdFalseDamage(database);
}
