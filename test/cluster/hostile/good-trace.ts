import path from 'node:path';
import Database from 'better-sqlite3';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { sampleHeader, writeSampleRun } from '../../unit/trace/sample-run.ts';

/** Writes the valid trace from which `badTraces` derives its files, and returns its path. */
export async function writeGoodTrace(folder: string): Promise<string> {
  const file = path.join(folder, 'good.qlab');
  const run = writeSampleRun(folder);
  run.close();
  await TraceRecording.start(file, run.spoolFolder, sampleHeader()).close('complete', 'over');
  const database = new Database(file);
  database.pragma('page_size = 1024');
  database.exec('VACUUM');
  database.close();
  return file;
}
