/** Answers what a fault does, from `effect-table.ts`. Replay pages load this module, so it must not import zod. */
import type { Nanoseconds } from '../events.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import { getQuantileForZScore } from './distribution.ts';
import { getEffectRow, type FaultSize, type FaultTraits } from './effect-table.ts';
import type { DelayDistribution } from './fault.ts';

/**
 * A fault as a trace records it, with `parameters`, or as a step or a command has it. The trace may be external, so
 * nothing is assumed about the parameters.
 */
export interface AnyFault {
  readonly type: string;
  readonly parameters?: object;
}

export interface FaultEffect extends FaultTraits, FaultSize {
  /** The types of message that the fault is limited to, if it is. */
  readonly messages: readonly string[] | undefined;
}

export function getFaultEffect(fault: AnyFault): FaultEffect {
  const fields = (fault.parameters ?? fault) as Readonly<Record<string, unknown>>;
  const { size, ...traits } = getEffectRow(fault.type);
  const number = (name: string): number => (typeof fields[name] === 'number' ? fields[name] : 0);
  return {
    ...traits,
    ...(traits.exits && fields['point'] !== undefined && { exits: 'at-write' }),
    messages: Array.isArray(fields['messages']) ? fields['messages'] : undefined,
    blocks: false,
    delayNs: () => undefined,
    ...size({
      number,
      ns: (name) => number(name) * 1e6,
      distribution: (name) => (z) => readQuantileNs(fields[name], z),
    }),
  };
}

function readQuantileNs(distribution: unknown, z: number): Nanoseconds | undefined {
  try {
    const ns = getQuantileForZScore(distribution as DelayDistribution, z) * 1e6;
    return Number.isFinite(ns) ? ns : undefined;
  } catch {
    return undefined; // The distribution is missing or malformed.
  }
}

/** True unless the fault is limited to other types of message. */
export function affectsMessages(
  { messages }: Pick<FaultEffect, 'messages'>,
  types: readonly string[],
): boolean {
  return messages === undefined || types.some((type) => messages.includes(type));
}

/** True if the fault is limited to types of message that a run never sent. */
export function isIdleFault(fault: AnyFault, unsent: readonly string[]): boolean {
  return getFaultEffect(fault).messages?.every((type) => unsent.includes(type)) ?? false;
}

/** True if the fault blocks every message that it applies to. */
export function blocksMessages(fault: AnyFault): boolean {
  const { part, blocks } = getFaultEffect(fault);
  return blocks && part === 'link';
}

/** True if the fault blocks all messages of at least one of the types or, if none are given, of every type. */
export function blocksLink(fault: AnyFault, types: readonly string[] = []): boolean {
  return blocksMessages(fault) && affectsMessages(getFaultEffect(fault), types);
}

export function isMessageHoldingFault(type: string): boolean {
  return getEffectRow(type).holdsMessages === true;
}

/** True if the lab takes the node down with this fault, at once or later, until it is restarted. */
export function takesNodeDown({ type }: AnyFault): boolean {
  return getEffectRow(type).exits !== undefined;
}

/** True if the node is down or paused. */
export function haltsNode(fault: AnyFault): boolean {
  const { part, blocks } = getFaultEffect(fault);
  return blocks && part === 'process';
}

/** True if the fault can make writes slower without stopping a node or a link. */
export function slowsWrites(fault: AnyFault): boolean {
  const effect = getFaultEffect(fault);
  const isOnPath = ['process', 'disk', 'apply', 'link'].includes(effect.part ?? '');
  return isOnPath && !effect.blocks && affectsMessages(effect, ROUND_TRIPS.proposal.flat());
}

/** True if the fault slows writes by a delay whose length is known. */
export function delaysWrites(fault: AnyFault): boolean {
  return slowsWrites(fault) && getFaultEffect(fault).delayNs(0) !== undefined;
}
