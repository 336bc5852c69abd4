/** Finds the times in which clients waited for much longer than the cluster was unable to commit. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import { showsStalls } from '../../../trace/model/coverage/coverage.ts';
import { getFaultEffect } from '../../../trace/model/faults/effects.ts';
import { formatLinkName } from '../../../trace/model/faults/links.ts';
import type { Outage } from '../../../trace/model/outages/join-outages.ts';
import { getVocabulary } from '../../../trace/model/protocols/protocols.ts';
import type { LongestWait } from '../../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import { isWaitMuchLonger } from '../../wording/client-wait.ts';
import { isActiveAt, type RunRows } from '../find-incidents.ts';
import { listOutagesDuring } from '../leaderless-time.ts';
import { findFaultyNode } from '../../causes/blame-fault.ts';

interface CutOffNode {
  readonly node: NodeId;
  readonly fault: FaultRow;
}

export interface LongWait extends LongestWait {
  /** The outages during the wait, and their total length. */
  readonly outages: readonly Outage[];
  readonly outageNs: number;
  /** The one node at which the clients waited, and the fault that cut it off, if there was no outage. */
  readonly cutOff?: CutOffNode | undefined;
}

const OPERATIONS_MAX = 8;

/** Judges the longest wait around an outage that has ended, and then the longest wait of the run. */
export async function loadLongWait(
  ask: TraceQueryFunction,
  longest: LongestWait | null,
  incidents: readonly Incident[],
  run: RunRows,
): Promise<LongWait | undefined> {
  const { protocol, coverage } = run.info;
  if (!showsStalls(coverage)) return undefined;
  const startupEndNs =
    run.elections[0]?.electedNs ?? (getVocabulary(protocol, coverage).isLed ? Infinity : 0);
  const wait = (await listNotableWaits(ask, longest, incidents))
    .filter(({ fromNs }) => fromNs >= startupEndNs)
    .map((one): LongWait => {
      const outages = listOutagesDuring(one, run);
      return { ...one, outages, outageNs: outages.reduce((sum, { durationNs }) => sum + durationNs, 0) };
    })
    .find(({ waitedNs, outageNs }) => isWaitMuchLonger(waitedNs, outageNs));
  return wait?.outageNs === 0 ? { ...wait, cutOff: await findCutOffNode(ask, wait, run) } : wait;
}

async function listNotableWaits(
  ask: TraceQueryFunction,
  longest: LongestWait | null,
  incidents: readonly Incident[],
): Promise<LongestWait[]> {
  const getExcessMs = ({ clients, outage }: Incident): number =>
    (clients?.longestWaitMs ?? 0) - (outage?.ms ?? 0);
  const outages = incidents.filter(({ outage, clients }) => outage !== null && clients !== null);
  const [worst] = outages.sort((a, b) => getExcessMs(b) - getExcessMs(a));
  const around = worst?.toNs
    ? (await ask('clientImpact', { fromNs: worst.atNs, toNs: worst.toNs + 1 })).longestWait
    : null;
  return [around, longest].filter((wait) => wait !== null);
}

/** Returns the only node that received the operations that waited, if a fault blocked it or left it behind. */
async function findCutOffNode(
  ask: TraceQueryFunction,
  { fromNs, toNs }: LongestWait,
  { faults }: RunRows,
): Promise<CutOffNode | undefined> {
  const { operations } = await ask('operations', {
    fromNs: fromNs + 1,
    toNs,
    limit: OPERATIONS_MAX,
    allOrNone: true,
  });
  const receivers = new Set<string>();
  const middleNs = (fromNs + toNs) / 2;
  // Other nodes may have answered other operations meanwhile.
  const waiting = operations.filter(
    ({ invokedNs, completedNs }) => (completedNs ?? toNs) - invokedNs >= middleNs - fromNs,
  );
  for (const { id, invokedNs } of waiting) {
    const filter = { kinds: ['request' as const], text: id };
    const { events } = await ask('events', { fromNs: invokedNs, toNs, limit: OPERATIONS_MAX, filter });
    for (const { event } of events)
      if (event.kind === 'request' && event.operation === id) receivers.add(event.source);
  }
  const [node, other] = receivers;
  if (node === undefined || other !== undefined) return undefined;
  const blocking = faults.filter((fault) => getFaultEffect(fault).blocks && isActiveAt(fault, middleNs));
  const fault =
    blocking.find((one) => findFaultyNode(one) === node) ??
    (await findLearningFault(ask, node, blocking, middleNs));
  return fault && { node, fault };
}

/** Returns a fault that kept a node from learning the chosen values from every node that was ahead of it. */
async function findLearningFault(
  ask: TraceQueryFunction,
  node: NodeId,
  blocking: readonly FaultRow[],
  atNs: number,
): Promise<FaultRow | undefined> {
  const faults = blocking.filter((fault) => getFaultEffect(fault).messages?.includes('Chosen'));
  if (faults.length === 0) return undefined;
  const { nodes } = await ask('stateAt', { atNs: Math.round(atNs) });
  const known = nodes.find(({ id }) => id === node)?.commit ?? Infinity;
  const links = nodes.filter(({ commit }) => commit > known).map(({ id }) => formatLinkName(id, node));
  return faults.find(({ targets }) => links.length > 0 && links.every((link) => targets.includes(link)));
}
