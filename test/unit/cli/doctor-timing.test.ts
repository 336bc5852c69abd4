import { describe, expect, it } from 'vitest';
import { diagnoseTimers, judgeSyncTimes, type TimerClock } from '../../../src-main/cli/doctor-timing.ts';

/** A clock whose timers fire at a tick. The process then waits for a CPU for each of `delaysMs` in turn. */
function createClock(tickMs: number, delaysMs: readonly number[]): TimerClock {
  let nowMs = 0.3;
  let count = 0;
  return {
    now: () => nowMs,
    sleep: async (ms) => {
      nowMs = Math.ceil((nowMs + ms) / tickMs) * tickMs + delaysMs[count++ % delaysMs.length]!;
    },
  };
}

describe.each([
  ['an idle machine', [0]],
  ['a machine that delays most timers', [0, 0, 0, 0, 8, 12, 4, 40, 8, 20]],
  ['a machine that wakes some timers just before the next tick', [0, 0, 0, 0, 0, 14]],
])('the check of timers on %s', (_machine, delaysMs) => {
  it.each([
    [1, true, 1],
    [4, false, 4],
    [15.625, false, 16],
  ])('finds a tick of %d ms', async (tickMs, ok, shownMs) => {
    expect(await diagnoseTimers(createClock(tickMs, delaysMs))).toMatchObject({
      weight: 'optional',
      ok,
      found: `one tick about every ${shownMs} ms`,
      remedy: expect.stringMatching(/heartbeats.+--engine simulation/),
    });
  });
});

describe('the check of the disk', () => {
  it('explains the cost of a sync only on macOS, even if the check passes', () => {
    expect(judgeSyncTimes([5], 'darwin')).toEqual({
      ok: true,
      found: expect.stringContaining('whole drive'),
    });
    expect(judgeSyncTimes([5], 'linux').found).not.toContain('macOS');
  });

  it('warns from a median of 20 ms', () => {
    expect(judgeSyncTimes([90, 1, 19], 'linux').ok).toBe(true);
    expect(judgeSyncTimes([90, 1, 20], 'linux').ok).toBe(false);
  });
});
