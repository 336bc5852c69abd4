/**
 * Tests a run whose trace keeps only the events around findings and deletes the rest, so that the run can
 * continue indefinitely.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it } from 'vitest';
import type { TraceCheckResult } from '../../../src-main/checks/model/verdict.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries/queries.ts';
import type { NewFinding } from '../../../src-main/trace/model/queries/rows.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { callCli } from '../../support/call-cli.ts';
import { startCluster, type TestCluster } from '../harness/test-cluster.ts';
import { readStale } from '../nodes/stale-read.ts';
import { runCli } from '../harness/run-cli.ts';

const WINDOWS = {
  beforeMs: 500,
  afterMs: 500,
  newestMs: 3_000,
  windowsMsMax: 10_000,
  spoolPartBytes: 32 * 1024,
};
const WAIT_MS_MAX = 60_000;

let running: TestCluster | undefined;
let trace: TraceHandle | undefined;
afterEach(async () => {
  trace?.close();
  await running?.stop();
  running?.remove();
  running = undefined;
});

it('A run keeps the events around a finding and discards the rest while it is live, so that the trace stops growing', async () => {
  const found: NewFinding[] = [];
  running = await startCluster(
    3,
    1,
    { found: (findings) => found.push(...findings) },
    { reads: 'read-index', snapshotEveryEntries: 500, snapshotKeepEntries: 50 },
    { checked: true, bug: 'stale-read', windows: WINDOWS },
  );
  const { cluster, live, traceFile, folder } = running;
  trace = openTrace(traceFile);
  const known = trace;
  const until = async (is: (info: TraceInfo) => boolean): Promise<void> => {
    expect(await live.until(() => is(known.query('info', {})) || undefined, WAIT_MS_MAX)).toBe(true);
  };
  await running.leader();
  cluster.setWorkload({ clients: 2, keys: 5, valueBytes: 16, readRatio: 0.3 });
  await until(({ forgotten }) => forgotten.length > 0);
  await readStale(running);
  await cluster.heal(cluster.recordOperator({ kind: 'heal' }, 'test'));
  await until(({ forgotten }) => forgotten.length > 1);
  // Returns true once most events have been deleted from both the trace and the spools (per-process event
  // files).
  const isMostGone = (): boolean => {
    const { events, durationNs } = known.query('info', {});
    return known.query('events', { fromNs: 0, toNs: durationNs, limit: 1 }).total < events / 2;
  };
  await expect.poll(isMostGone, { timeout: WAIT_MS_MAX, interval: 250 }).toBe(true);
  const spools = (): string[] => readdirSync(path.join(folder, 'spool'));
  await expect.poll(spools, { timeout: WAIT_MS_MAX }).not.toContain('load-1.spool');
  expect(spools().filter((name) => name.startsWith('load-1.')).length).toBeGreaterThan(0);
  cluster.setWorkload({ clients: 0, keys: 5, valueBytes: 16, readRatio: 0.3 });
  const { gaps } = await cluster.stop('the test finished');
  expect(gaps).toBe(0);

  const [first] = found;
  expect(first?.rule).toBe('lease-and-read-index');
  const atNs = first?.atNs ?? 0;
  for (const id of first?.events ?? []) expect(known.query('event', { id })).not.toBeNull();
  const around = { fromNs: atNs - WINDOWS.beforeMs * 1e6, toNs: atNs + WINDOWS.afterMs * 1e6 };
  expect(
    known.query('events', { ...around, limit: 1, filter: { kinds: ['deliver'] } }).total,
  ).toBeGreaterThan(20);
  for (const range of known.query('info', {}).forgotten)
    expect(known.query('events', { ...range, limit: 1, filter: { kinds: ['deliver'] } }).total).toBe(0);

  // Most events are gone, so the trace cannot be checked again. The command reports the results of the live
  // check instead.
  const { code, stdout } = await runCli('check', traceFile, '--json');
  expect(code).toBe(1);
  const check = JSON.parse(stdout) as TraceCheckResult;
  expect(check.isToldLive).toBe(true);
  const told = check.rules.flatMap(({ findings }) => findings.map(({ text }) => text));
  expect(told).toEqual(found.filter(({ rule }) => rule !== 'linearizability').map(({ text }) => text));
  expect(check.rules.filter(({ verdict }) => verdict === 'unknown')).toEqual([]);
});

it('A run rejects an invalid --keep value', async () => {
  const { code, stderr } = await callCli('run', 'leader-crash', '--keep', 'some');
  expect(code).toBe(2);
  expect(stderr).toContain('--keep must be all or windows, not "some".');
});
