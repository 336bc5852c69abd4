/** Describes, for users, the evidence on which each rule's verdict is based. */
import type { RuleId } from './rule-book.ts';

export const RULE_EVIDENCE: Readonly<Record<RuleId, string>> = {
  'election-safety':
    'Every node that becomes leader, and everybody whom another node takes for the leader of a term.',
  'leader-append-only':
    'Entries that a node removes, appends over others, or gives up for a snapshot while it leads.',
  'log-matching':
    'The chain hash of the log that every append, commit, apply and snapshot tells: the same for one index and term, even if the entry is long gone. Without hashes, as in some traces from elsewhere, the terms of all entries before it.',
  'leader-completeness':
    'The log of each elected leader against what leaders of lower terms committed; and what a leader commits that was replaced without hearing of it, against the logs of its successors. A candidate may win a term after a leader of a higher one has committed, so only lower terms count. Compacted entries count as held.',
  'one-value-a-ballot':
    'The value that every acceptance and every proposer names for one slot and ballot. A proposer that begins a ballot again after a restart breaks it.',
  'promises-kept':
    'A node is bound by its own Prepare, by a Promise, an Accepted and an answer to a heartbeat, from when they were sent; on another disk too, because others count on it.',
  'safe-value':
    'What the quorum had accepted, recomputed from its writes and not taken from its answers. The quorum are the leader and those whose whole promises it had when it took over; a leader without one breaks the rule too.',
  'chosen-once':
    'The disks that hold a value from one and the same ballot, also of nodes that were killed since.',
  'learned-was-chosen':
    'Every rise of a commit index, and slots that are known to be chosen behind one that is not.',
  'state-machine-safety':
    'Chain hashes of what nodes committed, applied, and put into snapshots or installed from them; where no two nodes told one, the terms of what they committed.',
  monotonic:
    'The term that each start finds on the disk; commit and applied index from start to end. A disk of another id begins anew, and a term that never reached the disk may be forgotten.',
  'vote-durability':
    'Votes that were sent, and votes that a disk held when a write was complete or the node came up. A change of mind that never left the memory counts for nothing; a disk of another id is another voter.',
  'committed-is-durable':
    'When the commit index of a leader rises: whether the disks of a majority of its voters (of a joint configuration, of each half) hold that very entry, or a snapshot behind it. The disk of a killed node counts.',
  configuration:
    'What a leader puts into its log in its own term: no other configuration is uncommitted, an entry of its term is committed, and the voters change by one server, or the configuration is joint and shares a half with the one before or behind it.',
  'exactly-once':
    'Committed entries of one operation: one at most is applied, and every node skips the others. A node that alone skips what others applied had applied it before and forgotten that. Only with client sessions.',
  'acknowledged-never-lost':
    'At the end of the run: the entry that a client was told of is committed and of that operation, no other was ever committed in its place, and some node still has it.',
  'lease-and-read-index':
    'Reads through the log, by ReadIndex or by lease: served at an entry not below any that a client had been told of before the read was invoked, with the value that the commands up to there give the key, where all of them are known.',
  'stale-reads':
    'Reads that were asked for however old: the value that the committed entries give the key up to the applied index that the node named. Being old breaks nothing and is measured.',
  liveness:
    'Only where a step `stable` named a stable phase: one of the healthy nodes commits, within the bound, what nobody had committed before; where PreVote and CheckQuorum promise it, no leader rises among them after that. A fork ends the phase without a verdict.',
};
