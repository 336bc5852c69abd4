/** Finds and replaces the node ids in a step as it is written, including its nested steps. */
import type { NodeId } from '../../consensus/replica.ts';
import { isRecord } from '../../text/records.ts';
import { NODE_NAME_PATTERN } from '../../trace/model/node-names.ts';
import { isClientKeyOrValueField } from './calls.ts';

/** The fields that hold free text. Every other string is a word or a phrase of the language. */
const TEXT_FIELDS = ['caption', 'say', 'otherwise', 'refused', 'saying', 'shape', 'handOver', 'answer'];

export function mapNodesInStep<Step extends object>(step: Step, replace: (node: NodeId) => NodeId): Step {
  const mapWord = (word: string): string => (NODE_NAME_PATTERN.test(word) ? replace(word) : word);
  const visit = (value: unknown, path: readonly string[]): unknown => {
    if (TEXT_FIELDS.includes(path.at(-1) ?? '') || isClientKeyOrValueField(path)) return value;
    if (typeof value === 'string') return value.replaceAll(/[^\s>]+/g, mapWord);
    if (Array.isArray(value)) return value.map((item) => visit(item, path));
    if (!isRecord(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([field, inner]) => [mapWord(field), visit(inner, [...path, field])]),
    );
  };
  return visit(step, []) as Step;
}

export function listNodesInStep(step: object): NodeId[] {
  const nodes = new Set<NodeId>();
  mapNodesInStep(step, (node) => {
    nodes.add(node);
    return node;
  });
  return [...nodes];
}
