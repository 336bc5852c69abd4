/** The short titles of recorded faults, for labels and tables. Sentences use `fault-nouns.ts`. */
import { getFaultName, isInferredFault } from '../model/faults/inferred.ts';
import { formatFaultTargets } from './fault-targets.ts';
import { findFaultCatalogueEntry } from './faults/catalogue.ts';
import type { FaultSummary } from './faults/fault-description.ts';
import { prefixed, RecordedParameters, together } from './faults/recorded-parameters.ts';

/**
 * Returns a fault's title, including its targets: `kill n1`, `delay 200 ± 40 ms on n1 → n2`,
 * `partition n1 | n2 n3`.
 */
export function formatFaultTitle(fault: FaultSummary): string {
  const what = describeFaultEffect(fault);
  // For a partition, the description already lists the groups of nodes, which is clearer than listing the
  // blocked links.
  if (fault.type === 'partition' && what !== 'partition') return what;
  const targets = formatFaultTargets(fault.targets);
  const hasDetails = what !== getFaultName(fault);
  return together(
    what,
    hasDetails ? prefixed('on', targets) : targets,
    isInferredFault(fault) ? '(inferred)' : '',
  );
}

/** Describes a fault without its targets: `loss 20% of RequestVote`. */
export function describeFaultEffect(fault: Pick<FaultSummary, 'type' | 'parameters'>): string {
  return together(getFaultName(fault), formatFaultSize(fault), prefixed('of', formatMessageTypes(fault)));
}

/** Returns the size of a fault, such as `20%` or `200 ms`. Empty if it has none. */
export function formatFaultSize({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): string {
  return findFaultCatalogueEntry(type)?.size(new RecordedParameters(parameters)) ?? '';
}

const TYPES_SHOWN = 2;

/** Returns the types of message that a fault is limited to. Empty if it applies to all. */
export function formatMessageTypes({ parameters }: Pick<FaultSummary, 'parameters'>): string {
  const types = new RecordedParameters(parameters).names('messages');
  const shown = types.slice(0, TYPES_SHOWN).join(', ');
  return types.length > TYPES_SHOWN ? `${shown} and ${types.length - TYPES_SHOWN} more` : shown;
}
