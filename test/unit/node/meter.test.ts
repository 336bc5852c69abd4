import { describe, expect, it } from 'vitest';
import { LatencyMeter } from '../../../src-main/node/client/meter.ts';

describe('a latency meter', () => {
  it('reports percentiles of acknowledged operations to within 0.1%, and counts the failed ones', () => {
    const meter = new LatencyMeter();
    for (let ms = 1; ms <= 1_000; ms++) meter.note('ok', ms);
    meter.note('fail', 5_000);
    meter.note('unknown', 5_000);
    const { acknowledged, failed, p50Ms, p99Ms, ms } = meter.read();
    expect({ acknowledged, failed }).toEqual({ acknowledged: 1_000, failed: 2 });
    expect(Math.abs((p50Ms ?? 0) - 500)).toBeLessThanOrEqual(0.5);
    expect(Math.abs((p99Ms ?? 0) - 990)).toBeLessThanOrEqual(1);
    expect(ms).toBeGreaterThanOrEqual(0);
  });

  it('has no percentiles when empty, and clamps latencies below its resolution', () => {
    const meter = new LatencyMeter();
    expect(meter.read()).toMatchObject({ acknowledged: 0, p50Ms: null, p99Ms: null });
    meter.note('ok', 0);
    expect(meter.read()).toMatchObject({ acknowledged: 1, p50Ms: 0.001 });
  });
});
