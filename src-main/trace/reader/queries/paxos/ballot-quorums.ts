/** Determines the voters of a Paxos run and the quorum size for each phase of a ballot. */
import type { QuorumSizes } from '../../../../consensus/paxos/options.ts';
import { resolveQuorumSizes } from '../../../../consensus/paxos/options.ts';
import type { NodeId } from '../../../../consensus/replica.ts';
import type { ClusterState } from '../../../model/state/state.ts';
import { readRunQuorums } from '../../../run-row.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

interface BallotQuorums extends QuorumSizes {
  readonly voters: readonly NodeId[];
}

/**
 * Returns the voters and quorum sizes. Any cluster state of the run can be passed, because Paxos membership
 * is fixed.
 */
export function getBallotQuorums(
  trace: QueryableTrace,
  { nodes }: Pick<ClusterState, 'nodes'>,
): BallotQuorums {
  const recorded = nodes.find(({ configuration }) => configuration !== null)?.configuration?.configuration
    .voters;
  const voters = recorded ?? nodes.map(({ id }) => id);
  return { voters, ...resolveQuorumSizes(voters.length, readRunQuorums(trace.database)) };
}
