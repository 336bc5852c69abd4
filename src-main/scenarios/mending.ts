/**
 * The moments at which nodes were told that faults are over. A fault is on record as over only when all of them have answered, and those that hear first go on at
 * once: what they do in between does not happen during the fault.
 */
import type { ReaderProcess } from '../cluster/reader-process.ts';
import type { FaultId, Nanoseconds } from '../trace/model/events.ts';
import { isDown } from '../trace/model/faults/fault.ts';
import type { FaultRow } from '../trace/model/rows.ts';
import { toldCommand } from '../trace/model/told-command.ts';

type Trace = Pick<ReaderProcess, 'query'>;

/** So many ends are asked for at a time: in a simulation, faults that are mended together end in the very same moment. */
const ENDS_MAX = 1_000;

/**
 * For each fault that is over: when its time was up or somebody asked for its end, whichever came first. One that takes a node down is not
 * among them: it lasts until the node is up again, and a node may refuse to start.
 */
export async function mendingTimes(
  trace: Trace,
  faults: readonly FaultRow[],
): Promise<Map<FaultId, Nanoseconds>> {
  const times = new Map<FaultId, Nanoseconds>();
  for (const { id, type, fromNs, toNs, parameters } of faults) {
    if (toNs === null || isDown({ type })) continue;
    const { forMs = Infinity } = parameters as { forMs?: number };
    times.set(id, Math.min(fromNs + forMs * 1e6, await askedNs(trace, id, toNs)));
  }
  return times;
}

/** Other commands end faults by the way, and much later: removing a node does. */
async function askedNs(trace: Trace, fault: FaultId, endedNs: Nanoseconds): Promise<Nanoseconds> {
  const moment = { fromNs: endedNs, toNs: endedNs + 1, limit: ENDS_MAX };
  const { events } = await trace.query('events', { ...moment, filter: { kinds: ['fault-ended'] } });
  const cause = events.find(({ event }) => event.kind === 'fault-ended' && event.fault === fault)?.event
    .cause;
  const asked = cause === undefined ? undefined : (await trace.query('event', { id: cause }))?.event;
  if (asked?.kind !== 'operator') return endedNs;
  const kind = toldCommand(asked.command)?.kind;
  return kind === 'heal' || kind === 'end-fault' || kind === 'stepping' ? asked.atNs : endedNs;
}
