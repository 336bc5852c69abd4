/**
 * Describes each protocol for code that reads traces. The implementations are registered in
 * `consensus/protocols.ts`.
 */
import type { ProtocolId } from '../../../consensus/protocols.ts';
import { hasServerClocks, isOpaqueCluster, type Coverage } from '../coverage/coverage.ts';
import type { MessageTypeInfo } from './message-type-info.ts';
import {
  BASIC_PAXOS_MESSAGE_GROUPS,
  BASIC_PAXOS_MESSAGES,
  PAXOS_MESSAGE_GROUPS,
  PAXOS_MESSAGES,
} from './paxos-messages.ts';
import {
  BASIC_PAXOS_VOCABULARY,
  COUNTED_TERMS_VOCABULARY,
  PARTIAL_TERMS_VOCABULARY,
  PAXOS_VOCABULARY,
  RAFT_VOCABULARY,
  type ProtocolVocabulary,
} from './protocol-vocabulary.ts';
import { RAFT_MESSAGE_GROUPS, RAFT_MESSAGES } from './raft-messages.ts';

interface ProtocolInfo {
  readonly name: string;
  /** A summary of what distinguishes the protocol, shown when the user picks one. */
  readonly about: string;
  /**
   * Set for Paxos-style protocols, in which values are accepted in ballots and log slots may be filled out of
   * order.
   */
  readonly hasBallots?: true;
  /** Set if every node proposes for its own clients, so there are no elections and no leader. */
  readonly nobodyLeads?: true;
  readonly words: ProtocolVocabulary;
  readonly messages: Readonly<Record<string, MessageTypeInfo>>;
  /** The message types grouped by purpose, for use in filters. */
  readonly groups: readonly { readonly title: string; readonly types: readonly string[] }[];
}

export const PROTOCOL_INFO = {
  raft: {
    name: 'Raft',
    about:
      'Only a node with an up-to-date log can win an election, so a new leader has every committed entry.',
    words: RAFT_VOCABULARY,
    messages: RAFT_MESSAGES,
    groups: RAFT_MESSAGE_GROUPS,
  },
  paxos: {
    name: 'Paxos',
    about:
      'Multi-Paxos: any node can win a ballot, and it learns missing values from the promises. Membership is fixed.',
    hasBallots: true,
    words: PAXOS_VOCABULARY,
    messages: PAXOS_MESSAGES,
    groups: PAXOS_MESSAGE_GROUPS,
  },
  'basic-paxos': {
    name: 'Basic Paxos',
    about:
      'Every node proposes, and the value of each slot is chosen independently. Two proposers can keep preempting each other (livelock).',
    hasBallots: true,
    nobodyLeads: true,
    words: BASIC_PAXOS_VOCABULARY,
    messages: BASIC_PAXOS_MESSAGES,
    groups: BASIC_PAXOS_MESSAGE_GROUPS,
  },
} as const satisfies Record<ProtocolId, ProtocolInfo>;

export const PROTOCOL_IDS = Object.keys(PROTOCOL_INFO) as [ProtocolId, ...ProtocolId[]];

type MessagesOf = { readonly [Id in ProtocolId]: keyof (typeof PROTOCOL_INFO)[Id]['messages'] };
export type MessageType = MessagesOf[ProtocolId];

const forms: ReadonlyMap<string, MessageTypeInfo> = new Map(
  Object.values(PROTOCOL_INFO).flatMap(({ messages }) => Object.entries<MessageTypeInfo>(messages)),
);

/** The message types of all protocols. */
export const MESSAGE_TYPES = [...forms.keys()] as [MessageType, ...MessageType[]];

/** Returns the description of a message type, or undefined if no known protocol uses it. */
export function getMessageTypeInfo(type: string): MessageTypeInfo | undefined {
  return forms.get(type);
}

/** Looks up a protocol. Returns undefined if it is unknown, which can happen with external traces. */
function findProtocol(protocol: string): ProtocolInfo | undefined {
  return Object.hasOwn(PROTOCOL_INFO, protocol) ? PROTOCOL_INFO[protocol as ProtocolId] : undefined;
}

/** Returns a protocol's display name, such as `Raft`. An unknown id is returned unchanged. */
export function getProtocolName(protocol: string): string {
  return findProtocol(protocol)?.name ?? protocol;
}

/** For traces that do not record every fsync, so that an entry may be on disk without their showing it. */
const UNSEEN_SYNCS_VOCABULARY: ProtocolVocabulary = {
  ...RAFT_VOCABULARY,
  notCommitted: (isDurable) => (isDurable ? RAFT_VOCABULARY.notCommitted(true) : 'not known to be committed'),
};

/** For a cluster whose roles and terms are unknown. Its nodes keep their initial role, which is not shown. */
const OPAQUE_VOCABULARY: ProtocolVocabulary = {
  ...RAFT_VOCABULARY,
  number: () => '',
  named: () => '',
  noVote: '',
  roles: { ...RAFT_VOCABULARY.roles, follower: 'running' },
  roleIn: () => 'running',
};

/**
 * Returns a protocol's terminology. Unknown protocols use Raft's, because external traces also have terms and
 * votes.
 *
 * @param coverage What the trace records. If given, terms that it does not record are marked as such.
 */
export function getVocabulary(protocol: string, coverage?: Coverage): ProtocolVocabulary {
  const words = findProtocol(protocol)?.words ?? RAFT_VOCABULARY;
  if (words !== RAFT_VOCABULARY || coverage === undefined) return words;
  const raft = getRaftVocabulary(coverage);
  // Server logs show only that a member fell silent, not that it was paused.
  return hasServerClocks(coverage) ? { ...raft, paused: 'stalled' } : raft;
}

function getRaftVocabulary(coverage: Coverage): ProtocolVocabulary {
  if (isOpaqueCluster(coverage)) return OPAQUE_VOCABULARY;
  if (coverage.terms === 'full') return coverage.syncs === 'full' ? RAFT_VOCABULARY : UNSEEN_SYNCS_VOCABULARY;
  return coverage.terms === 'none' ? COUNTED_TERMS_VOCABULARY : PARTIAL_TERMS_VOCABULARY;
}

export function hasBallots(protocol: string): boolean {
  return findProtocol(protocol)?.hasBallots === true;
}

export function isLeaderlessProtocol(protocol: string): boolean {
  return findProtocol(protocol)?.nobodyLeads === true;
}

export function getMessageGroups(protocol: string): ProtocolInfo['groups'] {
  return findProtocol(protocol)?.groups ?? [];
}
