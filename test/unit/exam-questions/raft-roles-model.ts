/** A model of three Raft nodes with their terms, roles and commit indexes. It shares no code with the lab's answers. */
import type { GivenNode } from '../../../src-main/scenarios/given-logs/given-nodes.ts';
import { receive } from '../scenarios/given-logs/raft-model.ts';

type Log = readonly number[];

/** `term` is the last term in which the node took part, and `commit` is the most that it can know to be committed. */
export interface ModelNode {
  readonly log: Log;
  readonly term: number;
  readonly leads: boolean;
  readonly commit: number;
}

export const ENTRIES_MAX = 2;
/** The questions have terms up to this one. The model has two more, for leaders whose entries are in no log. */
export const TERM_MAX = 3;

export const rank = (log: Log) => (log.at(-1) ?? 0) * 1_000 + log.length;
const toKey = (logs: readonly Log[]) => logs.join('/');

/** Returns every state, grouped by its logs. */
export function enumerateClusters(): (logs: readonly Log[]) => ModelNode[][] {
  const fresh: ModelNode = { log: [], term: 0, leads: false, commit: 0 };
  const identify = (nodes: ModelNode[]) =>
    nodes.map((one) => `${one.log} ${one.term} ${one.leads} ${one.commit}`).join('/');
  const reached = new Map([['', [fresh, fresh, fresh]]]);
  for (let term = 1; term <= TERM_MAX + 2; term++)
    for (const nodes of Array.from(reached.values()))
      for (const next of listTermResults(nodes, term)) reached.set(identify(next), next);
  const byLogs = Map.groupBy(reached.values(), (nodes) => toKey(nodes.map(({ log }) => log)));
  return (logs) => byLogs.get(toKey(logs)) ?? [];
}

function* listTermResults(nodes: readonly ModelNode[], term: number): Generator<ModelNode[]> {
  for (const [leader, { log: base, commit: known }] of nodes.entries())
    for (const [voter, other] of [
      [1, 2],
      [2, 1],
    ].map((pair) => pair.map((step) => (leader + step) % 3)) as [number, number][]) {
      if (rank(nodes[voter]!.log) > rank(base)) continue;
      for (let own = base; own.length <= ENTRIES_MAX; own = [...own, term])
        for (let toVoter = 0; toVoter <= own.length; toVoter++)
          // The third node may hear nothing in this term.
          for (let toOther = -1; toOther <= own.length; toOther++) {
            const copied = Math.max(toVoter, toOther);
            const commit = Math.max(known, own[copied - 1] === term ? copied : 0);
            const follow = (node: ModelNode, count: number): ModelNode => ({
              log: receive(node.log, own.slice(0, count)),
              term,
              leads: false,
              commit: Math.max(node.commit, Math.min(commit, count)),
            });
            yield nodes
              .with(leader, { log: own, term, leads: true, commit })
              .with(voter, follow(nodes[voter]!, toVoter))
              .with(other, toOther < 0 ? nodes[other]! : follow(nodes[other]!, toOther));
          }
    }
}

/** A node can raise its term by timing out. A leader is the latest one, unless the question shows a later term. */
export function fitsRemarks(state: readonly ModelNode[], given: readonly GivenNode[]): boolean {
  const shown = Math.max(...given.map(({ term = 0, last }) => Math.max(term, last?.term ?? 0)));
  return given.every(({ role, term, commitIndex = 0 }, at) => {
    const node = state[at]!;
    const isLatest = state.every((other) => other.term <= node.term);
    if (
      role === 'leader' &&
      !(node.leads && node.term === (term ?? node.term) && (isLatest || (term ?? shown) < shown))
    )
      return false;
    return node.term + Number(role === 'candidate') <= (term ?? Infinity) && commitIndex <= node.commit;
  });
}
