/** The name, statement and source of every rule. `resources/docs/checks.md` explains the rules to users. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { hasBallots } from '../../trace/model/protocols/protocols.ts';

export interface RuleDescription {
  readonly name: string;
  /** The property that the rule checks, in one sentence. */
  readonly says: string;
  /** The paper and section that define the rule. */
  readonly source: string;
}

export const RULE_DEFINITIONS = {
  'election-safety': {
    name: 'Election safety',
    says: 'At most one leader is elected in each term.',
    source: 'Raft §5.2',
  },
  'leader-append-only': {
    name: 'Leader append-only',
    says: 'A leader never overwrites or deletes entries in its log.',
    source: 'Raft §5.3',
  },
  'log-matching': {
    name: 'Log matching',
    says: 'If two logs have an entry with the same index and term, they are identical up to that entry.',
    source: 'Raft §5.3',
  },
  'leader-completeness': {
    name: 'Leader completeness',
    says: 'A leader’s log contains every entry that was committed in an earlier term.',
    source: 'Raft §5.4',
  },
  'one-value-a-ballot': {
    name: 'One value per ballot',
    says: 'At most one value is proposed for a slot in each ballot, even across restarts.',
    source: 'Voting.tla, OneValuePerBallot',
  },
  'promises-kept': {
    name: 'Promises kept',
    says: 'After promising a ballot, an acceptor never accepts a lower one, even across restarts.',
    source: 'Paxos Made Simple §2.2',
  },
  'safe-value': {
    name: 'Safe value',
    says: 'A proposer adopts the highest-ballot value that its quorum has accepted, if there is one.',
    source: 'Paxos Made Simple §2.2',
  },
  'chosen-once': {
    name: 'Single chosen value',
    says: 'At most one value is chosen for each slot, and it is a value that was proposed.',
    source: 'Paxos Made Simple §2.1',
  },
  'learned-was-chosen': {
    name: 'Only chosen values learned',
    says: 'A node learns a value only after a quorum has durably accepted it in one ballot.',
    source: 'Paxos Made Simple §2.1',
  },
  'state-machine-safety': {
    name: 'State machine safety',
    says: 'No two nodes apply different entries at the same index, even across restarts.',
    source: 'Raft §5.4.3',
  },
  monotonic: {
    name: 'Monotonicity',
    says: 'The persisted term never decreases. The commit and applied indexes never decrease while a node is running.',
    source: 'Raft Figure 2',
  },
  'vote-durability': {
    name: 'Vote durability',
    says: 'A node votes for at most one candidate per term, even across restarts.',
    source: 'Raft §5.2',
  },
  'committed-is-durable': {
    name: 'Commit durability',
    says: 'An entry is committed only after a quorum has synced it to disk.',
    source: 'Raft §5.3',
  },
  configuration: {
    name: 'Membership change safety',
    says: 'A leader changes membership one step at a time, with overlapping quorums, and only after committing an entry in its term.',
    source: 'Raft dissertation §4',
  },
  'exactly-once': {
    name: 'Exactly once',
    says: 'Each command in a client session is applied only once.',
    source: 'Raft dissertation §6.3',
  },
  'acknowledged-never-lost': {
    name: 'No lost writes',
    says: 'Every acknowledged write stays in the committed log or in a snapshot of it.',
    source: 'Raft §8',
  },
  'lease-and-read-index': {
    name: 'Lease and ReadIndex',
    says: 'A read never returns state that was already out of date when the read was invoked.',
    source: 'Raft dissertation §6.4',
  },
  'stale-reads': {
    name: 'Stale reads',
    says: 'A stale read returns the committed value as of the index at which it was served.',
    source: 'Raft §5.4.3',
  },
  liveness: {
    name: 'Liveness',
    says: 'In a stable phase, the cluster commits within the time limit and then keeps its leader.',
    source: 'Raft §5.6',
  },
  'elected-by-majority': {
    name: 'Elected by a majority',
    says: 'A node acts as leader only after it has received the votes of a majority.',
    source: 'Raft §5.2',
  },
  'committed-by-majority': {
    name: 'Committed by a majority',
    says: 'A leader commits an entry only after a majority has confirmed it together with an entry of the leader’s term.',
    source: 'Raft §5.3 and §5.4.2',
  },
  'confirmed-is-kept': {
    name: 'Confirmed is kept',
    says: 'Within a term, a follower keeps every entry that it has confirmed to the leader.',
    source: 'Raft §5.3',
  },
  'votes-for-recent-log': {
    name: 'Votes for a recent log',
    says: 'A node never votes for a candidate that lacks a committed entry which the node has confirmed.',
    source: 'Raft §5.4.1',
  },
  'refuses-old-terms': {
    name: 'Old terms are refused',
    says: 'A node grants no vote and accepts no entries of a term that is lower than its own.',
    source: 'Raft §5.1',
  },
  'checks-previous-entry': {
    name: 'The previous entry is checked',
    says: 'A follower accepts entries only if it has the entry that comes before them.',
    source: 'Raft §5.3',
  },
  'reports-own-log': {
    name: 'Candidates report their log',
    says: 'A vote request names an entry that the candidate can have, and that is at least as recent as the committed entries that it has confirmed.',
    source: 'Raft §5.4.1',
  },
  'well-behaved': {
    name: 'Well-behaved program',
    says: 'A program writes only valid messages, keeps running, and acknowledges at least one client operation.',
    source: 'Maelstrom’s protocol',
  },
} as const satisfies Record<string, RuleDescription>;

export type RuleId = keyof typeof RULE_DEFINITIONS;

/** The id under which linearizability results are reported alongside the rules. */
export const LINEARIZABILITY_CHECK_ID = 'linearizability';

/** The id under which a random schedule reports a node that failed an assertion, or could not restart. */
export const NODE_FAILURE_CHECK_ID = 'replica-failed';

export const RULE_IDS = Object.keys(RULE_DEFINITIONS) as readonly RuleId[];

/** The rules that apply only to a user's own program. */
export const PROGRAM_RULES: readonly RuleId[] = [
  'elected-by-majority',
  'committed-by-majority',
  'confirmed-is-kept',
  'votes-for-recent-log',
  'refuses-old-terms',
  'checks-previous-entry',
  'reports-own-log',
  'well-behaved',
];

const LEADER_RULES = ['election-safety', 'lease-and-read-index'] as const satisfies readonly RuleId[];
const SLOT_RULES = [
  'one-value-a-ballot',
  'promises-kept',
  'safe-value',
  'chosen-once',
  'learned-was-chosen',
] as const satisfies readonly RuleId[];

/**
 * For each protocol, the rules that are specific to it. Rules that are not listed here apply to all
 * protocols.
 */
export const PROTOCOL_SPECIFIC_RULES: Readonly<Record<ProtocolId, readonly RuleId[]>> = {
  raft: [
    ...LEADER_RULES,
    'leader-append-only',
    'log-matching',
    'leader-completeness',
    'vote-durability',
    'committed-is-durable',
    'configuration',
  ],
  paxos: [...LEADER_RULES, ...SLOT_RULES],
  'basic-paxos': SLOT_RULES,
};

/**
 * Returns the rules that apply to a protocol, in documentation order. An unknown protocol is treated as Raft.
 * With the coverage of a user's program, the list includes the rules for programs.
 */
export function listRulesForProtocol(
  protocol: string,
  coverage?: Pick<Coverage, 'subject'>,
): readonly RuleId[] {
  const ran = Object.hasOwn(PROTOCOL_SPECIFIC_RULES, protocol) ? protocol : 'raft';
  const own = PROTOCOL_SPECIFIC_RULES[ran as ProtocolId];
  const protocolSpecific = Object.values(PROTOCOL_SPECIFIC_RULES).flat();
  return RULE_IDS.filter((id) =>
    PROGRAM_RULES.includes(id)
      ? coverage?.subject === 'program'
      : own.includes(id) || !protocolSpecific.includes(id),
  );
}

/** The Paxos wording and sources for rules that Paxos shares with Raft. */
const PAXOS_RULE_TEXTS: Readonly<Partial<Record<RuleId, Omit<RuleDescription, 'name'>>>> = {
  'election-safety': { says: 'Each ballot has at most one leader.', source: 'Paxos Made Simple §2.5' },
  'state-machine-safety': {
    says: 'No two nodes apply different values in the same slot, even across restarts.',
    source: 'Paxos Made Simple §2.1',
  },
  monotonic: {
    says: 'The persisted ballot never decreases. The chosen and applied prefixes never shrink while a node is running.',
    source: 'Paxos Made Simple §2.5',
  },
  'acknowledged-never-lost': {
    says: 'Every acknowledged write stays in the chosen sequence or in a snapshot of it.',
    source: 'Paxos Made Simple §2.1',
  },
  'stale-reads': {
    says: 'A stale read returns the chosen value as of the slot at which it was served.',
    source: 'Paxos Made Simple §3',
  },
  liveness: {
    says: 'In a stable phase, the cluster chooses a value within the time limit and then keeps its leader.',
    source: 'Paxos Made Simple §2.4',
  },
};

/** Returns the text of a rule in the terminology of the given protocol. */
export function describeRule(id: RuleId, protocol: string): RuleDescription {
  const text = hasBallots(protocol) ? PAXOS_RULE_TEXTS[id] : undefined;
  return text === undefined ? RULE_DEFINITIONS[id] : { name: RULE_DEFINITIONS[id].name, ...text };
}
