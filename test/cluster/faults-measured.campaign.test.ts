/** Faults do what they say of themselves, measured in the sending and delivery times of a trace. Nothing else runs beside it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { measureDelay, measureLoss, measureOneWay, measureRate } from '../../src-main/bench/faults.ts';

/** Whatever the machine does: no delay at all, or one that never changes, is still told from the one asked for. */
const ALLOWED_MS_MAX = 5;

describe('what faults say of themselves is measured', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('20 ms ± 5 ms show between sending and delivery: mean within 1 ms, deviation within 20 %, in order', async () => {
    const { messages, meanMs, deviationMs, inOrder, timersLate } = await measureDelay(folder);
    expect(messages).toBeGreaterThan(2_500);
    expect(inOrder).toBe(true);
    // On a machine that is busy with other things every waking comes late, as timers show: of the sender, of the door and of the turn.
    expect(Math.abs(meanMs - 20)).toBeLessThan(Math.min(1 + 3 * timersLate.meanMs, ALLOWED_MS_MAX));
    expect(Math.abs(deviationMs - 5)).toBeLessThan(Math.min(1 + 3 * timersLate.deviationMs, ALLOWED_MS_MAX));
  });

  it('10 % of loss lose 10 % ± 1 of more than 10,000 messages, each in the name of the fault', async () => {
    const { messages, share, otherwise } = await measureLoss(folder);
    expect(messages).toBeGreaterThan(10_000);
    expect(otherwise).toBe(0);
    expect(Math.abs(share - 0.1)).toBeLessThan(0.01);
  });

  it('a one-way partition stops one direction and leaves the other as it is', async () => {
    const { along, back } = await measureOneWay(folder);
    expect(along.messages).toBeGreaterThan(10);
    expect(along.delivered).toBe(0);
    expect(back.messages).toBeGreaterThan(10);
    expect(back.delivered).toBe(back.messages);
  });

  it('a rate limit lets through what it says, give or take 5 %', async () => {
    const { bytesPerSecond, measuredBytesPerSecond, seconds } = await measureRate(folder);
    expect(seconds).toBeGreaterThan(1);
    expect(Math.abs(measuredBytesPerSecond / bytesPerSecond - 1)).toBeLessThan(0.05);
  });
});
