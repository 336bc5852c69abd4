import { getSchemaForVersion } from '../../src-main/trace/migrate/migrate.ts';

/** Gives a trace the tables of version 12. */
export function dropNoteHistory(database) {
  database.exec(`DROP TABLE replaced_note;
    ALTER TABLE bookmark RENAME TO edited;
    ${getSchemaForVersion(12)!.get('bookmark')};
    INSERT INTO bookmark SELECT key, id, at_ns, event, title, note, from_ns, to_ns, created_at FROM edited;
    DROP TABLE edited;
    PRAGMA user_version = 12`);
}
