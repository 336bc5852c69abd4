/**
 * Formats the steps that were expected for a log entry or client operation but never happened, such as
 * replication to a node. Each reason gets one line.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { MissingLifecycleStep } from '../../trace/model/queries/lifecycles.ts';
import { formatList } from '../wording/format.ts';

/** Merges lines that differ only in the node: `never replicated to n1, n3 and n4: …`. */
export function formatMissingSteps(steps: readonly MissingLifecycleStep[]): string[] {
  const lines = new Map<string, NodeId[]>();
  for (const { node, text } of steps) {
    // Replace only the first mention of the node, because the rest of the text may refer to other nodes.
    const form = node === null ? text : text.replace(new RegExp(`\\b${node}\\b`), '\0');
    const nodes = lines.get(form);
    if (nodes === undefined) lines.set(form, node === null ? [] : [node]);
    else if (node !== null) nodes.push(node);
  }
  return [...lines].map(([form, nodes]) => form.replace('\0', formatList(nodes)));
}
