/** The logs that a cluster starts from, their limits and their labels. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import { formatList } from '../../text/words.ts';

/** The term of each entry of one log. */
export type LogTerms = readonly Term[];

/** One log for each node, starting with n1. */
export type GivenLogs = readonly LogTerms[];

export const GIVEN_LOGS_MAX = 9;
export const GIVEN_ENTRIES_MAX = 50;
/** Every term needs an election on the running cluster, even if no entry has that term. */
export const GIVEN_TERM_MAX = 50;

export function toNodeId(position: number): NodeId {
  return `n${position + 1}`;
}

export function startsWith(log: LogTerms, prefix: LogTerms): boolean {
  return prefix.every((term, at) => log[at] === term);
}

export function addEmptyLogs(logs: GivenLogs, size: number): GivenLogs {
  return Array.from({ length: size }, (_, node) => logs[node] ?? []);
}

/** How sentences refer to the nodes and entries of given logs. */
export interface LogLabels {
  /** The name of each node. A node without one is called by its id. */
  readonly names: readonly string[];
  /** The index of the first entry of every log. */
  readonly firstIndex: number;
}

/** The labels of a running cluster. */
export const CLUSTER_LABELS: LogLabels = { names: [], firstIndex: 1 };

export function nameNode({ names }: LogLabels, node: number): string {
  return names[node] || toNodeId(node);
}

export function nameNodes(labels: LogLabels, nodes: readonly number[]): string {
  return formatList(nodes.map((node) => nameNode(labels, node)));
}
