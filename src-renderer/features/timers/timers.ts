/** Reads and validates the timer values of a form, and converts them to run options. */
import type { TimerOptions } from '../../../src-main/api/index.ts';

export interface TimerValues {
  /** The bounds of the random election timeout, in milliseconds. */
  min: number;
  max: number;
  heartbeat: number;
}

export const TIMEOUT_LIMITS_MS = { min: 10, max: 600_000 } as const;

/** Reads the timers from a run's options. A missing value defaults to that of the Raft paper. */
export function readTimerValues({ electionTimeoutMs, heartbeatMs }: Partial<TimerOptions>): TimerValues {
  return {
    min: electionTimeoutMs?.min ?? 150,
    max: electionTimeoutMs?.max ?? 300,
    heartbeat: heartbeatMs ?? 50,
  };
}

/**
 * Returns a validation error, or null if the timers are valid.
 * @param isLed False for basic Paxos, whose form does not show the election timeout.
 */
export function validateTimers({ min, max, heartbeat }: TimerValues, isLed: boolean): string | null {
  const isTimeout = (ms: number): boolean => ms >= TIMEOUT_LIMITS_MS.min && ms <= TIMEOUT_LIMITS_MS.max;
  if (!isTimeout(min) || !isTimeout(max) || max < min)
    return `The election timeout must be between ${TIMEOUT_LIMITS_MS.min} and ${TIMEOUT_LIMITS_MS.max} ms, with the lower bound first.`;
  if (heartbeat >= 1 && heartbeat < min) return null;
  return isLed
    ? 'The heartbeat interval must be at least 1 ms and shorter than the election timeout.'
    : `The heartbeat interval must be between 1 and ${min - 1} ms.`;
}

/** Returns the options that set the timers, or an empty object if they are unchanged. */
export function getChangedTimerOptions(
  before: TimerValues,
  { min, max, heartbeat }: TimerValues,
): { options?: TimerOptions } {
  const isSame = min === before.min && max === before.max && heartbeat === before.heartbeat;
  return isSame ? {} : { options: { electionTimeoutMs: { min, max }, heartbeatMs: heartbeat } };
}
