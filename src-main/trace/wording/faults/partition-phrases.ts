/** Words a recorded partition by the parts into which it cuts the cluster. */
import { conjugate, formatList, spellNumber } from '../../../text/words.ts';
import { findPartitionGroups, formatIsolation } from '../../model/faults/links.ts';
import { compareNodeIds } from '../../model/state/reducer.ts';
import type { FaultNoun, FaultSummary, FaultWords } from './fault-description.ts';

export function formatPartitionNoun({ on, size, messages }: FaultWords, fault: FaultSummary): FaultNoun {
  if (messages !== 'messages') return ['the', `blocking of ${messages}${on}`];
  const isolated = listIsolatedNodes(size, fault);
  if (isolated) return ['the', `isolation of ${formatList(isolated)}`];
  const [smaller, larger, third] = listParts(fault);
  return smaller && larger && !third
    ? ['a', `partition of ${formatList(smaller)} from ${formatList(larger)}`]
    : ['a', `partition${on}`];
}

export function describePartition({ who, size, messages }: FaultWords, fault: FaultSummary): string {
  if (messages !== 'messages' || size === '') return `${messages} on ${who} were blocked`;
  const isolated = listIsolatedNodes(size, fault);
  if (isolated) return conjugate('% isolated', isolated);
  const parts = listParts(fault);
  if (parts.length > 2) return `the network was partitioned into ${spellNumber(parts.length)} parts`;
  const [smaller, larger] = parts;
  return smaller && larger
    ? `${conjugate('% cut off from', smaller)} ${formatList(larger)}`
    : `messages on ${who} were blocked`;
}

/** Returns the nodes that a partition was made to isolate, or undefined for any other partition. */
function listIsolatedNodes(shape: string, fault: FaultSummary): string[] | undefined {
  const ends = listLinkEnds(fault);
  const nodes = shape.split(' ').filter((word) => ends.includes(word));
  return nodes.length > 0 && shape === formatIsolation(nodes) ? nodes : undefined;
}

/** Returns the parts that cannot reach each other, smallest first. Empty if the links cut no such parts. */
function listParts(fault: FaultSummary): string[][] {
  const parts = findPartitionGroups(fault.targets, listLinkEnds(fault)) ?? [];
  return parts.length > 1 ? parts.sort((a, b) => a.length - b.length) : [];
}

function listLinkEnds({ targets }: FaultSummary): string[] {
  return [...new Set(targets.flatMap((link) => link.split('>')))].sort(compareNodeIds);
}
