/** Finds the committed membership configuration in the recorded state of a running cluster. */
import { isJointConfiguration } from '../consensus/members.ts';
import type { Configuration, MembershipChange, OperatorInput } from '../consensus/replica.ts';
import type { ObservedClusterState } from './live-state.ts';

export type MembershipTransition = Extract<OperatorInput, { kind: 'change-membership' }>['transition'];

/** Returns the latest configuration that any node knows to be committed, unless its entry is before `fromIndex`. */
export function findCommittedConfiguration(
  snapshot: Pick<ObservedClusterState, 'state'> | undefined,
  fromIndex = -1,
): Configuration | undefined {
  let newest: { index: number; configuration: Configuration } | undefined;
  for (const { configuration: known } of snapshot?.state.nodes ?? []) {
    // Skip only configurations that are known to be uncommitted. A restarted node does not report whether its
    // configuration is committed, so that case counts as committed.
    if (known === null || known.committed === false) continue;
    // This node has not learned the membership yet.
    if (known.configuration.voters.length === 0) continue;
    const index = known.index ?? -1;
    if (newest === undefined || index > newest.index) newest = { index, configuration: known.configuration };
  }
  return newest !== undefined && newest.index >= fromIndex ? newest.configuration : undefined;
}

/** True if the configuration reflects all of the given changes. */
export function includesMembershipChanges(
  configuration: Configuration,
  changes: readonly MembershipChange[],
  transition: MembershipTransition,
): boolean {
  if (isJointConfiguration(configuration) && transition !== 'joint-explicit') return false;
  const { voters, learners, learnersNext } = configuration;
  return changes.every(({ kind, node }) => {
    if (kind === 'add-voter') return voters.includes(node);
    const isLearner = learners.includes(node) || learnersNext.includes(node);
    return kind === 'add-learner' ? isLearner : !voters.includes(node) && !isLearner;
  });
}
