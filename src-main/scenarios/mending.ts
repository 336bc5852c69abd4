/**
 * When faults began to end. A fault is on record as over only when all its nodes have heard, and those that hear first go on at once: what they
 * do in between does not happen during the fault.
 */
import type { ReaderProcess } from '../cluster/reader-process.ts';
import type { FaultId, Nanoseconds } from '../trace/model/events.ts';
import type { FaultRow } from '../trace/model/rows.ts';

type Trace = Pick<ReaderProcess, 'query'>;

/** In a simulation, faults that are mended together end in the very same moment. */
const ENDS_MAX = 1_000;

/** For each fault that is over: when its time was up or somebody asked for its end, whichever came first. */
export async function mendingTimes(
  trace: Trace,
  faults: readonly FaultRow[],
): Promise<Map<FaultId, Nanoseconds>> {
  const times = new Map<FaultId, Nanoseconds>();
  for (const { id, fromNs, toNs, parameters } of faults) {
    if (toNs === null) continue;
    const { forMs = Infinity } = parameters as { forMs?: number };
    times.set(id, Math.min(fromNs + forMs * 1e6, await askedNs(trace, id, toNs)));
  }
  return times;
}

async function askedNs(trace: Trace, fault: FaultId, endedNs: Nanoseconds): Promise<Nanoseconds> {
  const moment = { fromNs: endedNs, toNs: endedNs + 1, limit: ENDS_MAX };
  const { events } = await trace.query('events', { ...moment, filter: { kinds: ['fault-ended'] } });
  const cause = events.find(({ event }) => event.kind === 'fault-ended' && event.fault === fault)?.event
    .cause;
  const asked = cause === undefined ? null : await trace.query('event', { id: cause });
  return asked?.event.kind === 'operator' ? asked.event.atNs : endedNs;
}
