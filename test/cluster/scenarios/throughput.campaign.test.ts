import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { measureThroughput, type TracingMode } from '../../../src-main/bench/throughput.ts';

const plan = { nodes: 3, clients: [1, 4], seconds: 1, warmUpSeconds: 0.1, profile: 'raft-paper' };

describe('measuring throughput', () => {
  it('measures real clusters for each number of clients, with and without tracing, and leaves no files behind', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-throughput-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const told: [TracingMode, number][] = [];
    const result = await measureThroughput({ ...plan, folder }, (mode, { clients }) =>
      told.push([mode, clients]),
    );
    expect(told).toEqual([
      ['traced', 1],
      ['untraced', 1],
      ['untraced', 4],
      ['traced', 4],
    ]);
    expect(result).toMatchObject({ nodes: 3, valueBytes: 128, seconds: 1, profile: 'raft-paper' });
    for (const level of [...result.traced, ...result.untraced]) {
      const { opsPerSecond, acknowledged, p50Ms, p99Ms } = level;
      expect(acknowledged).toBeGreaterThan(0);
      // The measurement window is one second, or slightly longer if a timer is late.
      expect(opsPerSecond).toBeLessThanOrEqual(acknowledged * 1.01);
      expect(p50Ms).toBeGreaterThan(0);
      expect(p99Ms).toBeGreaterThanOrEqual(p50Ms ?? Infinity);
    }
    expect(result.traced.map(({ clients, gaps }) => [clients, gaps])).toEqual([
      [1, 0],
      [4, 0],
    ]);
    // Each operation produces four events that belong to it alone, in addition to the events that it shares
    // with other operations.
    for (const { events, acknowledged } of result.traced) expect(events).toBeGreaterThan(4 * acknowledged);
    expect(readdirSync(folder)).toEqual([]);
  });

  it('shuts down gracefully when aborted', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-throughput-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const ended = new AbortController();
    const measuring = measureThroughput({ ...plan, seconds: 600, folder }, () => undefined, ended.signal);
    while (readdirSync(folder).length === 0) await wait(20);
    ended.abort(new Error('enough'));
    await expect(measuring).rejects.toThrow('enough');
    expect(readdirSync(folder)).toEqual([]);
  });
});
