/** Describes, for users, the evidence on which each rule's verdict is based. */
import type { RuleId } from '../../../../src-main/checks/model/rule-book.ts';

export const RULE_EVIDENCE_DESCRIPTIONS: Readonly<Record<RuleId, string>> = {
  'election-safety':
    'Every node that becomes leader, and every node that another node recognises as the leader of a term.',
  'leader-append-only':
    'Entries that a node truncates, overwrites or discards for a snapshot while it is leader.',
  'log-matching':
    'Each append, commit, apply and snapshot event records a hash of the whole log up to an entry. This hash must be the same for a given index and term, even if the entry was removed long ago. If there are no hashes, as in some external traces, the terms of all preceding entries are compared.',
  'leader-completeness':
    'The log of each elected leader is compared with the entries committed in lower terms. If a deposed leader commits before it learns of its successors, those entries are compared with the successors’ logs. Only lower terms count, because a candidate may win a term after a leader of a higher term has committed. Compacted entries count as present.',
  'one-value-a-ballot':
    'The value that each acceptance and each proposal records for a slot and ballot. A proposer that reuses a ballot after a restart violates the rule.',
  'promises-kept':
    'Every Prepare, Promise, Accepted and heartbeat reply that a node sends counts as a promise from the time it is sent. The promise binds the node even after its disk is replaced, because other nodes rely on those messages.',
  'safe-value':
    'The values that the quorum had accepted, recomputed from disk writes rather than taken from replies. The quorum consists of the leader and the nodes whose complete promises it had received when it took over. A leader without such a quorum also violates the rule.',
  'chosen-once':
    'A value counts as chosen when a quorum of disks holds that same value from the same ballot. The disks of nodes that have since been killed count too.',
  'learned-was-chosen':
    'The slots that a node learns, either because its commit index increases or because it learns that a slot is chosen while an earlier slot is still undecided.',
  'state-machine-safety':
    'The hashes of the log up to each entry that nodes committed, applied, saved in snapshots or installed from snapshots. If no two nodes recorded a hash to compare, the terms of the committed entries are used.',
  monotonic:
    'The term that a node reads from disk at each start, and its commit and applied indexes while it runs. Tracking starts again if the node gets a disk with a different id, and a term that never reached the disk may be forgotten.',
  'vote-durability':
    'Votes that were sent, and votes that were on disk when a write completed or the node started. A vote that changed only in memory does not count. A disk with a different id counts as a different voter.',
  'committed-is-durable':
    'Each time a leader’s commit index increases, the disks of a majority of its voters must hold that exact entry or a snapshot that includes it. A joint configuration needs a majority of each half. The disk of a killed node counts.',
  configuration:
    'Each configuration that a leader appends in its own term. No other configuration may be uncommitted, and an entry of the leader’s term must be committed. The voters must change by one server, or the change must go through a joint configuration that shares one half with the previous or next configuration.',
  'exactly-once':
    'A retried operation can have several committed entries. At most one of them may be applied, and every node must skip the rest. If a single node skips an entry that the other nodes applied, that node had already applied the entry and then forgotten doing so. Checked only with client sessions.',
  'acknowledged-never-lost':
    'Checked at the end of the run. The entry that was acknowledged to a client must be committed and belong to that operation, no other entry may ever have been committed at its index, and at least one node must still have it.',
  'lease-and-read-index':
    'Reads served through the log, by ReadIndex or under a lease. The index of the read must be at least as high as every index acknowledged to a client before the read was invoked. If all commands up to that index are known, the read must return the value that they produce.',
  'stale-reads':
    'Reads that allow stale results. Each must return the value that the committed entries produce, up to the applied index that the node reported. Staleness is measured, but is not a violation.',
  liveness:
    'Checked only if a `stable` step declares a stable phase. Within the time limit, one of the healthy nodes must commit a new entry. If PreVote and CheckQuorum guarantee a stable leader, none of those nodes may become leader after that. If they have a leader but no write to commit, the verdict is unknown. A fork ends the phase without a verdict.',
  'elected-by-majority':
    'The granted votes that were delivered to a node before its first AppendEntries of a term. Each voter counts once, and the node’s own vote counts.',
  'committed-by-majority':
    'The acceptances that were delivered to a leader before it first announces a commit index. An entry of an earlier term needs a later entry of the leader’s term (Figure 8), unless every node has it.',
  'confirmed-is-kept':
    'Each refusal of an AppendEntries whose previous entry the follower had confirmed in the same term before the request was delivered. It does not count once the follower has sent a higher term, or if the follower may have compacted the entry.',
  'votes-for-recent-log':
    'Each granted vote is compared with the last entry that the voter had confirmed, and that the same leader had announced as committed, before the vote request was delivered. A leader confirms an entry by counting its own copy.',
  'refuses-old-terms':
    'Each granted vote and each acceptance of entries is compared with the highest term that the same process had sent before the request was delivered. Heartbeats do not count.',
  'checks-previous-entry':
    'Each acceptance of entries. The previous entry must have been delivered to the follower, or be of a term in which the follower received a vote or led. Heartbeats do not count.',
  'reports-own-log':
    'The first vote request of each election is compared with the entries that were delivered to the candidate, and with the committed entries that it has confirmed. A difference of one index is tolerated.',
  'well-behaved':
    'Each `mistake` event is a finding. So is a run in which clients invoked operations and none was acknowledged.',
};
