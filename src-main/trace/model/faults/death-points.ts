/** The failpoints at which a node can be made to crash. */

/**
 * Describes each failpoint by what is durable at that point and what other nodes have seen, in the order in
 * which a write passes them. *Before* and *in* a write, none of it is durable. *After* a write, all of it is,
 * but the replica has not been notified.
 */
export const DEATH_POINT_NOTES = {
  receive: 'A message was delivered, nothing came of it; its sender only knows that it left.',
  'vote-before-write': 'The vote for another is decided, not durable; nobody has seen it.',
  'vote-in-write': 'The vote stands in a transaction that is never committed: as if it had not been given.',
  'vote-after-write':
    'The vote is durable; nobody has seen it, and this node may give none to anybody else in that term.',
  'vote-before-reply': 'The vote is durable and on record as sent; the candidate never sees it.',
  'vote-after-reply': 'The vote is durable and on its way: the candidate may win with it.',
  'candidacy-before-write':
    'The new term and the vote for itself are decided, not durable; others may be asked already.',
  'candidacy-after-write':
    'The new term and the vote for itself are durable; it does not count its own vote yet.',
  'append-before-write':
    'Entries have come, or were proposed here; none is durable, and a leader may have sent them on.',
  'append-in-write':
    'The entries stand in a transaction that is never committed: all of them are gone, never some.',
  'append-after-write': 'The entries are durable; nobody has been told, and nothing counts them.',
  'append-before-reply': 'The entries are durable and on record as acknowledged; the leader never sees it.',
  'append-after-reply': 'The entries are durable and the leader may count them towards a majority.',
  'truncate-before-write': "Entries that contradict the leader's are to go; they are all still there.",
  'truncate-after-write':
    'The contradicting entries are gone for good, those that replace them stand; nobody has been told.',
  'replicate-before-send': 'A leader has entries on record as sent; that follower never sees them.',
  'replicate-after-send':
    "The entries are on their way to a follower, while the leader's own write may not be durable.",
  'commit-before-apply':
    'Entries are committed and durable; the state on disk is without them, and no client was answered.',
  'apply-in-write':
    'Applied in memory, and clients may have been answered; the transaction of state and applied index is never committed.',
  'apply-after-write': 'State and applied index are stored together.',
  'answer-before-send':
    'The operation is committed, applied and on record as answered; its client never hears of it, and asks again.',
  'answer-after-send': 'The client has its answer.',
  'snapshot-before-save': 'A snapshot is due; there is no image, and the log is whole.',
  'snapshot-after-save': 'The image is durable; the log does not know of it and is whole.',
  'compact-before-write':
    'The image is durable; its mark, and the removal of the entries before it, are not.',
  'compact-in-write': 'The mark stands in a transaction that is never committed: the log is whole.',
  'compact-after-write': 'The log begins behind the snapshot.',
  'install-before-keep': "The leader's snapshot has come whole; none of it is durable.",
  'install-after-keep':
    "The leader's image is durable; the log does not rely on it, and the leader was not told.",
  'install-after-write':
    "The log has given way to the leader's snapshot; the state has not, and the leader was not told.",
  'restore-before':
    "The log relies on the leader's snapshot, and the leader may know; the state is still the old one.",
  'restore-after': "The state is that of the leader's snapshot.",
  'configuration-before-write':
    'A new configuration is in force here (it is from when it is appended); it is not durable.',
  'configuration-after-write': 'The new configuration is durable; nobody counts that.',
} as const;
export type DeathPoint = keyof typeof DEATH_POINT_NOTES;
export const DEATH_POINTS = Object.keys(DEATH_POINT_NOTES) as readonly DeathPoint[];
