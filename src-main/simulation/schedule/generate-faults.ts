/** Generates individual random faults on links, processes, disks and clocks. */
import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { FailpointName } from '../../trace/model/faults/failpoint-names.ts';
import type { DelayDistribution, Fault, LinkName } from '../../trace/model/faults/fault.ts';
import {
  listAllLinks,
  listLinksCutByBridgePartition,
  listLinksCutByMajorityRing,
  listLinksBetween,
} from '../../trace/model/faults/links.ts';
import type { RandomChoices } from './random-choices.ts';
import type { ScheduleAction, NodeRef } from './schedule.ts';
import { countToleratedFailures, MAJORITY_QUORUMS } from '../../trace/model/quorums.ts';

/** The cluster settings and the random source that fault generators use. */
export interface FaultGenerationContext {
  readonly dice: RandomChoices;
  readonly options: ProtocolOptions;
  /** Relative references to all initial voters (`@0`, `@1`, …), where `@0` is the leader. */
  readonly nodeRefs: readonly NodeRef[];
  /** The crash points that the protocol supports. */
  readonly deathPoints: readonly FailpointName[];
  /** The maximum election timeout. */
  readonly timeoutNs: Nanoseconds;
}

export type FaultKind =
  | 'partition'
  | 'links'
  | 'kill'
  | 'pause'
  | 'slow-apply'
  | 'slow-disk'
  | 'clock'
  | 'wipe'
  | 'membership'
  | 'operator';

type Shape = 'isolated-leader' | 'leader-in-minority' | 'split' | 'one-way' | 'ring' | 'bridge' | 'random';

export function generatePartition(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const { dice, nodeRefs } = setting;
  if (nodeRefs.length === 1) return [];
  const shape = dice.weighted<Shape>({
    'isolated-leader': 2,
    'leader-in-minority': 3,
    split: 2,
    'one-way': 2,
    ring: 1,
    bridge: 2,
    random: 1,
  });
  const links = generateBlockedLinks(setting, shape);
  const forNs = randomDuration(setting, 0.3, 3);
  return links.length === 0 ? [] : [createFaultAction(atNs, { type: 'partition', links, shape }, forNs)];
}

function generateBlockedLinks({ dice, nodeRefs }: FaultGenerationContext, shape: Shape): LinkName[] {
  const [leader = '@0', ...others] = nodeRefs;
  const minority = countToleratedFailures(nodeRefs.length, MAJORITY_QUORUMS);
  switch (shape) {
    case 'isolated-leader':
      return listBidirectionalLinks([leader], others);
    case 'leader-in-minority': {
      const withLeader = dice.sample(others, Math.max(0, minority - 1));
      const rest = others.filter((node) => !withLeader.includes(node));
      return listBidirectionalLinks([leader, ...withLeader], rest);
    }
    case 'split': {
      const side = dice.sample(nodeRefs, dice.integer(1, nodeRefs.length - 1));
      return listBidirectionalLinks(
        side,
        nodeRefs.filter((node) => !side.includes(node)),
      );
    }
    case 'one-way': {
      const node = dice.chance(0.5) ? leader : dice.pick(others);
      const peers = nodeRefs.filter((peer) => peer !== node);
      const some = dice.sample(peers, dice.integer(1, peers.length));
      return dice.chance(0.5) ? listLinksBetween([node], some) : listLinksBetween(some, [node]);
    }
    case 'ring':
      return listLinksCutByMajorityRing(nodeRefs);
    case 'bridge': {
      const bridge = dice.pick(nodeRefs);
      return listLinksCutByBridgePartition(bridge, dice.sample(nodeRefs, nodeRefs.length));
    }
    case 'random':
      return listAllLinks(nodeRefs).filter(() => dice.chance(0.3));
  }
}

/** Returns all links between two groups of nodes, in both directions. */
export function listBidirectionalLinks(left: readonly NodeRef[], right: readonly NodeRef[]): LinkName[] {
  return [...listLinksBetween(left, right), ...listLinksBetween(right, left)];
}

/**
 * Generates faults that delay, drop, replay or reorder messages on links. Each effect is a separate fault, so
 * that they can be removed one at a time when a failing schedule is minimized.
 */
export function generateLinkFaults(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const { dice, nodeRefs, timeoutNs } = setting;
  const all = listAllLinks(nodeRefs);
  if (all.length === 0) return [];
  const links = dice.chance(0.5) ? all : dice.sample(all, dice.integer(1, all.length));
  const slowestNs = timeoutNs * dice.between(0.05, 1);
  const later = (): number => toRoundedMs(slowestNs * dice.between(1, 5));
  const delay = uniformDistribution(slowestNs * dice.between(0, 0.6), slowestNs);
  const faults: Fault[] = dice.chance(0.8) ? [{ type: 'delay', links, delay }] : [];
  if (dice.chance(0.4)) faults.push({ type: 'loss', links, share: dice.between(0.01, 0.5) });
  if (dice.chance(0.4))
    faults.push({ type: 'replay', links, share: dice.between(0.01, 0.5), afterMs: later() });
  if (faults.length === 0 || dice.chance(0.5))
    faults.push({ type: 'reorder', links, share: dice.between(0.01, 0.6), byMs: later() });
  const forNs = randomDuration(setting, 0.5, 4);
  return faults.map((fault) => createFaultAction(atNs, fault, forNs));
}

/**
 * Generates a fault that kills a node, either immediately, at a crash point in its code, or with a power loss
 * that discards unsynced data.
 */
export function generateKill(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const { dice, deathPoints } = setting;
  const node = pickNode(setting, 0.5);
  const nth = dice.integer(1, 12);
  const fault: Fault = dice.chance(0.5)
    ? { type: 'power-loss', node, kept: dice.integer(0, 1), nth }
    : dice.chance(0.6)
      ? { type: 'kill', node, point: dice.pick(deathPoints), nth }
      : { type: 'kill', node };
  return [createFaultAction(atNs, fault, randomDuration(setting, 0.05, 2))];
}

export function generatePause(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const node = pickNode(setting, 0.6);
  return [createFaultAction(atNs, { type: 'pause', node }, randomDuration(setting, 0.3, 3))];
}

export function generateSlowApplyFault(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const node = pickNode(setting, 0.4);
  return [createFaultAction(atNs, { type: 'slow-apply', node }, randomDuration(setting, 0.3, 3))];
}

export function generateSlowDiskFault(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const slowestNs = setting.timeoutNs * setting.dice.between(0.05, 1);
  const node = pickNode(setting, 0.5);
  const write = uniformDistribution(slowestNs / 4, slowestNs);
  return [createFaultAction(atNs, { type: 'slow-disk', node, write }, randomDuration(setting, 0.5, 3))];
}

/**
 * Generates a clock fault. If the cluster uses lease reads, the fault only makes the clock drift within the
 * bound that leases tolerate. Otherwise, the clock may also freeze or jump forward.
 */
export function generateClockFault(setting: FaultGenerationContext, atNs: Nanoseconds): ScheduleAction[] {
  const { dice, options } = setting;
  const { clockDriftBound: bound, reads } = withDefaultReplicationOptions(options);
  const node = pickNode(setting, 0.5);
  const forNs = randomDuration(setting, 0.5, 6);
  if (reads === 'lease') {
    const rate = dice.pick([1 - bound, 1 + bound, dice.between(1 - bound, 1 + bound)]);
    return [createFaultAction(atNs, { type: 'clock-drift', node, rate }, forNs)];
  }
  const rate = dice.pick([0, 0.5, 0.9, 1.1, 2]);
  const wrong: Fault = rate === 0 ? { type: 'clock-freeze', node } : { type: 'clock-drift', node, rate };
  const actions = [createFaultAction(atNs, wrong, forNs)];
  if (!dice.chance(0.3)) return actions;
  const byMs = dice.integer(1, 2 * options.electionTimeoutMs.max);
  return [...actions, createFaultAction(atNs, { type: 'clock-step', node, byMs })];
}

export function createFaultAction(atNs: Nanoseconds, fault: Fault, forNs?: Nanoseconds): ScheduleAction {
  return { atNs, kind: 'fault', fault, ...(forNs !== undefined && { forNs }) };
}

export function uniformDistribution(minNs: Nanoseconds, maxNs: Nanoseconds): DelayDistribution {
  return { kind: 'uniform', minMs: toRoundedMs(minNs), maxMs: toRoundedMs(maxNs) };
}

/** Converts nanoseconds to milliseconds, rounded to the microsecond and at least one microsecond. */
export function toRoundedMs(ns: Nanoseconds): number {
  return Math.max(1, Math.round(ns / 1e3)) / 1e3;
}

/** Picks a node, which is the leader with probability `leaderShare`. */
export function pickNode({ dice, nodeRefs }: FaultGenerationContext, leaderShare: number): NodeRef {
  const [leader = '@0', ...others] = nodeRefs;
  return others.length === 0 || dice.chance(leaderShare) ? leader : dice.pick(others);
}

/** Returns a random duration from `min` to `max` times the maximum election timeout. */
export function randomDuration(
  { dice, timeoutNs }: FaultGenerationContext,
  min: number,
  max: number,
): Nanoseconds {
  return Math.round(timeoutNs * dice.between(min, max));
}
