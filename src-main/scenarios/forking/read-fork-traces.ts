/** Reads what the original run of a fork did, and what its fork then repeated. */
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import type { ActionsSince } from '../../trace/model/actions/match-actions.ts';
import { loadRunActions } from '../../trace/model/actions/run-actions.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ForkPoint } from './fork-point.ts';

/** Loads the original run of a fork. */
export async function loadForkPoint(
  ask: TraceQueryFunction,
  traceFile: string,
  atNs: Nanoseconds,
): Promise<ForkPoint> {
  const info = await ask('info', {});
  const { outages } = await ask('outages', {});
  const { elections } = await ask('elections', {});
  return {
    traceFile,
    info,
    atNs,
    actions: await loadRunActions(ask),
    wasServing:
      (elections[0]?.electedNs ?? 0) <= atNs &&
      !outages.some(({ fromNs, toNs }) => fromNs <= atNs && atNs < (toNs ?? Infinity)),
  };
}

/** Like {@link loadForkPoint}, for a trace that is not open. */
export function readForkPoint(
  traceFile: string,
  atNs: Nanoseconds,
  reaper: ChildProcessReaper,
): Promise<ForkPoint> {
  return withReader(traceFile, reaper, (ask) => loadForkPoint(ask, traceFile, atNs));
}

/** Reads the actions of a finished fork, from its fork point on. */
export function readForkActions(traceFile: string, reaper: ChildProcessReaper): Promise<ActionsSince> {
  return withReader(traceFile, reaper, async (ask) => ({
    sinceNs: (await ask('info', {})).fork?.startNs ?? 0,
    actions: await loadRunActions(ask),
  }));
}

async function withReader<T>(
  traceFile: string,
  reaper: ChildProcessReaper,
  use: (ask: TraceQueryFunction) => Promise<T>,
): Promise<T> {
  const reader = await TraceReaderProcess.open(traceFile, reaper, { foreign: true });
  try {
    return await use(reader.query.bind(reader));
  } finally {
    await reader.close();
  }
}
