import type { NodeId } from '../../consensus/replica.ts';
import { InboundFaultFilters } from '../../node/faults/inbound-filters.ts';
import { NODE_HEARTBEAT_TYPE, NodeLiveness, type LivenessChange } from '../../node/groups/node-liveness.ts';
import type { MessageEnvelope } from '../../node/host/ports.ts';
import type { SimulatedProcessLifecycle } from '../engine/lifetime.ts';
import type { SimulatedLinks } from '../engine/links.ts';
import type { RandomStreams } from '../engine/streams.ts';
import type { VirtualTimeline } from '../engine/timeline.ts';
import { VirtualClock, type SimulatedProcessClock } from '../engine/virtual-clock.ts';
import { VirtualNetwork, type MessageArrivalHandler } from '../engine/virtual-network.ts';

interface NodeHeartbeatsEnvironment {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly streams: RandomStreams;
  readonly clock: SimulatedProcessClock;
  readonly lifetime: SimulatedProcessLifecycle;
  readonly receive: MessageArrivalHandler;
  readonly onSend: () => void;
  readonly onChange: (change: LivenessChange) => void;
}

/**
 * Runs the node liveness of one process. Its heartbeats use the same links, clock and faults as Raft messages, but
 * no trace records them.
 */
export class NodeHeartbeats {
  readonly liveness: NodeLiveness;
  readonly clock: VirtualClock;
  readonly doors: InboundFaultFilters;
  readonly #id: NodeId;
  readonly #incarnation: number;
  readonly #world: NodeHeartbeatsEnvironment;
  readonly #network: VirtualNetwork;
  #seq = 0;

  constructor(id: NodeId, incarnation: number, peers: Iterable<NodeId>, world: NodeHeartbeatsEnvironment) {
    const { timeline, links, streams, lifetime } = world;
    this.#id = id;
    this.#incarnation = incarnation;
    this.#world = world;
    this.#network = new VirtualNetwork(id, links, () => true, world.receive);
    this.clock = new VirtualClock(timeline, world.clock, 0, () => lifetime.run(() => this.#tick()));
    this.liveness = new NodeLiveness(peers, this.clock.now());
    this.doors = new InboundFaultFilters(id, {
      nowNs: () => timeline.nowNs,
      at: (atNs, task) => timeline.at(atNs, () => lifetime.run(task)),
      random: (purpose) => streams.of(`door ${purpose}`, incarnation),
      record: () => undefined,
    });
    this.clock.soon();
  }

  arrive(envelope: MessageEnvelope): void {
    this.#world.lifetime.run(() => this.doors.admit(envelope, this.#hear));
  }

  drop(): void {
    // A lost heartbeat is not recorded.
  }

  readonly #hear = ({ message, incarnation }: MessageEnvelope): void => {
    const change = this.liveness.hear(message.from, incarnation, this.clock.now());
    if (change !== undefined) this.#world.onChange(change);
  };

  #tick(): void {
    const { heartbeatsTo, changes } = this.liveness.tick(this.clock.now());
    for (const to of heartbeatsTo) {
      const message = { type: NODE_HEARTBEAT_TYPE, from: this.#id, to, term: 0, body: {} };
      const parcel = this.#network.pack(message);
      const sentNs = this.#world.timeline.nowNs;
      const envelope = { incarnation: this.#incarnation, seq: ++this.#seq, message, sentNs, ...parcel };
      this.#network.send(parcel, envelope);
      this.#world.onSend();
    }
    for (const change of changes) this.#world.onChange(change);
    this.clock.alarm(this.liveness.deadline);
  }
}
