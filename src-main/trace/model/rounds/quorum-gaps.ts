/** Finds the times in which too few voters were running for any election. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import { canCommit } from '../elections/can-commit.ts';
import type { ClusterState } from '../state/state.ts';
import type { TimeInterval } from '../time-intervals.ts';
import type { QuorumGap } from './election-rounds.ts';
import { formsQuorum, type QuorumRule } from '../quorums.ts';

export class QuorumGapTracker {
  readonly #quorum: QuorumRule;
  readonly #gaps: { fromNs: number; toNs: number; nodes: string[] }[] = [];

  /** @param quorum The quorum that elects a leader. */
  constructor(quorum: QuorumRule) {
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
    const hasQuorum = known.some((configuration) => formsQuorum(configuration, this.#quorum, isRunning));
    const members = known.flatMap(({ voters, outgoing }) => [...voters, ...outgoing]);
    this.#record(atNs, hasQuorum ? undefined : members.filter((node) => !isRunning(node)));
  }

  /**
   * Replaces `observe` once a leader is elected.
   *
   * @param quorum The quorum that commits an entry.
   */
  observeLeader({ nodes, faults, atNs }: ClusterState, leader: NodeId, quorum: QuorumRule): void {
    const running = nodes.filter(({ status }) => status === 'running').map(({ id }) => id);
    const cluster = {
      termIfRunning: (node: NodeId) => (running.includes(node) ? 0 : undefined),
      configuration: nodes.find(({ id }) => id === leader)?.configuration?.configuration,
      nodes: nodes.map(({ id }) => id),
      quorum,
    };
    if (canCommit(leader, { ...cluster, faults })) this.#record(atNs, undefined);
    else if (canCommit(leader, { ...cluster, faults: [] })) this.#record(atNs, []);
    else
      this.#record(
        atNs,
        cluster.nodes.filter((node) => !running.includes(node)),
      );
  }

  /** @param absent Undefined if there is a quorum. */
  #record(atNs: number, absent: readonly NodeId[] | undefined): void {
    const open = this.#gaps.at(-1)?.toNs === Infinity ? this.#gaps.at(-1) : undefined;
    if (absent === undefined) {
      if (open) open.toNs = atNs;
    } else if (open) open.nodes = [...new Set([...open.nodes, ...absent])];
    else this.#gaps.push({ fromNs: atNs, toNs: Infinity, nodes: [...new Set(absent)] });
  }

  list({ fromNs, toNs }: TimeInterval): QuorumGap[] {
    return this.#gaps
      .map((gap) => ({ ...gap, fromNs: Math.max(fromNs, gap.fromNs), toNs: Math.min(toNs, gap.toNs) }))
      .filter((gap) => gap.fromNs < gap.toNs);
  }
}
