/** The SQL conditions that define costs, shared by the `costs` query and the measures of experiments. */

/** Selects the events that change a log, and the start of each disk write. */
export const IS_LOG_CHANGE_OR_WRITE =
  "kind IN ('append', 'accept', 'choose', 'truncate', 'snapshot', 'compact', 'persist-begun')";
/** Selects the `answer` or `complete` events of successful operations that went through the log. */
export const IS_ACKNOWLEDGED_WRITE = "body ->> '$.outcome' = 'ok' AND body ->> '$.read' IS NULL";
/**
 * Selects the messages `m` that belong to the election `e`, among those sent since `e.lost_ns`. A reply that
 * carries no later term than `e.previous_term` is a late reply from the previous election, unless it refuses
 * a request of this one. A refused pre-vote is the usual example, because it carries the voter's own term.
 */
export const IS_MESSAGE_OF_ELECTION = `(m.rank = 0 AND m.term <= e.term AND (
  m.granted IS NULL OR m.term > e.previous_term OR (NOT m.granted AND EXISTS ( -- not a late reply from the previous election
    SELECT 1 FROM message asked WHERE asked.rank = 0 AND asked.sent_ns >= e.lost_ns AND asked.granted IS NULL
      AND (asked.sender, asked.receiver) = (m.receiver, m.sender) AND asked.delivered_ns <= m.sent_ns
  ))
))`;
/** The time from which the messages of the election `earliest` count. A candidacy can precede the loss that it causes. */
export const ELECTION_START_NS =
  'min(coalesce(earliest.lost_ns, earliest.started_ns), earliest.first_candidacy_ns)';
/** Selects the events with which a process is started again. */
export const IS_RESTART = "(kind = 'process-spawned' AND body ->> '$.of' > 1)";
/** Selects the events after which a node's state machine includes the index `entry`. */
export const HAS_APPLIED_ENTRY =
  "(kind = 'apply' AND body ->> '$.to' >= entry) OR (kind = 'restore' AND body ->> '$.index' >= entry)";
/** Selects the starts of a node whose log ends before the index `entry`. What it applied earlier no longer counts. */
export const STARTS_WITHOUT_ENTRY = "kind = 'node-started' AND body ->> '$.lastIndex' < entry";
/** The types of the messages that bring a new leader up to date. */
export const CATCH_UP_TYPES = "('Learn', 'Chosen', 'InstallSnapshot', 'InstallSnapshotReply')";
/** The kinds of events at which a causal chain starts. Their own causes are unrelated to the chain. */
export const CHAIN_START_KINDS = "('timer-fired', 'operator', 'invoke')";
