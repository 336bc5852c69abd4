/** Steps that were never taken, a line a reason. Pure. */
import type { MissingStep, NodeId } from '../../../src-main/api/index.ts';
import { listed } from '../../wording/figures.ts';

/** What is said of several nodes in the same words is said once: `never replicated to n1, n3 and n4: …`. */
export function missingLines(steps: readonly MissingStep[]): string[] {
  const lines = new Map<string, NodeId[]>();
  for (const { node, text } of steps) {
    // Only where it is named first: what follows may speak of others.
    const form = node === null ? text : text.replace(new RegExp(`\\b${node}\\b`), '\0');
    const nodes = lines.get(form);
    if (nodes === undefined) lines.set(form, node === null ? [] : [node]);
    else if (node !== null) nodes.push(node);
  }
  return [...lines].map(([form, nodes]) => form.replace('\0', listed(nodes)));
}
