/**
 * Converts form values into a fault to send to the backend, and a recorded fault back into its definition.
 */
import { faultSchema, parseRecordedFault, takesNodeDown } from '../../../src-main/api/index.ts';
import type { InjectedFault, ActiveFault, Fault, FaultCatalogueEntry } from '../../../src-main/api/index.ts';

export type FaultParameters = Record<string, unknown>;

export function defaultFaultParameters(entry: FaultCatalogueEntry): FaultParameters {
  const parameters: FaultParameters = {};
  for (const field of entry.fields) {
    if (field.kind === 'choice' || field.value === null) continue;
    parameters[field.name] = typeof field.value === 'object' ? { ...field.value } : field.value;
  }
  return parameters;
}

/** False for a fault that is instantaneous, or that lasts until the node is restarted. */
export function hasConfigurableDuration(type: Fault['type']): boolean {
  return type !== 'clock-step' && !takesNodeDown({ type });
}

/**
 * The result of validating the fault form: either a valid `fault`, or an error message in `flaw`. With an
 * error, `asked` may hold the invalid fault as entered. That fault can still be sent to the backend, so that
 * the trace records its rejection.
 */
export type FaultFormResult = { fault: Fault } | { flaw: string; asked?: Fault };

export function buildFaultFromForm(
  entry: FaultCatalogueEntry,
  targets: readonly string[],
  parameters: FaultParameters,
): FaultFormResult {
  if (targets.length === 0)
    return { flaw: entry.scope === 'node' ? 'Choose a node.' : 'Choose at least one link.' };
  const target = entry.scope === 'links' ? { links: [...targets] } : { node: targets[0] };
  const asked = { type: entry.type, ...target, ...parameters };
  const parsed = faultSchema.safeParse(asked);
  if (parsed.success) return { fault: parsed.data };
  const issue = parsed.error.issues[0];
  const flaw = issue ? sentence(issue.message) : 'These values do not describe a valid fault.';
  // Copy the values, because the form's reactive proxies cannot be sent to another process.
  return { flaw, asked: JSON.parse(JSON.stringify(asked)) as Fault };
}

/**
 * Reconstructs the definition of an active fault. Returns undefined if this version of Quorum Lab does not
 * know the fault type.
 */
export function toInjectedFault({ id, type, targets, parameters }: ActiveFault): InjectedFault | undefined {
  const fault = parseRecordedFault(type, targets, parameters);
  return fault && { id, fault };
}

function sentence(words: string): string {
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}
