/** The SQL conditions that define costs, shared by the `costs` query and the measures of experiments. */

/** Selects the events that change a log, and the start of each disk write. */
export const IS_LOG_CHANGE_OR_WRITE =
  "kind IN ('append', 'accept', 'choose', 'truncate', 'snapshot', 'compact', 'persist-begun')";
/** Selects the `answer` or `complete` events of successful operations that went through the log. */
export const IS_ACKNOWLEDGED_WRITE = "body ->> '$.outcome' = 'ok' AND body ->> '$.read' IS NULL";
/** The types of the messages that bring a new leader up to date. */
export const CATCH_UP_TYPES = "('Learn', 'Chosen', 'InstallSnapshot', 'InstallSnapshotReply')";
/** The kinds of events at which a causal chain starts. Their own causes are unrelated to the chain. */
export const CHAIN_START_KINDS = "('timer-fired', 'operator', 'invoke')";
