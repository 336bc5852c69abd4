import { migrateFile } from '../migrate/migrate-file.ts';
import { TraceConnection } from '../reader/connection.ts';
import { refusalOf } from '../reader/refusal.ts';

/**
 * Migrates an external trace in place, after checking its schema and value sizes.
 *
 * @throws TraceRefused if the file is invalid or cannot be migrated.
 */
export function migrateForeign(file: string): void {
  new TraceConnection(file, { foreign: true, anyVersion: true }).close();
  try {
    migrateFile(file);
  } catch (error) {
    throw refusalOf(error, file);
  }
}
