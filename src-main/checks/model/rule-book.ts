/** The name, statement and source of every rule. `resources/docs/checks.md` explains the rules to users. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import { hasBallots } from '../../trace/model/protocols.ts';

export interface RuleText {
  readonly name: string;
  /** The property that the rule checks, in one sentence. */
  readonly says: string;
  /** The paper and section that define the rule. */
  readonly source: string;
}

export const RULE_BOOK = {
  'election-safety': {
    name: 'Election safety',
    says: 'At most one leader a term, ever.',
    source: 'Raft §5.2',
  },
  'leader-append-only': {
    name: 'Leader append-only',
    says: 'A leader never truncates or overwrites its log.',
    source: 'Raft §5.3',
  },
  'log-matching': {
    name: 'Log matching',
    says: 'Entries of the same index and term stand behind the same prefix.',
    source: 'Raft §5.3',
  },
  'leader-completeness': {
    name: 'Leader completeness',
    says: 'The leader of a term holds every entry committed by a leader of a lower term.',
    source: 'Raft §5.4',
  },
  'one-value-a-ballot': {
    name: 'One value a ballot',
    says: 'In one ballot a slot is proposed one value, across restarts.',
    source: 'Voting.tla, OneValuePerBallot',
  },
  'promises-kept': {
    name: 'Promises kept',
    says: 'Whoever promised a ballot accepts nothing lower, across restarts.',
    source: 'Paxos Made Simple §2.2',
  },
  'safe-value': {
    name: 'Safe value',
    says: 'Whoever proposes takes the value of the highest ballot that its quorum had accepted, if there was one.',
    source: 'Paxos Made Simple §2.2',
  },
  'chosen-once': {
    name: 'Chosen once',
    says: 'At most one value a slot is ever held by a quorum in one ballot, and somebody proposed it.',
    source: 'Paxos Made Simple §2.1',
  },
  'learned-was-chosen': {
    name: 'Learned was chosen',
    says: 'What a node calls chosen, a quorum had accepted durably in one ballot.',
    source: 'Paxos Made Simple §2.1',
  },
  'state-machine-safety': {
    name: 'State machine safety',
    says: 'One entry an index among applied entries, across nodes and restarts.',
    source: 'Raft §5.4.3',
  },
  monotonic: {
    name: 'Monotonic',
    says: 'The persisted term never decreases across restarts, nor commit and applied index within one incarnation.',
    source: 'Raft Figure 2',
  },
  'vote-durability': {
    name: 'Vote durability',
    says: 'One candidate a node and term, across restarts.',
    source: 'Raft §5.2',
  },
  'committed-is-durable': {
    name: 'Committed is durable',
    says: 'No commit index is beyond what a quorum has synced.',
    source: 'Raft §5.3',
  },
  configuration: {
    name: 'Configuration',
    says: 'One change pending; an entry of the own term committed first; quorums overlap.',
    source: 'Raft dissertation §4',
  },
  'exactly-once': {
    name: 'Exactly once',
    says: "A session's command is applied once.",
    source: 'Raft dissertation §6.3',
  },
  'acknowledged-never-lost': {
    name: 'Acknowledged never lost',
    says: 'Every acknowledged write is in the committed sequence, compacted or not.',
    source: 'Raft §8',
  },
  'lease-and-read-index': {
    name: 'Lease and ReadIndex',
    says: 'A read returns no older state than when it was invoked.',
    source: 'Raft dissertation §6.4',
  },
  'stale-reads': {
    name: 'Stale reads',
    says: 'A read that may be old returns what was committed, up to the entry that it was served at.',
    source: 'Raft §5.4.3',
  },
  liveness: {
    name: 'Liveness',
    says: 'In the stable phase there is a commit within the bound, then no change of leader.',
    source: 'Raft §5.6',
  },
} as const satisfies Record<string, RuleText>;

export type RuleId = keyof typeof RULE_BOOK;

/** The id under which linearizability results are reported alongside the rules. */
export const LINEARIZABILITY = 'linearizability';

export const RULE_IDS = Object.keys(RULE_BOOK) as readonly RuleId[];

const UNDER_LEADERS = ['election-safety', 'lease-and-read-index'] as const satisfies readonly RuleId[];
const OF_SLOTS = [
  'one-value-a-ballot',
  'promises-kept',
  'safe-value',
  'chosen-once',
  'learned-was-chosen',
] as const satisfies readonly RuleId[];

/** The protocol-specific rules of each protocol. Rules that are not listed here apply to all protocols. */
export const OWN_RULES: Readonly<Record<ProtocolId, readonly RuleId[]>> = {
  raft: [
    ...UNDER_LEADERS,
    'leader-append-only',
    'log-matching',
    'leader-completeness',
    'vote-durability',
    'committed-is-durable',
    'configuration',
  ],
  paxos: [...UNDER_LEADERS, ...OF_SLOTS],
  'basic-paxos': OF_SLOTS,
};

/**
 * Returns the rules that apply to a protocol, in documentation order. An unknown protocol is treated as Raft.
 */
export function rulesOf(protocol: string): readonly RuleId[] {
  const ran = Object.hasOwn(OWN_RULES, protocol) ? protocol : 'raft';
  const own = OWN_RULES[ran as ProtocolId];
  const notOfAll = Object.values(OWN_RULES).flat();
  return RULE_IDS.filter((id) => own.includes(id) || !notOfAll.includes(id));
}

/** The Paxos wording and sources for rules that Paxos shares with Raft. */
const IN_PAXOS: Readonly<Partial<Record<RuleId, Omit<RuleText, 'name'>>>> = {
  'election-safety': { says: 'At most one leader a ballot, ever.', source: 'Paxos Made Simple §2.5' },
  'state-machine-safety': {
    says: 'One value a slot among applied values, across nodes and restarts.',
    source: 'Paxos Made Simple §2.1',
  },
  monotonic: {
    says: 'The persisted ballot never decreases across restarts, nor chosen and applied prefix within one incarnation.',
    source: 'Paxos Made Simple §2.5',
  },
  'acknowledged-never-lost': {
    says: 'Every acknowledged write is in the chosen sequence, compacted or not.',
    source: 'Paxos Made Simple §2.1',
  },
  'stale-reads': {
    says: 'A read that may be old returns what was chosen, up to the slot that it was served at.',
    source: 'Paxos Made Simple §3',
  },
  liveness: {
    says: 'In the stable phase something is chosen within the bound, then no change of leader.',
    source: 'Paxos Made Simple §2.4',
  },
};

/** Returns the text of a rule in the terminology of the given protocol. */
export function ruleIn(id: RuleId, protocol: string): RuleText {
  const text = hasBallots(protocol) ? IN_PAXOS[id] : undefined;
  return text === undefined ? RULE_BOOK[id] : { name: RULE_BOOK[id].name, ...text };
}
