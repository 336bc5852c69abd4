/**
 * Keeps what server logs prove about each member, and finds from that how long no unseen leader can have
 * worked. This module does no I/O.
 */
import type { NodeId } from '../../../consensus/replica.ts';
import type { MemberLog, Nanoseconds } from '../events.ts';
import { getQuorumSize, MAJORITY } from '../quorums.ts';

/**
 * `electing`: the member is a candidate or a pre-candidate. `idle`: it runs, and may follow a leader without
 * logging that. `lost`: it logged that it has no leader. `follows`: it follows `leader`, which may be itself.
 */
type MemberChange =
  | { readonly state: 'down' | 'electing' | 'idle' | 'lost' }
  | { readonly state: 'follows'; readonly leader: NodeId };

type TimedChange = MemberChange & { readonly atNs: Nanoseconds };

export class MemberHistories {
  readonly #nodes: readonly NodeId[];
  readonly #logs: ReadonlyMap<NodeId, MemberLog>;
  readonly #changes = new Map<NodeId, TimedChange[]>();
  /** The last time at which each member refused a connection. */
  readonly #refusedNs = new Map<NodeId, Nanoseconds>();

  constructor(nodes: readonly NodeId[], logs: readonly MemberLog[]) {
    this.#nodes = nodes;
    this.#logs = new Map(logs.map((log) => [log.node, log]));
  }

  add(node: NodeId, change: MemberChange, atNs: Nanoseconds): void {
    const changes = this.#changes.get(node) ?? [];
    this.#changes.set(node, changes);
    // A member that is down follows no leader, whatever is inferred about it, and a candidate has none to lose.
    const last = changes.at(-1)?.state;
    if (last === 'down' ? change.state === 'idle' : last !== 'electing' || change.state !== 'lost')
      changes.push({ ...change, atNs });
  }

  noteRefusal(node: NodeId, atNs: Nanoseconds): void {
    this.#refusedNs.set(node, Math.max(atNs, this.#refusedNs.get(node) ?? 0));
  }

  /** Returns the member's latest change. */
  getLast(node: NodeId): TimedChange | undefined {
    return this.#changes.get(node)?.at(-1);
  }

  getLog(node: NodeId): MemberLog | undefined {
    return this.#logs.get(node);
  }

  /** Returns the time until which the member's log would show each start and role change after `fromNs`. */
  findWatchedUntilNs(node: NodeId, fromNs: Nanoseconds): Nanoseconds {
    const log = this.#logs.get(node);
    if (log === undefined || log.shows === 'warnings' || fromNs < log.fromNs) return fromNs;
    return Math.max(fromNs, log.toNs);
  }

  /**
   * Returns the first time at which a leader may have worked without a line that shows it. Such a leader is a
   * member whose log would not show its election, and a majority must be free to follow it.
   *
   * @param lost The leader that could not commit from `fromNs` on.
   * @param unlogged A member that is known to have been elected without logging it.
   */
  findUnseenLeaderNs(lost: NodeId, fromNs: Nanoseconds, unlogged: NodeId | undefined): Nanoseconds {
    const mayLeadNs = this.#nodes.map((node) =>
      node === unlogged ? fromNs : this.findWatchedUntilNs(node, fromNs),
    );
    const mayFollowNs = this.#nodes
      .map((node) => (node === unlogged ? fromNs : this.#findFreeNs(node, lost, fromNs)))
      .sort((a, b) => a - b);
    return Math.max(
      Math.min(...mayLeadNs),
      mayFollowNs[getQuorumSize(this.#nodes.length, MAJORITY) - 1] ?? fromNs,
    );
  }

  /** Returns the first time, from `fromNs` on, at which the member may have followed a successor of `lost`. */
  #findFreeNs(node: NodeId, lost: NodeId, fromNs: Nanoseconds): Nanoseconds {
    const log = this.#logs.get(node);
    const watchedNs = this.findWatchedUntilNs(node, fromNs);
    const changes = this.#changes.get(node) ?? [];
    const start = changes.findLastIndex(({ atNs }) => atNs <= fromNs);
    let last = changes[start];
    const isBusy = (): boolean => last?.state === 'down' || last?.state === 'electing';
    let hasLeft = node === lost || isBusy();
    // A member names the leader that it loses. If it names no new one, it had none in the meantime.
    let isComplete = log !== undefined && log.fromNs <= fromNs;
    let freeNs = log?.shows === 'leaders' ? watchedNs : fromNs;
    for (const change of changes.slice(start + 1)) {
      const { state, atNs } = change;
      if (isBusy()) freeNs = Math.max(freeNs, Math.min(atNs, watchedNs));
      if (state === 'follows' && (hasLeft || change.leader !== lost)) return Math.min(freeNs, atNs);
      if (state === 'down' && !isBusy() && node !== lost) return freeNs;
      if (state === 'follows') isComplete = log !== undefined;
      else hasLeft = true;
      if (isComplete && (state === 'lost' || state === 'electing')) freeNs = Math.max(freeNs, atNs);
      last = change;
    }
    if (!isBusy()) return freeNs;
    return Math.max(freeNs, watchedNs, last?.state === 'down' ? (this.#refusedNs.get(node) ?? 0) : 0);
  }
}
