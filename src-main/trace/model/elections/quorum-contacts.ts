/** Tracks when the current leader last heard from a quorum. This module does no I/O. */
import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../events.ts';
import { formatLinkName } from '../faults/links.ts';
import { ROUND_TRIPS } from '../protocols/round-trips.ts';
import type { CommitAbilityTracker } from './commit-ability.ts';

/**
 * A healthy leader hears from a quorum within this many heartbeat intervals. hashicorp/raft randomises its interval
 * by a third, and the shortest election timeout of any profile is one and a half intervals.
 */
export const CONTACT_WITHIN_HEARTBEATS = 1.4;

const REPLIES: ReadonlySet<string> = new Set(ROUND_TRIPS.contact[1]);

export class QuorumContactTracker {
  readonly #ability: CommitAbilityTracker;
  readonly #heartbeatNs: Nanoseconds;
  #leader: NodeId | undefined;
  #term: Term = 0;
  /** The time of each follower's latest reply to the leader. */
  readonly #repliedNs = new Map<NodeId, Nanoseconds>();
  /** The last time at which anything other than a reply showed that the leader had a quorum. */
  #provenNs: Nanoseconds = 0;
  /** When the leader of an idle range last woke. Infinity while it sleeps. */
  #wokeNs: Nanoseconds = 0;
  /** The faults that began since `#provenNs`. */
  readonly #faults: Extract<TraceEvent, { kind: 'fault-started' }>[] = [];

  constructor(ability: CommitAbilityTracker, heartbeatNs: Nanoseconds) {
    this.#ability = ability;
    this.#heartbeatNs = heartbeatNs;
  }

  /** Undefined if no quorum has replied to this leader, as in a trace without messages. */
  get lastNs(): Nanoseconds | undefined {
    const leader = this.#leader;
    if (leader === undefined) return undefined;
    const repliedNs = [...this.#repliedNs.values()]
      .sort((a, b) => b - a)
      .find((ns) => this.#ability.hasQuorum(leader, (node) => (this.#repliedNs.get(node) ?? -1) >= ns));
    return repliedNs === undefined ? undefined : Math.max(repliedNs, this.#provenNs);
  }

  feed(event: TraceEvent): void {
    const { kind, source } = event;
    if (kind === 'fault-started') this.#faults.push(event);
    else if (kind === 'forgotten') this.prove(event.toNs);
    else if (kind === 'role' && event.to === 'leader' && event.term >= this.#term) {
      this.#leader = source;
      this.#term = event.term;
      this.#repliedNs.clear();
      this.#wokeNs = 0;
    } else if (source === this.#leader) this.#followLeader(event);
  }

  #followLeader(event: TraceEvent): void {
    const { kind, atNs } = event;
    if (kind === 'deliver') {
      if (event.term === this.#term && REPLIES.has(event.type)) this.#repliedNs.set(event.from, atNs);
    } else if (kind === 'commit' || (kind === 'transfer' && event.stage === 'timeout-now')) this.prove(atNs);
    else if (kind === 'sleep') this.#wokeNs = Infinity;
    else if (kind === 'wake') this.#wokeNs = atNs;
  }

  /** Notes that a loss of the leader must not be dated before this time. */
  prove(atNs: Nanoseconds): void {
    this.#provenNs = Math.max(this.#provenNs, atNs);
    this.#faults.length = 0;
  }

  /** Returns the time since which the leader has had no contact, or undefined if no heartbeat is overdue. */
  findSilenceStartNs(nowNs: Nanoseconds): Nanoseconds | undefined {
    const { lastNs } = this;
    if (lastNs === undefined || nowNs - lastNs <= CONTACT_WITHIN_HEARTBEATS * this.#heartbeatNs)
      return undefined;
    const faults = this.#faults.filter(({ atNs }) => atNs >= lastNs);
    // A sleeping leader is silent on purpose, so only a fault that can cost it its quorum dates its loss.
    if (this.#wokeNs > lastNs) return faults.findLast(({ targets }) => this.#canIsolateLeader(targets))?.atNs;
    // The leader was healthy until a fault that began before its next heartbeat.
    return faults.find(({ atNs }) => atNs - lastNs <= this.#heartbeatNs)?.atNs ?? lastNs;
  }

  #canIsolateLeader(targets: readonly string[]): boolean {
    const leader = this.#leader ?? '';
    const isSpared = (node: NodeId): boolean =>
      !targets.includes(formatLinkName(leader, node)) && !targets.includes(formatLinkName(node, leader));
    return targets.includes(leader) || !this.#ability.hasQuorum(leader, isSpared);
  }
}
