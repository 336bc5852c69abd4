import type { Message, NodeId } from '../../consensus/replica.ts';
import type {
  ClientReply,
  ClientLink,
  MessageEnvelope,
  Network,
  TraceEventRecorder,
  IncomingClientRequest,
} from '../host/ports.ts';
import type { InboundConnections } from '../faults/wire-faults.ts';
import type { PeerAddress } from '../node-messages.ts';
import type { ConnectionFaultEffects } from './connection-fault-effects.ts';
import type { LocalIdentity } from './handshake.ts';
import { TcpListener } from './listener.ts';
import type { AcceptedConnection } from './listener.ts';
import { OutgoingLink } from './outgoing-link.ts';
import {
  finalizeMessageFrame,
  encodeRepliesFrame,
  splitIntoFrames,
  packMessage,
  readMessage,
  readRequests,
} from './wire.ts';
import type { TcpPackedMessage } from './wire.ts';

interface TcpNetworkOptions {
  readonly self: LocalIdentity;
  /** The addresses of all nodes, including this one. */
  readonly members: readonly PeerAddress[];
  /** The names under which clients may connect. */
  readonly clients: readonly string[];
  readonly recorder: TraceEventRecorder;
}

export interface InboundHandler {
  arrive(envelope: MessageEnvelope): void;
  request(request: IncomingClientRequest): void;
}

/** A client's connection and the replies that wait for the next flush. */
class ClientConnection implements ClientLink {
  readonly #guest: AcceptedConnection;
  #answers: ClientReply[] = [];

  constructor(guest: AcceptedConnection) {
    this.#guest = guest;
  }

  get gone(): boolean {
    return this.#guest.connection.gone;
  }

  stage(answer: ClientReply): void {
    this.#answers.push(answer);
  }

  flush(): void {
    const answers = this.#answers;
    if (answers.length === 0) return;
    this.#answers = [];
    for (const some of splitIntoFrames(
      answers,
      ({ value, reason }) => (value?.length ?? 0) + (reason?.length ?? 0),
    )) {
      this.#guest.connection.stage(encodeRepliesFrame(some));
    }
    this.#guest.connection.flush();
  }
}

/**
 * The network of a node process: TCP on 127.0.0.1, with one connection for each direction between two nodes.
 * A node sends messages on the connections that it opened, and receives messages on the connections that
 * other nodes opened. A reply to a client is sent on the connection that carried the request.
 */
export class TcpNetwork implements Network<TcpPackedMessage>, InboundConnections {
  readonly #self: LocalIdentity;
  readonly #recorder: TraceEventRecorder;
  readonly #links = new Map<NodeId, OutgoingLink>();
  readonly #listener: TcpListener;
  readonly #inbound = new Map<NodeId, AcceptedConnection>();
  /** The fault effects that apply to connections from each sender. */
  readonly #disturbances = new Map<NodeId, ConnectionFaultEffects>();
  readonly #clients = new Map<AcceptedConnection, ClientConnection>();
  #dirtyLinks = new Set<OutgoingLink>();
  #dirtyClients = new Set<ClientConnection>();
  #arrivals: InboundHandler | undefined;

  constructor({ self, members, clients, recorder }: TcpNetworkOptions) {
    this.#self = self;
    this.#recorder = recorder;
    for (const member of members) {
      if (member.id !== self.id) this.#links.set(member.id, this.#linkTo(member));
    }
    const knows = (role: 'peer' | 'client', id: string): boolean =>
      role === 'peer' ? this.#links.has(id) : clients.includes(id);
    this.#listener = new TcpListener(self, knows, {
      ignores: ({ role, id }) => role === 'peer' && this.#disturbances.get(id)?.deaf === true,
      opened: (guest) => this.#opened(guest),
      payload: (guest, payload) => this.#payload(guest, payload),
      closed: (guest, reason) => this.#closed(guest, reason),
    });
  }

  /** Starts listening and connecting to the other nodes. Throws if the port is in use. */
  async start(port: number, arrivals: InboundHandler): Promise<void> {
    this.#arrivals = arrivals;
    await this.#listener.listen(port);
    for (const link of this.#links.values()) link.start();
  }

  /** Replaces the list of node addresses. Connects to new nodes and closes the links to removed ones. */
  readdress(members: readonly PeerAddress[]): void {
    const ports = new Map(members.map(({ id, port }) => [id, port]));
    for (const [id, link] of this.#links) {
      if (ports.get(id) === link.port) continue;
      this.#links.delete(id);
      this.#dirtyLinks.delete(link);
      const reason = ports.has(id) ? `${id} has moved to another port` : `${id} is no longer a known node`;
      link.end(reason);
      this.#inbound.get(id)?.connection.close(reason);
    }
    for (const member of members) {
      if (member.id === this.#self.id || this.#links.has(member.id)) continue;
      const link = this.#linkTo(member);
      this.#links.set(member.id, link);
      if (this.#arrivals !== undefined) link.start();
    }
  }

  disturb(from: NodeId, disturbance: ConnectionFaultEffects | undefined): void {
    if (disturbance === undefined) this.#disturbances.delete(from);
    else this.#disturbances.set(from, disturbance);
    this.#inbound.get(from)?.connection.disturb(disturbance);
  }

  reset(from: NodeId, reason: string): void {
    this.#inbound.get(from)?.connection.reset(reason);
  }

  countConnectedPeers(): number {
    return [...this.#links.values()].filter(({ open }) => open).length;
  }

  pack(message: Message): TcpPackedMessage {
    return packMessage(message);
  }

  send(parcel: TcpPackedMessage, envelope: MessageEnvelope): string | undefined {
    const { to } = envelope.message;
    const link = this.#links.get(to);
    if (link === undefined) return `unknown node ${to}`;
    const refusal = link.refusal(parcel.bytes);
    if (refusal !== undefined) return refusal;
    link.stage(finalizeMessageFrame(parcel, envelope));
    this.#dirtyLinks.add(link);
    return undefined;
  }

  answer(client: ClientLink, answer: ClientReply): void {
    if (!(client instanceof ClientConnection))
      throw new TypeError('the client does not belong to this network');
    client.stage(answer);
    this.#dirtyClients.add(client);
  }

  flush(): void {
    for (const link of this.#dirtyLinks) link.flush();
    for (const client of this.#dirtyClients) client.flush();
    this.#dirtyLinks.clear();
    this.#dirtyClients.clear();
  }

  end(reason: string): void {
    this.#listener.end(reason);
    for (const link of this.#links.values()) link.end(reason);
  }

  #linkTo(member: PeerAddress): OutgoingLink {
    return new OutgoingLink(this.#self, 'peer', member, {
      up: () => this.#recordLink(member.id, 'up', 'connected'),
      down: (reason) => this.#recordLink(member.id, 'down', reason),
      payload: () => 'unexpected payload on an outgoing link',
    });
  }

  #opened(guest: AcceptedConnection): void {
    const { role, id } = guest.other;
    if (role === 'client') {
      this.#clients.set(guest, new ClientConnection(guest));
      return;
    }
    const earlier = this.#inbound.get(id);
    if (earlier !== undefined && earlier.other.incarnation > guest.other.incarnation) {
      guest.connection.close(`incarnation ${guest.other.incarnation} of ${id} has been superseded`);
      return;
    }
    this.#inbound.set(id, guest);
    guest.connection.disturb(this.#disturbances.get(id));
    earlier?.connection.close(`${id} has reconnected`);
    // The peer is evidently up, so connect to it without waiting for the next retry.
    this.#links.get(id)?.start();
  }

  #payload(guest: AcceptedConnection, payload: Buffer): string | undefined {
    const { role, id, incarnation } = guest.other;
    if (role === 'peer') {
      const envelope = readMessage(payload, id, incarnation, this.#self.id);
      if (typeof envelope === 'string') return envelope;
      this.#arrivals?.arrive(envelope);
      return undefined;
    }
    const client = this.#clients.get(guest);
    if (client === undefined) return 'the client is not connected';
    const requests = readRequests(payload, id, client);
    if (typeof requests === 'string') return requests;
    for (const request of requests) this.#arrivals?.request(request);
    return undefined;
  }

  #closed(guest: AcceptedConnection | undefined, reason: string): void {
    if (guest === undefined) return;
    const { role, id } = guest.other;
    if (role === 'client') this.#clients.delete(guest);
    else if (this.#inbound.get(id) === guest) {
      this.#inbound.delete(id);
      this.#recordLink(id, 'down', `inbound: ${reason}`, true);
    }
  }

  #recordLink(peer: NodeId, state: 'up' | 'down', reason: string, inbound = false): void {
    const link = { kind: 'link', peer, state, reason } as const;
    this.#recorder.record(inbound ? { ...link, inbound } : link, 0);
    // Flush the event here, because an idle node's main loop would not run to flush it.
    this.#recorder.flush();
  }
}
