/** Reconstructs an injected fault from its record in a trace. */
import { faultSchema, type Fault } from './fault-schema.ts';

/** The origin that is recorded when a node exits for an external reason, not because of an injected fault. */
export const EXTERNAL_FAULT_ORIGIN = 'outside the lab';

/**
 * Parses a recorded fault. Returns undefined for external causes (`crash`) and for unknown faults in external
 * or newer traces.
 */
export function parseRecordedFault(
  type: string,
  targets: readonly string[],
  parameters: object,
): Fault | undefined {
  // The duration is part of the command, not of the fault.
  const { forMs: _, ...own } = parameters as { forMs?: unknown };
  const onLinks = targets[0]?.includes('>') === true;
  const target = onLinks ? { links: [...targets] } : { node: targets[0] };
  const parsed = faultSchema.safeParse({ type, ...target, ...own });
  return parsed.success ? parsed.data : undefined;
}
