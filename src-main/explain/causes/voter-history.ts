/** Loads which nodes were the voters during a run, for the rules that count a quorum without reading the cluster's state. */
import { listVoters } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { formsQuorum, getVoters, readQuorums, type Quorums, type Voters } from '../../trace/model/quorums.ts';
import { loadInPages } from './run-events.ts';

/** The committed configurations, in time order. Empty if the trace does not show all members. */
export type VoterHistory = readonly (Voters & { readonly fromNs: Nanoseconds })[];

interface RunWithVoters {
  readonly info: Pick<TraceInfo, 'nodes' | 'options'>;
  readonly voters: VoterHistory;
}

export function getVotersAt({ info, voters }: RunWithVoters, atNs: Nanoseconds): Voters {
  return getVoters(voters.findLast(({ fromNs }) => fromNs <= atNs) ?? voters[0], info.nodes);
}

/** True if these nodes alone were a quorum at that time. */
export function isQuorumAt(
  run: RunWithVoters,
  atNs: Nanoseconds,
  purpose: keyof Quorums,
  nodes: readonly NodeId[],
): boolean {
  return formsQuorum(getVotersAt(run, atNs), readQuorums(run.info.options)[purpose], (node) =>
    nodes.includes(node),
  );
}

/** True if the other voters were no quorum at that time. */
export function costsQuorumAt(
  run: RunWithVoters,
  atNs: Nanoseconds,
  purpose: keyof Quorums,
  absent: readonly NodeId[],
): boolean {
  const others = listVoters(getVotersAt(run, atNs)).filter((node) => !absent.includes(node));
  return !isQuorumAt(run, atNs, purpose, others);
}

export async function loadVoterHistory(ask: TraceQueryFunction, info: TraceInfo): Promise<VoterHistory> {
  if (info.coverage.clusterSize !== undefined) return [];
  const history: VoterHistory[number][] = [];
  let lastIndex = -1;
  for (const { event } of await loadInPages(ask, ['configuration'])) {
    if (event.kind !== 'configuration' || event.configuration.voters.length === 0) continue;
    // Each node reports each commit. A forced cluster may continue from an earlier entry.
    if (event.forced !== true && (event.stage !== 'committed' || event.index <= lastIndex)) continue;
    const { voters, outgoing } = event.configuration;
    history.push({ fromNs: event.atNs, voters, outgoing });
    lastIndex = event.index;
  }
  const filter = { kinds: ['node-started' as const] };
  const [first] = (await ask('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 1, filter }))
    .events;
  const initial = first?.event.kind === 'node-started' ? first.event.configuration : undefined;
  return [{ fromNs: 0, ...getVoters(initial, info.nodes) }, ...history];
}
