/**
 * Describes each protocol for code that reads traces. The implementations are registered in
 * `consensus/protocols.ts`.
 */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { Command } from './commands.ts';
import type { MessageForm } from './message-form.ts';
import {
  BASIC_PAXOS_MESSAGE_GROUPS,
  BASIC_PAXOS_MESSAGES,
  PAXOS_MESSAGE_GROUPS,
  PAXOS_MESSAGES,
} from './paxos-messages.ts';
import { BASIC_PAXOS_WORDS, PAXOS_WORDS, RAFT_WORDS, type ProtocolWords } from './protocol-words.ts';
import { RAFT_MESSAGE_GROUPS, RAFT_MESSAGES } from './raft-messages.ts';

export interface ReadProtocol {
  readonly name: string;
  /** A summary of what distinguishes the protocol, shown when the user picks one. */
  readonly about: string;
  /** Set if values are accepted in ballots, into slots that may be filled out of order. */
  readonly hasBallots?: true;
  /** Set if every node proposes for its own clients, so there are no elections and no leader. */
  readonly nobodyLeads?: true;
  readonly words: ProtocolWords;
  /** The commands that this protocol does not support, each with the reason. */
  readonly lacks: Readonly<Partial<Record<Command['kind'], string>>>;
  readonly messages: Readonly<Record<string, MessageForm>>;
  /** The message types grouped by purpose, for use in filters. */
  readonly groups: readonly { readonly title: string; readonly types: readonly string[] }[];
}

const FIXED = 'membership in Paxos is fixed when the cluster starts.';
const FIXED_MEMBERS = {
  'add-node': FIXED,
  promote: FIXED,
  demote: FIXED,
  'remove-node': FIXED,
  'replace-node': FIXED,
  'change-membership': FIXED,
  'leave-joint': FIXED,
} as const satisfies ReadProtocol['lacks'];
const NOBODY_LEADS = 'basic Paxos has no leader; every node proposes for its own clients.';

export const READ_PROTOCOLS = {
  raft: {
    name: 'Raft',
    about:
      'Only a node with an up-to-date log can win an election, so a new leader has every committed entry.',
    words: RAFT_WORDS,
    lacks: {},
    messages: RAFT_MESSAGES,
    groups: RAFT_MESSAGE_GROUPS,
  },
  paxos: {
    name: 'Paxos',
    about:
      'Multi-Paxos: any node can win a ballot, and it learns missing values from the promises. Membership is fixed.',
    hasBallots: true,
    words: PAXOS_WORDS,
    lacks: {
      ...FIXED_MEMBERS,
      transfer:
        'Paxos has no leadership transfer; any node that times out can win, however far behind it is.',
    },
    messages: PAXOS_MESSAGES,
    groups: PAXOS_MESSAGE_GROUPS,
  },
  'basic-paxos': {
    name: 'Basic Paxos',
    about:
      'Every node proposes, and each slot is decided independently. Two proposers can keep preempting each other (livelock).',
    hasBallots: true,
    nobodyLeads: true,
    words: BASIC_PAXOS_WORDS,
    lacks: {
      ...FIXED_MEMBERS,
      transfer: NOBODY_LEADS,
      campaign: NOBODY_LEADS,
      'forget-leader': NOBODY_LEADS,
    },
    messages: BASIC_PAXOS_MESSAGES,
    groups: BASIC_PAXOS_MESSAGE_GROUPS,
  },
} as const satisfies Record<ProtocolId, ReadProtocol>;

export const PROTOCOL_IDS = Object.keys(READ_PROTOCOLS) as [ProtocolId, ...ProtocolId[]];

type MessagesOf = { readonly [Id in ProtocolId]: keyof (typeof READ_PROTOCOLS)[Id]['messages'] };
export type MessageType = MessagesOf[ProtocolId];

const forms: ReadonlyMap<string, MessageForm> = new Map(
  Object.values(READ_PROTOCOLS).flatMap(({ messages }) => Object.entries<MessageForm>(messages)),
);

/** The message types of all protocols. */
export const MESSAGE_TYPES = [...forms.keys()] as [MessageType, ...MessageType[]];

/** Returns the description of a message type, or undefined if no known protocol uses it. */
export function messageForm(type: string): MessageForm | undefined {
  return forms.get(type);
}

/** Looks up a protocol. Returns undefined if it is unknown, which can happen with external traces. */
function known(protocol: string): ReadProtocol | undefined {
  return Object.hasOwn(READ_PROTOCOLS, protocol) ? READ_PROTOCOLS[protocol as ProtocolId] : undefined;
}

/** Returns a protocol's display name, such as `Raft`. An unknown id is returned unchanged. */
export function protocolName(protocol: string): string {
  return known(protocol)?.name ?? protocol;
}

/**
 * Returns a protocol's terminology. Unknown protocols use Raft's, because external traces also have terms and
 * votes.
 */
export function wordsOf(protocol: string): ProtocolWords {
  return known(protocol)?.words ?? RAFT_WORDS;
}

/** Returns why the protocol does not support a command, or undefined if it does. */
export function lackOf(protocol: string, command: Command['kind']): string | undefined {
  return known(protocol)?.lacks[command];
}

export function hasBallots(protocol: string): boolean {
  return known(protocol)?.hasBallots === true;
}

export function nobodyLeads(protocol: string): boolean {
  return known(protocol)?.nobodyLeads === true;
}

export function messageGroups(protocol: string): ReadProtocol['groups'] {
  return known(protocol)?.groups ?? [];
}
