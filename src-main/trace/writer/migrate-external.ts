import { migrateTraceFile } from '../migrate/migrate-file.ts';
import { TraceConnection } from '../reader/connection.ts';
import { toTraceOpenError } from '../reader/check-trace-file.ts';

/**
 * Migrates an external trace in place, after checking its schema and value sizes.
 *
 * @throws TraceOpenError if the file is invalid or cannot be migrated.
 */
export function migrateExternalTrace(file: string): void {
  new TraceConnection(file, { foreign: true, anyVersion: true }).close();
  try {
    migrateTraceFile(file);
  } catch (error) {
    throw toTraceOpenError(error, file);
  }
}
