/**
 * Identifies the faults that block messages on a link. `resources/sql/who-could-commit.sql` deliberately
 * reimplements this logic, as an independent check.
 */

/** A fault as a trace records it. The trace may be external, so nothing is assumed about the parameters. */
export interface RecordedFaultEffect {
  readonly type: string;
  readonly parameters: object;
}

/**
 * Fault types that hold back every message while they are active. A link can have only one of them at a time.
 */
const HOLDING_TYPES: readonly string[] = ['clog', 'hold', 'half-open'];
/** Fault types that drop a fraction of the messages, and so block a link if the fraction is 1. */
const DROPPING_TYPES: readonly string[] = ['loss', 'corrupt'];

export function isMessageHoldingFault(type: string): boolean {
  return HOLDING_TYPES.includes(type);
}

/** True if the fault blocks every message that it applies to. */
export function blocksMessages({ type, parameters }: RecordedFaultEffect): boolean {
  if (DROPPING_TYPES.includes(type)) return (parameters as { share?: unknown }).share === 1;
  return type === 'partition' || isMessageHoldingFault(type);
}

/**
 * True if the fault blocks all messages of at least one of the given types. If no types are given, true if it
 * blocks all messages.
 */
export function blocksLink(fault: RecordedFaultEffect, types: readonly string[] = []): boolean {
  const { messages } = fault.parameters as { messages?: unknown };
  return blocksMessages(fault) && (!Array.isArray(messages) || types.some((type) => messages.includes(type)));
}
