/** Smoke test of the trace benchmark. The trace is far too small for meaningful results. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TraceBenchResult } from '../../../src-main/bench/traces.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { runCli } from '../harness/run-cli.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'trace-bench-'));
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

describe('quorum-lab bench trace', () => {
  it('records a simulated run with the given number of events, queries it at eight zoom levels, verifies it, and keeps the trace at the given path', async () => {
    const file = path.join(folder, 'kept.qlab');
    const ran = await runCli('bench', 'trace', '--events', '20000', '--trace', file, '--json');
    expect(ran).toMatchObject({ code: 0 });
    const result = JSON.parse(ran.stdout) as TraceBenchResult;
    expect(result.events).toBeGreaterThanOrEqual(20_000);
    expect(result.bytesPerEvent).toBe(Math.round(result.fileBytes / result.events));
    const { recordEventsPerSecond, openMs, stateAtMsP95, verifyMBPerSecond } = result;
    for (const figure of [recordEventsPerSecond, openMs, stateAtMsP95, verifyMBPerSecond])
      expect(figure).toBeGreaterThan(0);
    expect(result.zooms).toHaveLength(8);
    expect(result.zooms.at(-1)?.spanNs).toBe(20_000);
    expect(result.windowQueryMsP95).toBe(Math.max(...result.zooms.map(({ p95Ms }) => p95Ms)));
    expect(existsSync(`${file}.making`)).toBe(false);
    const trace = openTrace(file);
    expect(trace.query('info', {})).toMatchObject({ status: 'complete', events: result.events, gaps: 0 });
    trace.close();
  });

  it('rejects an invalid number of events', async () => {
    const ran = await runCli('bench', 'trace', '--events', 'many');
    expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining('--events must be') as string });
  });
});
