/** The fields of `cluster` that divide a run into many Raft groups: their schema, validation and conversion. */
import { z } from 'zod';
import { NODES_MAX, NODES_MIN } from '../../cluster/cluster-config.ts';
import { GROUP_NODES_MAX, GROUPS_MAX, type GroupPlan } from '../../trace/model/groups.ts';
import type { StepValidationError } from './validate-steps.ts';
import { resolveZones, type ZonedCluster } from './zones.ts';
import { findNearestName } from '../../text/nearest-name.ts';

const DEFAULT_REPLICAS = 3;
const GROUP_LIMITS = `a cluster has 1 to ${GROUPS_MAX.toLocaleString('en-US')} groups`;
const REPLICA_LIMITS = `a group has ${NODES_MIN} to ${NODES_MAX} replicas`;
export const NODE_LIMITS = `a cluster has ${NODES_MIN} to ${NODES_MAX} nodes, or up to ${GROUP_NODES_MAX} with "groups"`;

/** Explains why a scenario with many groups cannot run on real processes or on another system. */
export const GROUPS_NEED_SIMULATION = "many Raft groups run only in the simulation of the lab's own nodes";
export const RULES_NEED_ONE_GROUP =
  'a changed rule needs a cluster with one group; remove the rule or "groups"';
export const GROUPS_NEED_RAFT = 'many groups are implemented only for Raft';

export const GROUP_FIELDS = {
  /** The number of Raft groups, one for each key range. If absent, all nodes form one group. */
  groups: z
    .int(GROUP_LIMITS)
    .min(1, GROUP_LIMITS)
    .max(GROUPS_MAX, `${GROUP_LIMITS}, because one process simulates and checks all of them`)
    .optional(),
  /** The number of members of each group. Defaults to 3. */
  replicas: z.int(REPLICA_LIMITS).min(NODES_MIN, REPLICA_LIMITS).max(NODES_MAX, REPLICA_LIMITS).optional(),
  /** The zone that the leaders prefer. */
  leaderZone: z.string('expected the name of a zone').optional(),
  /** If true, an idle group stops its heartbeats and timers. Defaults to false. */
  quiescence: z.boolean('expected true or false').optional(),
};
type GroupFields = z.infer<z.ZodObject<typeof GROUP_FIELDS>>;

/** Returns the groups of a valid scenario's cluster, or undefined for an ordinary run with one group. */
export function resolveGroupPlan(cluster: GroupFields): GroupPlan | undefined {
  const { groups, replicas = DEFAULT_REPLICAS, leaderZone, quiescence = false } = cluster;
  if (groups === undefined) return undefined;
  return { count: groups, replicas, quiescence, ...(leaderZone === undefined ? {} : { leaderZone }) };
}

/** Returns the number of initial members of each Raft group. */
export function countMembers(cluster: GroupFields & { readonly nodes: number }): number {
  return resolveGroupPlan(cluster)?.replicas ?? cluster.nodes;
}

/** Returns the first error in the size and the groups of a cluster, with its path below `cluster`. */
export function validateGroupFields(cluster: GroupFields & ZonedCluster): StepValidationError | undefined {
  const { nodes } = cluster;
  const plan = resolveGroupPlan(cluster);
  if (plan === undefined) {
    const field = (['replicas', 'leaderZone', 'quiescence'] as const).find(
      (name) => cluster[name] !== undefined,
    );
    if (field !== undefined)
      return {
        path: [field],
        message: `${field} applies only to a cluster with many Raft groups; add "groups: 100", or remove it`,
      };
    return nodes > NODES_MAX ? { path: ['nodes'], message: NODE_LIMITS } : undefined;
  }
  if (plan.replicas > nodes)
    return {
      path: [cluster.replicas === undefined ? 'nodes' : 'replicas'],
      message: `each of a group's ${plan.replicas} replicas needs its own node, but the cluster has ${nodes}; add nodes, or set "replicas: ${nodes}"`,
    };
  if (plan.leaderZone === undefined) return undefined;
  const zones = resolveZones(cluster)?.all.filter((zone) => zone.nodes.length > 0);
  if (zones === undefined)
    return { path: ['leaderZone'], message: 'leaderZone requires "zones" in the cluster' };
  const names = zones.map(({ name }) => name);
  if (names.includes(plan.leaderZone)) return undefined;
  return {
    path: ['leaderZone'],
    word: plan.leaderZone,
    suggestion: findNearestName(plan.leaderZone, names),
    message: `no node is in the zone "${plan.leaderZone}"; the zones with nodes are ${names.join(', ')}`,
  };
}
