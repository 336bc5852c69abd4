/** Computes the state of every range and node at one time. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { GroupOutages } from '../../trace/model/group-outages.ts';
import type { GroupNodeChange, GroupOverview } from '../../trace/model/groups.ts';
import { formatCount, formatList, pluralize } from '../wording/format.ts';

/** A range is `starting` until its first election ends. */
type RangeStatus = 'awake' | 'asleep' | 'unavailable' | 'starting';

interface RangeState {
  readonly status: RangeStatus;
  readonly leader: NodeId | null;
}

export interface RangeStates {
  /** Indexed by group. */
  readonly ranges: readonly RangeState[];
  readonly nodes: ReadonlyMap<NodeId, GroupNodeChange['status']>;
}

/** What a replica looks like, in the order in which a node's replicas are sorted. */
export const REPLICA_MARKS = [
  'unavailable',
  'leader',
  'sleeping-leader',
  'follower',
  'sleeping-follower',
  'offline',
] as const;
export type ReplicaMark = (typeof REPLICA_MARKS)[number];

export function getReplicaMark({ ranges, nodes }: RangeStates, group: number, node: NodeId): ReplicaMark {
  const range = ranges[group];
  if (range?.status === 'unavailable') return 'unavailable';
  if (nodes.get(node) !== 'up') return 'offline';
  const role = range?.leader === node ? 'leader' : 'follower';
  return range?.status === 'asleep' ? `sleeping-${role}` : role;
}

/** Returns the time of the last change up to `atNs`. The states at both times are the same. */
export function findLastChangeNs({ changes, nodeChanges }: GroupOverview, atNs: Nanoseconds): Nanoseconds {
  const isPast = (change: { readonly atNs: Nanoseconds }): boolean => change.atNs <= atNs;
  return Math.max(changes.findLast(isPast)?.atNs ?? 0, nodeChanges.findLast(isPast)?.atNs ?? 0);
}

export function getRangeStates(
  overview: GroupOverview,
  { outages }: GroupOutages,
  atNs: Nanoseconds,
): RangeStates {
  const ranges = overview.groups.map((): RangeState => ({ status: 'starting', leader: null }));
  for (const { group, atNs: changedNs, leader, isAsleep } of overview.changes) {
    if (changedNs > atNs) break;
    if (leader !== null) ranges[group] = { status: isAsleep ? 'asleep' : 'awake', leader };
  }
  for (const { group, fromNs, toNs } of outages)
    if (fromNs <= atNs && atNs < (toNs ?? Infinity)) ranges[group] = { status: 'unavailable', leader: null };
  const nodes = new Map<NodeId, GroupNodeChange['status']>(overview.nodes.map((node) => [node, 'up']));
  for (const change of overview.nodeChanges) if (change.atNs <= atNs) nodes.set(change.node, change.status);
  return { ranges, nodes };
}

/** Describes one range: its state, replicas and violations. */
export function describeRangeState(
  { groups }: GroupOverview,
  { ranges, nodes }: RangeStates,
  id: number,
): string {
  const [group, range] = [groups[id], ranges[id]];
  if (group === undefined || range === undefined) return '';
  const { members, violations } = group;
  const replicas = members.map((node) => formatReplica(node, nodes));
  const state = {
    awake: `is led by ${range.leader}`,
    asleep: `is asleep, led by ${range.leader}`,
    unavailable: 'is in an outage',
    starting: 'is waiting for its first leader',
  }[range.status];
  const checks =
    violations === null ? ' Not checked.' : violations > 0 ? ` ${pluralize(violations, 'violation')}.` : '';
  return `Range ${id} ${state}. Replicas: ${replicas.join(', ')}.${checks}`;
}

/** Returns the node's name, followed by its status unless it is up. */
export function formatReplica(node: NodeId, nodes: RangeStates['nodes']): string {
  return nodes.get(node) === 'up' ? node : `${node} (${nodes.get(node)})`;
}

const NAMED_NODES_MAX = 3;

/** Counts the ranges in each state, and names the nodes that are not up. */
export function describeRangeCounts({ ranges, nodes }: RangeStates): string {
  const count = (...wanted: RangeStatus[]): number =>
    ranges.filter(({ status }) => wanted.includes(status)).length;
  const [asleep, starting] = [count('asleep'), count('starting')];
  const counts = [
    `${pluralize(count('unavailable'), 'range')} in an outage`,
    `${formatCount(count('awake', 'asleep'))} available${asleep > 0 ? ` (${formatCount(asleep)} asleep)` : ''}`,
    ...(starting > 0 ? [`${formatCount(starting)} starting`] : []),
  ];
  const absent = (['down', 'paused'] as const).flatMap((wanted) => {
    const names = [...nodes].filter(([, status]) => status === wanted).map(([node]) => node);
    const subject = names.length > NAMED_NODES_MAX ? pluralize(names.length, 'node') : formatList(names);
    return names.length === 0 ? [] : `${subject} ${names.length === 1 ? 'is' : 'are'} ${wanted}.`;
  });
  return [`${counts.join(', ')}.`, ...absent].join(' ');
}
