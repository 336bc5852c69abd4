/** Reconstructs an injected fault from its record in a trace. */
import type { FaultRow } from '../queries/rows.ts';
import { faultSchema, type Fault } from './fault-schema.ts';

/**
 * The origin that is recorded for a fault if a node exits for an external reason, and not because Quorum Lab
 * injected a fault.
 */
export const EXTERNAL_FAULT_ORIGIN = 'outside the lab';

/** Returns the message with which a node exited by itself, such as a failed assertion. */
export function getCrashError({
  type,
  parameters,
}: Pick<FaultRow, 'type' | 'parameters'>): string | undefined {
  const { origin, error } = parameters as { origin?: unknown; error?: unknown };
  return type === 'crash' && origin === EXTERNAL_FAULT_ORIGIN && typeof error === 'string'
    ? error
    : undefined;
}

/**
 * Parses a fault that is recorded in a trace. Returns undefined for a `crash`, which has an external cause
 * and was not injected, and for unknown fault types in external or newer traces.
 */
export function parseRecordedFault(
  type: string,
  targets: readonly string[],
  parameters: object,
): Fault | undefined {
  // Remove the duration (`forMs`). It is recorded with the fault's parameters, but belongs to the `inject`
  // command, not to the fault.
  const { forMs: _, ...own } = parameters as { forMs?: unknown };
  const onLinks = targets[0]?.includes('>') === true;
  const target = onLinks ? { links: [...targets] } : { node: targets[0] };
  const parsed = faultSchema.safeParse({ type, ...target, ...own });
  return parsed.success ? parsed.data : undefined;
}
