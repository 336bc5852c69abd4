/** Recognises and explains an outage that began because most members were shut down together. */
import {
  selectClaims,
  type ClaimedIncident,
  type ClaimOf,
  type IncidentClaim,
} from '../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import type { LogEvidence } from './log-evidence.ts';
import { explainOutage } from './process-causes.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import type { Explanation } from './suspect.ts';

/** Returns those shutdowns, or an empty list if the leader was not among them or the outage had another trigger. */
export function selectClusterStop(claims: readonly IncidentClaim[], info: TraceInfo): ClaimOf<'node-down'>[] {
  const down = selectClaims(claims, 'node-down').filter(({ timing }) => timing === 'trigger');
  const [loss] = selectClaims(claims, 'leader-lost');
  const isMajority =
    down.length >= getQuorumSize(info.nodes.length, MAJORITY) &&
    (down.length > 1 || info.coverage.clusterSize === undefined);
  const isGraceful = down.every(({ how }) => how === 'stopped');
  const hasLeader = loss === undefined || down.some(({ node }) => node === loss.node);
  return hasServerClocks(info.coverage) && isMajority && isGraceful && hasLeader ? down : [];
}

export function explainClusterStop(logs: LogEvidence, { claims }: ClaimedIncident): Explanation | undefined {
  const { info } = logs.run;
  const stops = selectClusterStop(claims, info);
  const suspects = stops.flatMap(({ node, fromNs }) => explainOutage(logs, node, fromNs));
  if (suspects.length === 0 || suspects.some(({ kind }) => kind !== 'restart')) return undefined;
  const nodes = logs.voters.filter((member) => stops.some(({ node }) => node === member));

  const isCounted = nodes.length > 1 && info.coverage.clusterSize === undefined;
  return {
    suspects:
      nodes.length > 1
        ? suspects.map((suspect) => ({ ...suspect, check: SPECIFIC_CHECKS.clusterStop }))
        : suspects,
    lostMajority: isCounted ? { nodes, voters: logs.voters.length, paused: 0, hasMore: false } : null,
  };
}
