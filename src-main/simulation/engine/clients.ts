import type { NodeId } from '../../consensus/replica.ts';
import { ClientSession, type SessionOptions } from '../../node/client/session.ts';
import type { PeerAddress } from '../../node/node-messages.ts';
import { VirtualClientClock } from './client-clock.ts';
import type { ProcessEventJournal } from './journal.ts';
import type { SimulatedLinks } from './links.ts';
import type { RandomStream } from './streams.ts';
import type { VirtualTimeline } from './timeline.ts';
import { VirtualClientConnection, type ConnectionTarget } from './virtual-client-connection.ts';

interface ClientEnvironment {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly recorder: ProcessEventJournal;
  readonly nodes: ReadonlyMap<NodeId, ConnectionTarget>;
}

export type ClientSessionSettings = Pick<
  SessionOptions,
  'timeoutMs' | 'reads' | 'asksAny' | 'retries' | 'patience'
>;

/** The client sessions of a simulated run. They use the real client code in virtual time. */
export class SimulatedClients {
  readonly clock: VirtualClientClock;
  readonly recorder: ProcessEventJournal;
  readonly #world: ClientEnvironment;
  readonly #sessions: ClientSession[] = [];

  constructor(world: ClientEnvironment) {
    this.clock = new VirtualClientClock(world.timeline);
    this.recorder = world.recorder;
    this.#world = world;
  }

  /**
   * Creates a client session that connects to every node, including nodes that join later. `name` is the
   * client's name, which identifies its simulated network links.
   */
  connect(name: string, plan: ClientSessionSettings, random: RandomStream): ClientSession {
    const { timeline, links, recorder, nodes } = this.#world;
    const session = new ClientSession({
      ...plan,
      clock: this.clock,
      connect: ({ id }, events) => {
        const node = nodes.get(id);
        if (node === undefined) throw new Error(`cannot connect to unknown node ${id}`);
        return new VirtualClientConnection(name, node, timeline, links, events);
      },
      members: addressesOf(rotateRandomly([...nodes.keys()], random)),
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
function rotateRandomly(nodes: readonly NodeId[], random: RandomStream): readonly NodeId[] {
  const first = Math.floor(random() * nodes.length);
  return [...nodes.slice(first), ...nodes.slice(0, first)];
}

/** Builds placeholder addresses, because simulated nodes need no port. */
function addressesOf(nodes: readonly NodeId[]): PeerAddress[] {
  return nodes.map((id) => ({ id, port: 0 }));
}
