/** Describes faults for users. */
import { pluralizePlain } from '../../text/words.ts';
import { isLinkFault, type Fault } from '../model/faults/fault.ts';
import { findFaultCatalogueEntry } from './faults/catalogue.ts';
import { field, phrase } from './faults/phrase.ts';

/** Describes a fault as a lower-case phrase without a full stop: `loss of 10% on n1>n2`. */
export function describeFault(fault: Fault): string {
  const entry = findFaultCatalogueEntry(fault.type);
  const what = entry?.scope === (isLinkFault(fault) ? 'links' : 'node') ? entry.describe(fault) : undefined;
  // A trace can record a fault on a node that the lab cannot inject, such as a `crash`.
  if (!isLinkFault(fault)) return phrase`${what ?? fault.type.replaceAll('-', ' ')} on ${fault.node}`;
  const { links } = fault;
  const shown = links.length > 4 ? describeLinkCount(links) : links.map(field).join(', ');
  const only =
    'messages' in fault && fault.messages !== undefined
      ? ` (${fault.messages.map(field).join(' and ')} only)`
      : '';
  return phrase`${what}${only} on ${shown}`;
}

/** Counts links as the picture draws them: one for each pair of nodes. */
export function describeLinkCount(directions: readonly string[]): string {
  const pairs = new Set(directions.map((link) => link.split('>').sort().join())).size;
  const oneWay = 2 * pairs - new Set(directions).size;
  const links = pluralizePlain(pairs, 'link');
  if (oneWay === 0) return links;
  return oneWay === pairs ? `${links} in one direction` : `${links}, ${oneWay} of them in one direction`;
}

/**
 * Describes a fault read from a trace. Returns undefined if the fault is unknown or malformed, as it may be
 * in external or newer traces. It does not validate with the fault schema, because importing that would more
 * than double the reader's load time.
 */
export function describeRecordedFault(fault: unknown): string | undefined {
  try {
    return describeFault(fault as Fault);
  } catch {
    // A field is missing or has the wrong type.
    return undefined;
  }
}
