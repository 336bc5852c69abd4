/** Finds the times in which too few voters were running for any election. This module does no I/O. */
import { formsQuorum } from '../elections/quorums.ts';
import type { ClusterState } from '../state/state.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { QuorumGap } from './election-rounds.ts';

export class QuorumGapTracker {
  readonly #quorum: number;
  readonly #gaps: { fromNs: number; toNs: number; nodes: string[] }[] = [];

  /** @param quorum The number of votes that a candidate needs; 0 means a majority. */
  constructor(quorum: number) {
    this.#quorum = quorum;
  }

  /** Call this for the first state, and after every event. */
  observe({ nodes, atNs }: ClusterState): void {
    const isRunning = (node: string): boolean =>
      nodes.some(({ id, status }) => id === node && status === 'running');
    // The nodes may disagree about the voters, so a gap needs every configuration to lack its quorum.
    const configurations = nodes
      .flatMap((node) => node.configuration?.configuration ?? [])
      .filter(({ voters }) => voters.length > 0);
    const known =
      configurations.length > 0 ? configurations : [{ voters: nodes.map(({ id }) => id), outgoing: [] }];
    const open = this.#gaps.at(-1)?.toNs === Infinity ? this.#gaps.at(-1) : undefined;
    if (known.some((configuration) => formsQuorum(configuration, this.#quorum, isRunning))) {
      if (open) open.toNs = atNs;
      return;
    }
    const absent = known
      .flatMap(({ voters, outgoing }) => [...voters, ...outgoing])
      .filter((node) => !isRunning(node));
    if (open) open.nodes = [...new Set([...open.nodes, ...absent])];
    else this.#gaps.push({ fromNs: atNs, toNs: Infinity, nodes: [...new Set(absent)] });
  }

  list({ fromNs, toNs }: TimeInterval): QuorumGap[] {
    return this.#gaps
      .map((gap) => ({ ...gap, fromNs: Math.max(fromNs, gap.fromNs), toNs: Math.min(toNs, gap.toNs) }))
      .filter((gap) => gap.fromNs < gap.toNs);
  }
}
