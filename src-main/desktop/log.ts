/**
 * The desktop app's log: JSON lines in the data folder, with one file per day. The last 14 files are kept.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import pino, { type Logger } from 'pino';
import { NO_RETRIES, tryRemoveFile } from '../runtime/busy-files.ts';

const PREFIX = 'desktop-';
const FILES_MAX = 14;

export function openLog(folder: string, now = new Date()): Logger {
  const today = `${PREFIX}${now.toISOString().slice(0, 10)}.log`;
  const kept = readdirSync(folder)
    .filter((name) => name.startsWith(PREFIX) && name !== today)
    .sort();
  for (const name of kept.slice(0, Math.max(0, kept.length - FILES_MAX + 1)))
    tryRemoveFile(path.join(folder, name), NO_RETRIES);
  return pino(
    { base: { pid: process.pid }, timestamp: pino.stdTimeFunctions.isoTime },
    // Write synchronously, because the last line before a crash matters most.
    pino
      .destination({ dest: path.join(folder, today), sync: true })
      // On a full disk, the app must still be able to stop its cluster and to free space.
      .on('error', () => undefined),
  );
}
