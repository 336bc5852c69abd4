/** Determines the voters of a Paxos run and the quorum size for each phase of a ballot. */
import type { NodeId } from '../../../../consensus/replica.ts';
import type { ClusterState } from '../../../model/state/state.ts';
import { readRunQuorums } from '../../../run-row.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getQuorumSize } from '../../../model/quorums.ts';

interface BallotQuorums {
  readonly voters: readonly NodeId[];
  readonly prepare: number;
  readonly accept: number;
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
  const { elect, commit } = readRunQuorums(trace.database);
  return {
    voters,
    prepare: getQuorumSize(voters.length, elect),
    accept: getQuorumSize(voters.length, commit),
  };
}
