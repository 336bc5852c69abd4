/** Names recorded faults within a sentence, in plain words. */
import { formatList } from '../../text/words.ts';
import { getFaultName } from '../model/faults/inferred.ts';
import { formatFaultTargets } from './fault-targets.ts';
import { formatFaultSize, formatMessageTypes } from './fault-titles.ts';
import { findFaultCatalogueEntry } from './faults/catalogue.ts';
import type { FaultNoun, FaultSummary, FaultWords } from './faults/fault-description.ts';

/** Returns a phrase such as `a delay of 600 ms on all links`. */
export function formatFaultNoun(fault: FaultSummary): string {
  return toNoun(fault).join(' ').trim();
}

/** Returns a phrase such as `the delay of 600 ms on all links`. */
export function formatDefiniteFaultNoun(fault: FaultSummary): string {
  return `the ${toNoun(fault)[1]}`;
}

/** Returns the phrase without an article and without the targets, such as `delay of 600 ms`. */
export function formatFaultKind(fault: Omit<FaultSummary, 'targets'>): string {
  return toNoun({ ...fault, targets: [] })[1];
}

export function getFaultWords(fault: FaultSummary): FaultWords {
  const { targets } = fault;
  const who = targets.some((target) => target.includes('>'))
    ? formatFaultTargets(targets)
    : formatList(targets);
  return {
    who,
    on: who && ` on ${who}`,
    of: who && ` of ${who}`,
    was: targets.length > 1 ? 'were' : 'was',
    s: targets.length > 1 ? 's' : '',
    size: formatFaultSize(fault),
    messages: `${formatMessageTypes(fault)} messages`.trimStart(),
  };
}

function toNoun(fault: FaultSummary): FaultNoun {
  const words = getFaultWords(fault);
  const entry = findFaultCatalogueEntry(fault.type);
  if (entry) return entry.noun(words, fault);
  // Another tool, or a server's log, can name a fault that the lab does not have.
  return fault.type === 'crash'
    ? ['a', `crash${words.of}`]
    : ['a', `${getFaultName(fault)} fault${words.on}`];
}
