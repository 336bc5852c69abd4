/** Reads the timers with which the size of a fault is compared. */
import type { TraceQueryFunction, Nanoseconds, TraceInfo } from '../../api/index.ts';
import { isRecord } from '../../api/index.ts';
import { readHeartbeatNs } from '../../trace/model/state/pending-entries.ts';
import type { RunTimers } from '../../trace/model/faults/delay-estimates.ts';
import { SECOND, WINDOW_NS } from './time-windows.ts';

/** The limit on the commands that are searched for changes of the options. Scenarios make them first. */
const CHANGES_MAX = 200;

/** The defaults are those of etcd. A trace's options are untrusted. */
export function readRunTimers({ options, groups }: Pick<TraceInfo, 'options' | 'groups'>): RunTimers {
  const range = (options as { electionTimeoutMs?: { min?: unknown; max?: unknown } | null })
    .electionTimeoutMs;
  const toNs = (ms: unknown): number | undefined => (typeof ms === 'number' && ms > 0 ? ms * 1e6 : undefined);
  const maxNs = toNs(range?.max) ?? WINDOW_NS.electionTimeout;
  const minNs = toNs(range?.min) ?? maxNs / 2;
  const heartbeatNs = readHeartbeatNs(options);
  return {
    heartbeatNs: heartbeatNs === Infinity ? minNs / 10 : heartbeatNs,
    minNs,
    // A follower of a sleeping range can start its election a second after it wakes, however short its timeout is.
    maxNs: groups === undefined ? maxNs : Math.max(maxNs, SECOND),
  };
}

/** Returns the run's options with the changes that its scenario or a fork had made by that time. */
export async function loadOptionsAt(
  ask: TraceQueryFunction,
  { options }: TraceInfo,
  atNs: Nanoseconds,
): Promise<object> {
  const filter = { kinds: ['operator' as const], sources: ['lab'] };
  const { events } = await ask('events', {
    fromNs: 0,
    toNs: Math.round(atNs) + 1,
    limit: CHANGES_MAX,
    filter,
  });
  return events.reduce((all: object, { event }) => {
    const changes =
      event.kind === 'operator' && !event.refused && 'options' in event.command && event.command.options;
    return isRecord(changes) ? { ...all, ...changes } : all;
  }, options);
}
