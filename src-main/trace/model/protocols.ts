/** How the traces of each protocol are read. What runs them stands in `consensus/protocols.ts`. */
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
  /** What sets it apart, for who chooses one. */
  readonly about: string;
  /** Values are accepted in ballots, into slots that may stay empty before others. */
  readonly hasBallots?: true;
  /** Every node proposes for its own clients: there are no elections, and no leader to look for. */
  readonly nobodyLeads?: true;
  readonly words: ProtocolWords;
  /** What others can be told to do and this one cannot, each with the reason. */
  readonly lacks: Readonly<Partial<Record<Command['kind'], string>>>;
  readonly messages: Readonly<Record<string, MessageForm>>;
  /** The types of messages by what they are for, for those who choose some. */
  readonly groups: readonly { readonly title: string; readonly types: readonly string[] }[];
}

const FIXED = 'who takes part in Paxos is settled when the cluster begins.';
const FIXED_MEMBERS = {
  'add-node': FIXED,
  promote: FIXED,
  demote: FIXED,
  'remove-node': FIXED,
  'replace-node': FIXED,
  'change-membership': FIXED,
  'leave-joint': FIXED,
} as const satisfies ReadProtocol['lacks'];
const NOBODY_LEADS = 'in basic Paxos nobody leads: every node proposes for its own clients.';

export const READ_PROTOCOLS = {
  raft: {
    name: 'Raft',
    about:
      'Only a node whose log is recent enough can win an election, so a new leader has every committed entry.',
    words: RAFT_WORDS,
    lacks: {},
    messages: RAFT_MESSAGES,
    groups: RAFT_MESSAGE_GROUPS,
  },
  paxos: {
    name: 'Paxos',
    about:
      'Multi-Paxos: any node can win a ballot, and learns from the promises what it lacks. Who takes part is fixed.',
    hasBallots: true,
    words: PAXOS_WORDS,
    lacks: {
      ...FIXED_MEMBERS,
      transfer: 'in Paxos nobody hands over; a node that times out may win, however much it lacks.',
    },
    messages: PAXOS_MESSAGES,
    groups: PAXOS_MESSAGE_GROUPS,
  },
  'basic-paxos': {
    name: 'Basic Paxos',
    about:
      'Every node proposes, and each slot is decided by itself: two proposers can outbid each other again and again.',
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

/** The types of all protocols' messages. */
export const MESSAGE_TYPES = [...forms.keys()] as [MessageType, ...MessageType[]];

/** Undefined for a type that no protocol of this lab has. */
export function messageForm(type: string): MessageForm | undefined {
  return forms.get(type);
}

/** Undefined for a protocol that this lab does not know: traces may come from elsewhere. */
function known(protocol: string): ReadProtocol | undefined {
  return Object.hasOwn(READ_PROTOCOLS, protocol) ? READ_PROTOCOLS[protocol as ProtocolId] : undefined;
}

/** `Raft`; a protocol that this lab does not know keeps its own word. */
export function protocolName(protocol: string): string {
  return known(protocol)?.name ?? protocol;
}

/** Raft's words for a protocol that this lab does not know: traces from elsewhere have terms and votes, too. */
export function wordsOf(protocol: string): ProtocolWords {
  return known(protocol)?.words ?? RAFT_WORDS;
}

/** Why a cluster of this protocol cannot be told to do something; undefined if it can. */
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
