import { expect, it, onTestFinished, vi } from 'vitest';
import { runOnceOnHighOperationRate } from '../../../src-main/node/early-optimization.ts';

it.each([
  { what: 'a light workload', looks: [15, 15, 15, 15], times: 0 },
  { what: 'a brief catch-up burst', looks: [0, 5_000, 0, 5_000], times: 0 },
  { what: 'one continuously active client', looks: [0, 60, 60, 60, 60], times: 1 },
])('$what triggers the busy callback $times times', ({ looks, times }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const act = vi.fn();
  let operations = 1_000;
  runOnceOnHighOperationRate(() => operations, act);
  for (const more of looks) {
    operations += more;
    vi.advanceTimersByTime(100);
  }
  expect(act).toHaveBeenCalledTimes(times);
});
