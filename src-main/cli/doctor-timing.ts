/** The checks of `quorum-lab doctor` for the delays that a machine adds to runs on real processes. */
import { setTimeout as sleep } from 'node:timers/promises';
import { quantile, sortAscending } from '../runtime/quantile.ts';
import { formatMilliseconds } from '../text/time-format.ts';
import type { DiagnosticResult } from './diagnostic-result.ts';

/** A clock and its timer, in milliseconds. */
export interface TimerClock {
  now(): number;
  sleep(ms: number): Promise<void>;
}

const SYSTEM_CLOCK: TimerClock = { now: () => performance.now(), sleep };
const TIMER_SAMPLES = 60;
/** The finest tick of Node.js is 1 ms, and the next common one is 4 ms (250 Hz). */
const TICK_MS_COARSE = 2.5;
const SYNC_MS_SLOW = 20;

/** Returns the usual time between consecutive 1 ms timers, each of which waits for the next tick. */
async function measureTickMs(clock: TimerClock): Promise<number> {
  const waitsMs: number[] = [];
  while (waitsMs.length < TIMER_SAMPLES) {
    const from = clock.now();
    await clock.sleep(1);
    waitsMs.push(clock.now() - from);
  }
  // On a busy machine, most waits can miss a tick, so leave out those that are far above the lower quartile.
  // The minimum would be too low, because a wait that starts late ends after only part of a tick.
  const sorted = sortAscending(waitsMs);
  const limitMs = 1.5 * quantile(sorted, 0.25);
  const onTime = sorted.filter((ms) => ms <= limitMs);
  return quantile(onTime, 0.5);
}

export async function diagnoseTimers(clock = SYSTEM_CLOCK): Promise<DiagnosticResult> {
  const tickMs = await measureTickMs(clock);
  return {
    weight: 'optional',
    what: 'Timers',
    ok: tickMs < TICK_MS_COARSE,
    found: `one tick about every ${Math.max(1, Math.round(tickMs))} ms`,
    remedy:
      'On real processes, timeouts, heartbeats and injected delays can be up to one tick late. For precise timing, use --engine simulation.',
  };
}

/** Judges the durations of writes with fsync, and explains their cost on macOS. */
export function judgeSyncTimes(
  durationsMs: readonly number[],
  platform: NodeJS.Platform,
): Pick<DiagnosticResult, 'ok' | 'found'> {
  const sorted = sortAscending(durationsMs);
  const medianMs = quantile(sorted, 0.5);
  const times = `a write with fsync takes ${formatMilliseconds(medianMs)} (median of ${sorted.length}, worst ${formatMilliseconds(quantile(sorted, 1))})`;
  return {
    ok: medianMs < SYNC_MS_SLOW,
    found:
      platform === 'darwin'
        ? `${times}. On macOS, each fsync flushes the cache of the whole drive (F_FULLFSYNC), which all nodes share, so expect slower commits than in the manual.`
        : times,
  };
}
