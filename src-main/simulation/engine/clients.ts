import type { NodeId } from '../../consensus/replica.ts';
import { ClientSession, type SessionOptions } from '../../node/client/session.ts';
import type { PeerAddress } from '../../node/node-messages.ts';
import { VirtualClientClock } from './client-clock.ts';
import type { SourceJournal } from './journal.ts';
import type { Links } from './links.ts';
import type { Stream } from './streams.ts';
import type { Timeline } from './timeline.ts';
import { VirtualLine, type Callee } from './virtual-line.ts';

export interface ClientWorld {
  readonly timeline: Timeline;
  readonly links: Links;
  readonly recorder: SourceJournal;
  readonly nodes: ReadonlyMap<NodeId, Callee>;
}

export type SessionPlan = Pick<SessionOptions, 'timeoutMs' | 'reads' | 'asksAny' | 'retries' | 'patience'>;

/** The client sessions of a simulated run. They use the real client code in virtual time. */
export class Clients {
  readonly clock: VirtualClientClock;
  readonly recorder: SourceJournal;
  readonly #world: ClientWorld;
  readonly #sessions: ClientSession[] = [];

  constructor(world: ClientWorld) {
    this.clock = new VirtualClientClock(world.timeline);
    this.recorder = world.recorder;
    this.#world = world;
  }

  /**
   * Creates a session that connects to every node, including nodes that join later. `name` identifies its
   * links.
   */
  connect(name: string, plan: SessionPlan, random: Stream): ClientSession {
    const { timeline, links, recorder, nodes } = this.#world;
    const session = new ClientSession({
      ...plan,
      clock: this.clock,
      connect: ({ id }, events) => {
        const node = nodes.get(id);
        if (node === undefined) throw new Error(`cannot connect to unknown node ${id}`);
        return new VirtualLine(name, node, timeline, links, events);
      },
      members: addressesOf(fromAnywhere([...nodes.keys()], random)),
      recorder,
      random,
    });
    this.#sessions.push(session);
    session.start();
    return session;
  }

  /** Updates all sessions after nodes were added or removed. */
  readdress(): void {
    if (this.#sessions.length === 0) return;
    const members = addressesOf([...this.#world.nodes.keys()]);
    for (const session of this.#sessions) session.readdress(members);
  }
}

/** Rotates the list randomly, so that clients do not all try the same node first. */
function fromAnywhere(nodes: readonly NodeId[], random: Stream): readonly NodeId[] {
  const first = Math.floor(random() * nodes.length);
  return [...nodes.slice(first), ...nodes.slice(0, first)];
}

/** Builds placeholder addresses, because simulated nodes need no port. */
function addressesOf(nodes: readonly NodeId[]): PeerAddress[] {
  return nodes.map((id) => ({ id, port: 0 }));
}
