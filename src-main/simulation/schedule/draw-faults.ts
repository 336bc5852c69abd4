/** Generates individual random faults on links, processes, disks and clocks. */
import { underLeader } from '../../consensus/log-options.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { DeathPoint } from '../../trace/model/faults/death-points.ts';
import type { Distribution, Fault, LinkName } from '../../trace/model/faults/fault.ts';
import {
  allLinks,
  cutsAroundBridge,
  cutsOfMajorityRing,
  linksBetween,
} from '../../trace/model/faults/links.ts';
import type { Dice } from './dice.ts';
import type { Action, NodeRef } from './schedule.ts';

/** The cluster for which faults are generated. */
export interface FaultSetting {
  readonly dice: Dice;
  readonly options: ProtocolOptions;
  /** References to all initial voters, starting with `@0` for the leader. */
  readonly everybody: readonly NodeRef[];
  /** The crash points that the protocol supports. */
  readonly deathPoints: readonly DeathPoint[];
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

export function drawPartition(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const { dice } = setting;
  const shape = dice.weighted<Shape>({
    'isolated-leader': 2,
    'leader-in-minority': 3,
    split: 2,
    'one-way': 2,
    ring: 1,
    bridge: 2,
    random: 1,
  });
  const links = drawCuts(setting, shape);
  const forNs = duration(setting, 0.3, 3);
  return links.length === 0 ? [] : [faultAt(atNs, { type: 'partition', links, shape }, forNs)];
}

function drawCuts({ dice, everybody }: FaultSetting, shape: Shape): LinkName[] {
  const [leader = '@0', ...others] = everybody;
  const minority = Math.floor((everybody.length - 1) / 2);
  switch (shape) {
    case 'isolated-leader':
      return between([leader], others);
    case 'leader-in-minority': {
      const withLeader = dice.sample(others, Math.max(0, minority - 1));
      const rest = others.filter((node) => !withLeader.includes(node));
      return between([leader, ...withLeader], rest);
    }
    case 'split': {
      const side = dice.sample(everybody, dice.whole(1, everybody.length - 1));
      return between(
        side,
        everybody.filter((node) => !side.includes(node)),
      );
    }
    case 'one-way': {
      const node = dice.chance(0.5) ? leader : dice.pick(others);
      const peers = everybody.filter((peer) => peer !== node);
      const some = dice.sample(peers, dice.whole(1, peers.length));
      return dice.chance(0.5) ? linksBetween([node], some) : linksBetween(some, [node]);
    }
    case 'ring':
      return cutsOfMajorityRing(everybody);
    case 'bridge': {
      const bridge = dice.pick(everybody);
      return cutsAroundBridge(bridge, dice.sample(everybody, everybody.length));
    }
    case 'random':
      return allLinks(everybody).filter(() => dice.chance(0.3));
  }
}

/** Returns all links between two groups of nodes, in both directions. */
export function between(left: readonly NodeRef[], right: readonly NodeRef[]): LinkName[] {
  return [...linksBetween(left, right), ...linksBetween(right, left)];
}

/**
 * Generates delay, loss, replay or reordering on links. Each is a separate fault, so that shrinking can
 * remove one at a time.
 */
export function drawLinks(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const { dice, everybody, timeoutNs } = setting;
  const all = allLinks(everybody);
  const links = dice.chance(0.5) ? all : dice.sample(all, dice.whole(1, all.length));
  const slowestNs = timeoutNs * dice.between(0.05, 1);
  const later = (): number => milliseconds(slowestNs * dice.between(1, 5));
  const delay = uniform(slowestNs * dice.between(0, 0.6), slowestNs);
  const faults: Fault[] = dice.chance(0.8) ? [{ type: 'delay', links, delay }] : [];
  if (dice.chance(0.4)) faults.push({ type: 'loss', links, share: dice.between(0.01, 0.5) });
  if (dice.chance(0.4))
    faults.push({ type: 'replay', links, share: dice.between(0.01, 0.5), afterMs: later() });
  if (faults.length === 0 || dice.chance(0.5))
    faults.push({ type: 'reorder', links, share: dice.between(0.01, 0.6), byMs: later() });
  const forNs = duration(setting, 0.5, 4);
  return faults.map((fault) => faultAt(atNs, fault, forNs));
}

/** Generates a kill: immediate, at a crash point, or with a power loss that discards unsynced data. */
export function drawKill(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const { dice, deathPoints } = setting;
  const node = drawNode(setting, 0.5);
  const nth = dice.whole(1, 12);
  const fault: Fault = dice.chance(0.5)
    ? { type: 'power-loss', node, kept: dice.whole(0, 1), nth }
    : dice.chance(0.6)
      ? { type: 'kill', node, point: dice.pick(deathPoints), nth }
      : { type: 'kill', node };
  return [faultAt(atNs, fault, duration(setting, 0.05, 2))];
}

export function drawPause(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const node = drawNode(setting, 0.6);
  return [faultAt(atNs, { type: 'pause', node }, duration(setting, 0.3, 3))];
}

export function drawSlowApply(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const node = drawNode(setting, 0.4);
  return [faultAt(atNs, { type: 'slow-apply', node }, duration(setting, 0.3, 3))];
}

export function drawSlowDisk(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const slowestNs = setting.timeoutNs * setting.dice.between(0.05, 1);
  const node = drawNode(setting, 0.5);
  const write = uniform(slowestNs / 4, slowestNs);
  return [faultAt(atNs, { type: 'slow-disk', node, write }, duration(setting, 0.5, 3))];
}

/**
 * Generates a clock fault. With lease reads, it stays within the drift bound. Otherwise, the clock may also
 * freeze or jump forward.
 */
export function drawClock(setting: FaultSetting, atNs: Nanoseconds): Action[] {
  const { dice, options } = setting;
  const { clockDriftBound: bound, reads } = underLeader(options);
  const node = drawNode(setting, 0.5);
  const forNs = duration(setting, 0.5, 6);
  if (reads === 'lease') {
    const rate = dice.pick([1 - bound, 1 + bound, dice.between(1 - bound, 1 + bound)]);
    return [faultAt(atNs, { type: 'clock-drift', node, rate }, forNs)];
  }
  const rate = dice.pick([0, 0.5, 0.9, 1.1, 2]);
  const wrong: Fault = rate === 0 ? { type: 'clock-freeze', node } : { type: 'clock-drift', node, rate };
  const actions = [faultAt(atNs, wrong, forNs)];
  if (!dice.chance(0.3)) return actions;
  const byMs = dice.whole(1, 2 * options.electionTimeoutMs.max);
  return [...actions, faultAt(atNs, { type: 'clock-step', node, byMs })];
}

export function faultAt(atNs: Nanoseconds, fault: Fault, forNs?: Nanoseconds): Action {
  return { atNs, kind: 'fault', fault, ...(forNs !== undefined && { forNs }) };
}

export function uniform(minNs: Nanoseconds, maxNs: Nanoseconds): Distribution {
  return { kind: 'uniform', minMs: milliseconds(minNs), maxMs: milliseconds(maxNs) };
}

/** Converts nanoseconds to milliseconds, rounded to the microsecond and at least one microsecond. */
export function milliseconds(ns: Nanoseconds): number {
  return Math.max(1, Math.round(ns / 1e3)) / 1e3;
}

/** Picks a node, which is the leader with probability `leaderShare`. */
export function drawNode({ dice, everybody }: FaultSetting, leaderShare: number): NodeRef {
  const [leader = '@0', ...others] = everybody;
  return others.length === 0 || dice.chance(leaderShare) ? leader : dice.pick(others);
}

/** Returns a random duration from `min` to `max` times the maximum election timeout. */
export function duration({ dice, timeoutNs }: FaultSetting, min: number, max: number): Nanoseconds {
  return Math.round(timeoutNs * dice.between(min, max));
}
