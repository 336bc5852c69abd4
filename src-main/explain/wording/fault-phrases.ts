/** Says in plain words what injected faults did. `trace/wording/faults` has the clause for each type. */
import type { NodeId } from '../../consensus/replica.ts';
import { spellNumber } from '../../text/words.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import { formatIsolation, listLinksBetween } from '../../trace/model/faults/links.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { findFaultCatalogueEntry } from '../../trace/wording/faults/catalogue.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { formatFaultNoun, getFaultWords } from '../../trace/wording/fault-nouns.ts';
import { describeFaultEffect, formatFaultSize } from '../../trace/wording/fault-titles.ts';
import type { FaultSummary } from '../../trace/wording/faults/fault-description.ts';
import { capitalize } from './format.ts';

/**
 * Returns a clause such as `n1 and n2 lost power`.
 *
 * @param members The nodes of the run. If a fault struck all of them, the clause says so.
 */
export function describeInjection(fault: FaultSummary, members: readonly NodeId[] = []): string {
  const { type, targets } = fault;
  const entry = findFaultCatalogueEntry(type);
  const scope = targets.some((target) => target.includes('>')) ? 'links' : 'node';
  const isAll = members.length > 2 && members.every((node) => targets.includes(node));
  const words = getFaultWords(fault);
  const who = isAll ? `all ${spellNumber(members.length)} nodes` : words.who;
  if (type === 'crash' && who && !isInferredFault(fault)) return `${who} crashed`;
  const clause = who && entry?.scope === scope ? entry.clause({ ...words, who }, fault).trim() : '';
  // Another tool can record a type that the lab does not have, or a fault without its targets or its size.
  return clause || `${formatFaultNoun(fault)} occurred`;
}

/** Returns the clause for a fault that has had no effect yet, such as a power loss that waits for the next write. */
export function describePendingFault(fault: FaultSummary): string {
  const pending = findFaultCatalogueEntry(fault.type)?.pending;
  return pending ? pending(getFaultWords(fault), fault) : describeInjection(fault);
}

/** Capitalizes a clause about faults, unless it begins with the name of a node. */
export function capitalizeClause(clause: string, faults: readonly Pick<FaultSummary, 'targets'>[]): string {
  const [word = ''] = clause.split(/[ ,]/);
  const isName = faults.some(({ targets }) => targets.some((target) => target.split('>').includes(word)));
  return isName ? clause : capitalize(clause);
}

/** Joins the faults on nodes that differ only in their targets. */
export function mergeAlikeFaults<T extends FaultSummary>(faults: readonly T[]): T[] {
  return [...Map.groupBy(faults, (fault) => describeFaultEffect(fault)).values()].flatMap((alike) => {
    const [first] = alike;
    if (first === undefined || getFaultEffect(first).cause === 'network') return alike;
    return { ...first, targets: [...new Set(alike.flatMap(({ targets }) => targets))].sort(compareNodeIds) };
  });
}

/** Returns the fault, and those that did the same to other nodes at the same time. */
export function listStruckTogether<T extends FaultSummary & Pick<FaultRow, 'fromNs'>>(
  fault: T,
  all: readonly T[],
): T[] {
  if (getFaultEffect(fault).cause === 'network') return [fault];
  const effect = describeFaultEffect(fault);
  const isAlike = (other: T): boolean =>
    Math.abs(other.fromNs - fault.fromNs) < WINDOW_NS.simultaneous && describeFaultEffect(other) === effect;
  return [fault, ...all.filter((other) => other !== fault && isAlike(other))];
}

/** True if the fault cuts every link from and to the node. Nodes that are not members at that time have no links. */
export function isolatesNode(fault: FaultSummary, node: NodeId, nodes: readonly NodeId[]): boolean {
  if (fault.type !== 'partition') return false;
  const links = [...listLinksBetween([node], nodes), ...listLinksBetween(nodes, [node])];
  return (
    links.every((link) => fault.targets.includes(link)) || formatFaultSize(fault) === formatIsolation([node])
  );
}
