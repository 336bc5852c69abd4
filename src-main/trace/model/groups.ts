/** The overview of a run with many Raft groups, one for each key range. A trace holds the events of one group. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from './events.ts';

export const GROUPS_MAX = 1_000;
export { GROUP_NODES_MAX } from './node-names.ts';

/** How a run is divided into Raft groups. */
export interface GroupPlan {
  readonly count: number;
  /** The number of members of each group. */
  readonly replicas: number;
  /** The zone in which a group's leader should be, if the group has a replica there. */
  readonly leaderZone?: string;
  /** True if an idle group stops its heartbeats and timers. */
  readonly quiescence: boolean;
}

export interface RaftGroup {
  /** The group's number. The first group is 0. */
  readonly id: number;
  /** The first key of the group's range. The range ends where the next one starts. */
  readonly startKey: string;
  readonly members: readonly NodeId[];
}

interface CheckedGroup extends RaftGroup {
  /** The number of rule violations in the group, or null if the group was not checked. */
  readonly violations: number | null;
}

/** The state of a group from `atNs` until its next change. Before its first change, a group has no leader. */
export interface GroupChange {
  readonly group: number;
  readonly atNs: Nanoseconds;
  /** The leader that can commit, or null if the range is unavailable. */
  readonly leader: NodeId | null;
  /** True if that leader has stopped its heartbeats because the group is idle. */
  readonly isAsleep: boolean;
}

/** The status of a node's process from `atNs` until its next change. */
export interface GroupNodeChange {
  readonly node: NodeId;
  readonly atNs: Nanoseconds;
  readonly status: 'up' | 'paused' | 'down';
}

export interface GroupOverview {
  /** The group whose events the trace holds. */
  readonly selected: number;
  /** All nodes of the cluster, including those that hold no replica of the selected group. */
  readonly nodes: readonly NodeId[];
  readonly groups: readonly CheckedGroup[];
  /** In time order. The shutdown at the end of the run is not included. */
  readonly changes: readonly GroupChange[];
  /** In time order. The shutdown at the end of the run is not included. */
  readonly nodeChanges: readonly GroupNodeChange[];
  /** The time at which the run began to shut down. */
  readonly endNs: Nanoseconds;
  /** False for a run from before trace version 9, whose ranges counted as available while no fault blocked their leaders. */
  readonly countsStalls: boolean;
}

/** Which group a trace holds, and what the run's checks found in all groups. */
export interface GroupTally {
  readonly count: number;
  /** The size of the whole cluster. The trace holds only the nodes of the selected group. */
  readonly nodes: number;
  readonly selected: number;
  /** The groups with at least one violation. */
  readonly violated: readonly number[];
  readonly unchecked: readonly number[];
}

/** Returns the violated and the unchecked groups, other than the one that the trace holds. */
export function listOtherGroups(tally: GroupTally | undefined): Pick<GroupTally, 'violated' | 'unchecked'> {
  const isOther = (id: number): boolean => id !== tally?.selected;
  return {
    violated: tally?.violated.filter(isOther) ?? [],
    unchecked: tally?.unchecked.filter(isOther) ?? [],
  };
}
