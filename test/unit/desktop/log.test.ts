import { once, type EventEmitter } from 'node:events';
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import pino, { type Logger } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openLog } from '../../../src-main/desktop/log.ts';

/**
 * Closes the app's log file, which the app itself keeps open until it exits. Otherwise Windows may refuse to
 * remove the test's folder.
 */
async function close(log: Logger): Promise<void> {
  const file = Reflect.get(log, pino.symbols.streamSym) as EventEmitter & { end(): void };
  const closed = once(file, 'close');
  file.end();
  await closed;
}

describe("the desktop's log", () => {
  let folder = '';
  beforeEach(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-test-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('is written to disk immediately', async () => {
    const log = openLog(folder, new Date('2026-03-04T05:06:07Z'));
    log.warn('the recorder was started again');
    const text = await readFile(path.join(folder, 'desktop-2026-03-04.log'), 'utf8');
    await close(log);
    expect(JSON.parse(text)).toMatchObject({ level: 40, msg: 'the recorder was started again' });
  });

  it('keeps 14 days of logs, and touches no other file', async () => {
    for (let day = 1; day <= 20; day += 1)
      await writeFile(path.join(folder, `desktop-2026-03-${String(day).padStart(2, '0')}.log`), '');
    await writeFile(path.join(folder, 'cli.log'), '');
    await close(openLog(folder, new Date('2026-03-21T00:00:00Z')));
    const names = (await readdir(folder)).sort();
    expect(names).toHaveLength(15);
    expect(names[0]).toBe('cli.log');
    expect(names[1]).toBe('desktop-2026-03-08.log');
  });
});
