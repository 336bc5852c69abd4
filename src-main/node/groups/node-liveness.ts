/** Node liveness: one heartbeat per pair of nodes replaces the Raft heartbeats of all their sleeping groups. */
import type { Milliseconds, NodeId } from '../../consensus/replica.ts';

/** The message type of a node heartbeat. It belongs to no group, so no trace records it. */
export const NODE_HEARTBEAT_TYPE = 'NodeHeartbeat';
const NODE_HEARTBEAT_MS: Milliseconds = 1_000;
/** A node that has been silent for this long is not live. */
export const NODE_SILENCE_MS: Milliseconds = 3_000;

export interface LivenessChange {
  readonly peer: NodeId;
  readonly kind: 'silent' | 'returned' | 'restarted';
}

interface LivenessEffects {
  /** The nodes to send a heartbeat to. */
  readonly heartbeatsTo: readonly NodeId[];
  readonly changes: readonly LivenessChange[];
}

interface Peer {
  heardAt: Milliseconds;
  isLive: boolean;
  incarnation: number | undefined;
}

/** One node's view of which peers are live. It is pure: the host passes in the time, and sends the heartbeats. */
export class NodeLiveness {
  readonly #peers = new Map<NodeId, Peer>();
  #heartbeatAt: Milliseconds;

  /** Every peer starts as live, and the first heartbeats are due immediately. */
  constructor(peers: Iterable<NodeId>, now: Milliseconds) {
    for (const peer of peers) this.#peers.set(peer, { heardAt: now, isLive: true, incarnation: undefined });
    this.#heartbeatAt = now;
  }

  /** The time at which the host must call `tick`. Only `tick` can make it earlier than it was. */
  get deadline(): Milliseconds {
    let deadline = this.#heartbeatAt;
    for (const { heardAt, isLive } of this.#peers.values())
      if (isLive) deadline = Math.min(deadline, heardAt + NODE_SILENCE_MS);
    return deadline;
  }

  isLive(node: NodeId): boolean {
    return this.#peers.get(node)?.isLive ?? true;
  }

  /** Returns the heartbeats that are due, and the peers that have become silent. An early call does nothing. */
  tick(now: Milliseconds): LivenessEffects {
    // A node that was paused could not hear its peers, so it must not count the pause as their silence.
    const wasStalled = now - this.#heartbeatAt > NODE_HEARTBEAT_MS;
    const changes: LivenessChange[] = [];
    for (const [peer, state] of this.#peers) {
      if (wasStalled) state.heardAt = now;
      if (!state.isLive || now < state.heardAt + NODE_SILENCE_MS) continue;
      state.isLive = false;
      changes.push({ peer, kind: 'silent' });
    }
    if (now < this.#heartbeatAt) return { heartbeatsTo: [], changes };
    this.#heartbeatAt = now + NODE_HEARTBEAT_MS;
    return { heartbeatsTo: [...this.#peers.keys()], changes };
  }

  /** Handles a heartbeat from start number `incarnation` of the process `peer`. */
  hear(peer: NodeId, incarnation: number, now: Milliseconds): LivenessChange | undefined {
    const known = this.#peers.get(peer);
    if (known === undefined || incarnation < (known.incarnation ?? 0)) return undefined;
    this.#peers.set(peer, { heardAt: now, isLive: true, incarnation });
    if (incarnation > (known.incarnation ?? incarnation)) return { peer, kind: 'restarted' };
    return known.isLive ? undefined : { peer, kind: 'returned' };
  }
}
