/** Finds when a fault took its node down. */
import type { TraceEvent } from '../../trace/model/events.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';

/** Returns the end of the node's process during the fault. A graceful shutdown at the end of the run does not count. */
export async function findExit(
  ask: TraceQueryFunction,
  { targets, fromNs, toNs }: FaultRow,
): Promise<TraceEvent | undefined> {
  const range = {
    fromNs,
    toNs: toNs === null ? Number.MAX_SAFE_INTEGER : toNs + WINDOW_NS.faultApplied,
    limit: 1,
  };
  const { events } = await ask('events', { ...range, filter: { kinds: ['process-exited'], nodes: targets } });
  const exit = events[0]?.event;
  return exit?.kind === 'process-exited' && exit.reason !== 'stopped' ? exit : undefined;
}
