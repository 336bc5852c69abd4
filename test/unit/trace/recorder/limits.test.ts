import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TraceLimitChecker } from '../../../../src-main/trace/recorder/limits.ts';

const MB = 1e6;

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'limits-'));
  file = join(folder, 'run.qlab');
  writeFileSync(file, 'x'.repeat(1_000));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

describe('the size limits of a trace', () => {
  it('are not reached by a small trace on an empty disk', () => {
    expect(new TraceLimitChecker(file, {}, () => 1_000 * MB).reached()).toBeUndefined();
  });

  it('include the write-ahead log', () => {
    const limits = new TraceLimitChecker(file, { traceBytesMax: 2_000 }, () => 1_000 * MB);
    expect(limits.reached(0)).toBeUndefined();
    writeFileSync(`${file}-wal`, 'x'.repeat(1_000));
    expect(limits.reached(5_000)).toMatch(/^the trace has reached its size limit \(2 kB\); raise the limit/);
  });

  it('reserve free disk space, and report how much is left', () => {
    let free = 300 * MB;
    const asked: string[] = [];
    const limits = new TraceLimitChecker(file, {}, (of) => {
      asked.push(of);
      return free;
    });
    expect(limits.reached(0)).toBeUndefined();
    free = 255 * MB;
    expect(limits.reached(100)).toBeUndefined();
    expect(limits.reached(1_000)).toBe(
      `only 255 MB is left on the disk that holds ${file}, and 256 MB must stay free; free up space on it, or record to another disk`,
    );
    expect(asked).toEqual([folder, folder]);
  });

  it('stay reached after space is freed', () => {
    let free = 0;
    const limits = new TraceLimitChecker(file, {}, () => free);
    const reason = limits.reached(0);
    free = 1_000 * MB;
    expect(limits.reached(60_000)).toBe(reason);
  });
});
