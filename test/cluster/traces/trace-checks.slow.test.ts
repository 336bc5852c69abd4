/**
 * Tests the trace checks that the UI requests. Each run gets one checker process, which exits when its last
 * subscriber leaves. The result is cached until the trace changes.
 */
import { appendFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TraceCheckStatus } from '../../../src-main/api/contract.ts';
import type { TraceCheckResult } from '../../../src-main/checks/model/verdict.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { TraceCheckManager, type CheckableTrace } from '../../../src-main/lab/traces/trace-checks.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { brokenTrace } from '../../e2e/harness/broken-trace.ts';

const RUN = '0199a0b2-7c1e-7000-8000-000000000001';
let file: string;
let reaper: ChildProcessReaper;
beforeAll(async () => {
  file = await brokenTrace();
  reaper = new ChildProcessReaper();
});
afterAll(() => {
  reaper.close();
  rmSync(path.dirname(file), { recursive: true, force: true });
});

const found =
  (of = file) =>
  (): Promise<CheckableTrace> =>
    Promise.resolve({ file: of, name: 'a trace', foreign: false });

/** Resolves with the result of the check. */
function answer(checks: TraceCheckManager, find = found(), initial?: string): Promise<TraceCheckResult> {
  return new Promise((resolve, reject) => {
    const watcher = {
      update({ check }: TraceCheckStatus) {
        if (check === null) return;
        resolve(check);
        queueMicrotask(() => leave());
      },
      failed: (reason: string) => reject(new Error(reason)),
    };
    const leave = checks.watch(RUN, find, watcher, initial);
  });
}

describe('a check requested by a window', () => {
  it('finds the violated rule, and links the contradiction to operations in the trace', async () => {
    const checks = new TraceCheckManager(reaper);
    const { rules, linearizability } = await answer(checks);
    const broken = rules.find(({ id }) => id === 'lease-and-read-index');
    expect(broken?.verdict).toBe('violated');
    expect(broken?.findings[0]?.evidence.map(({ id }) => id)).toEqual(broken?.findings[0]?.events);
    const { contradiction = [], stuckAt } = linearizability.explanation ?? {};
    expect(contradiction.map(({ id }) => id)).toContain(stuckAt);
    for (const { id } of contradiction) expect(id).toMatch(/^c\d+\/\d+$/);
  });

  it('is served from the cache until the trace changes', async () => {
    const checks = new TraceCheckManager(reaper);
    const first = await answer(checks);
    expect(await answer(checks)).toBe(first);
    // Appending bytes after the last page changes the file but not the trace's contents.
    appendFileSync(file, Buffer.alloc(4_096));
    expect(await answer(checks)).not.toBe(first);
  });

  it('accepts the initial value of an imported history', async () => {
    const folder = new ExchangeFolder();
    const read = (type: string, value: string) => `{:process 0, :type :${type}, :f :read, :value ${value}}`;
    const text = `${read('invoke', 'nil')}\n${read('ok', '0')}`;
    const { out } = await folder.imported(folder.write('edn', text));
    const checks = new TraceCheckManager(reaper);
    const { linearizability } = await answer(checks, found(out));
    expect(linearizability).toMatchObject({ verdict: 'not-linearizable', model: 'cas-register' });
    const initial = linearizability.explanation?.missingInitial;
    expect((await answer(checks, found(out), initial)).linearizability.verdict).toBe('linearizable');
    folder.remove();
  });

  it('stops when its last watcher leaves, and reports a failure to the remaining watchers', async () => {
    const checks = new TraceCheckManager(reaper);
    const told: string[] = [];
    const watcher = { update: () => undefined, failed: (reason: string) => told.push(reason) };
    const leave = checks.watch(RUN, found(), watcher);
    leave();
    checks.watch(RUN, found(), watcher);
    checks.drop(RUN);
    expect(told).toEqual(['The run ended while it was being checked.']);
    await expect(answer(checks, found('/no such trace'))).rejects.toThrow(/a trace/);
  });
});
