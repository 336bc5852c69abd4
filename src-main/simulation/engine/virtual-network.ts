import type { Entry, Message, NodeId } from '../../consensus/replica.ts';
import type {
  ClientReply,
  ClientLink,
  MessageEnvelope,
  Network,
  PackedMessage,
} from '../../node/host/ports.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { addLatency } from '../../node/transport/zone-latency.ts';
import type { SimulatedLink, SimulatedLinks } from './links.ts';

/** The estimated size of a message header. Entries and snapshot data are added to it. */
const HEAD_BYTES = 64;
const ENTRY_BYTES = 24;

/** Handles a message that arrives at a node. */
export type MessageArrivalHandler = (
  to: NodeId,
  envelope: MessageEnvelope,
  link: SimulatedLink,
  sentNs: Nanoseconds,
) => void;

interface MessageReceiver {
  arrive(envelope: MessageEnvelope): void;
  drop(envelope: MessageEnvelope, reason: string): void;
}

/** Passes a message to its receiver, unless the link has lost it on the way. */
export function receiveMessage(
  receiver: MessageReceiver | undefined,
  envelope: MessageEnvelope,
  link: SimulatedLink,
  sentNs: Nanoseconds,
): void {
  const reason = link.lostWith(sentNs);
  if (reason === undefined) receiver?.arrive(addLatency(envelope, link.zoneLatencyNs));
  else receiver?.drop(envelope, reason);
}

/** The return path to a client that has sent a request. */
export interface VirtualClientLink extends ClientLink {
  answer(answer: ClientReply): void;
}

/** The simulated network interface of one node process. */
export class VirtualNetwork implements Network {
  readonly #id: NodeId;
  readonly #links: SimulatedLinks;
  readonly #isNode: (id: NodeId) => boolean;
  readonly #receive: MessageArrivalHandler;
  readonly #linksTo = new Map<NodeId, SimulatedLink>();

  constructor(
    id: NodeId,
    links: SimulatedLinks,
    isNode: (id: NodeId) => boolean,
    receive: MessageArrivalHandler,
  ) {
    this.#id = id;
    this.#links = links;
    this.#isNode = isNode;
    this.#receive = receive;
  }

  pack(message: Message): PackedMessage {
    return { bytes: estimateBytes(message.body) };
  }

  send(_parcel: PackedMessage, envelope: MessageEnvelope): string | undefined {
    const { to } = envelope.message;
    if (!this.#isNode(to)) return `unknown node ${to}`;
    const sentNs = this.#links.nowNs;
    const link = this.#linkTo(to);
    const arrive = (): void => this.#receive(to, envelope, link, sentNs);
    const lost = link.carry(arrive);
    if (lost === undefined) link.echo(envelope.message, arrive);
    return lost;
  }

  answer(client: ClientLink, answer: ClientReply): void {
    // In a simulation, every client link is a `VirtualClientLink`.
    (client as VirtualClientLink).answer(answer);
  }

  #linkTo(to: NodeId): SimulatedLink {
    let link = this.#linksTo.get(to);
    if (link === undefined) {
      link = this.#links.between(this.#id, to);
      this.#linksTo.set(to, link);
    }
    return link;
  }

  flush(): void {
    // Nothing to flush: messages are in flight as soon as they are sent.
  }
}

function estimateBytes(body: object): number {
  const { entries, data } = body as { readonly entries?: readonly Entry[]; readonly data?: Uint8Array };
  let bytes = HEAD_BYTES + (data?.length ?? 0);
  if (entries !== undefined) for (const entry of entries) bytes += ENTRY_BYTES + entry.data.length;
  return bytes;
}
