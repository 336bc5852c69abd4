/**
 * Documents each kind of event for the manual: which process records it, and what its less obvious fields
 * mean.
 */
import type { EventKind } from '../../../../src-main/trace/model/events.ts';

interface EventDoc {
  readonly by: 'lab' | 'node' | 'leader' | 'candidate' | 'lab, node' | 'load' | 'recorder';
  readonly says: string;
}

export const EVENT_DOCS: Readonly<Record<EventKind, EventDoc>> = {
  'run-started': {
    by: 'lab',
    says: 'The run starts. `nodes` lists the initial nodes. `simulated` is set for a scenario in virtual time, where `forMs` is its time limit. `logs` is set for server logs, and gives the time range of each log and what it `shows`: `warnings`, `roles` or `leaders`',
  },
  'run-stopped': {
    by: 'lab',
    says: 'In a run from server logs, `warnings` has their [grouped warnings](server-logs.md#other-errors-and-warnings): the number of `lines`, the `messages`, and the lines that were `lost`',
  },
  inherited: {
    by: 'lab',
    says: 'The log entries that the nodes of a [forked run](editor.md#fork-a-run) start with, including compacted ones. If `hash` is absent, the entries are Paxos values that were accepted but not known to be chosen',
  },
  'process-spawned': {
    by: 'lab',
    says: 'A node’s process was started, at the start of the run or later. `of` is its incarnation number, which increases with each restart',
  },
  'process-ready': { by: 'lab', says: '' },
  'process-exited': {
    by: 'lab',
    says: 'A node’s process exited. `error` is its last error message. For server logs, `untold` says that it may have been stopped (`reason`) or have exited earlier (`time`) or later (`delay`), and `shutdownNs` is the time since its shutdown message',
  },
  'process-paused': { by: 'lab', says: '' },
  'process-resumed': { by: 'lab', says: '' },
  operator: {
    by: 'lab, node',
    says: 'A command was issued. `origin` is the window, console, scenario or command line. In a forked run, the first command is `fork`. A rejection has a message and a [code](scenarios.md#rejections)',
  },
  'fault-started': {
    by: 'lab',
    says: 'A fault was injected. On the nodes listed in `confirmedBy`, it takes effect with their `fault-applied` event. On all other nodes it takes effect immediately',
  },
  'fault-ended': { by: 'lab', says: 'Every node has lifted the fault' },
  'fault-applied': {
    by: 'node',
    says: 'The fault takes effect on this node. Not recorded in the simulation, where faults take effect immediately',
  },
  'fault-lifted': { by: 'node', says: 'The fault stops affecting this node. Not recorded in the simulation' },
  'node-started': {
    by: 'node',
    says: 'The state that the node loaded from disk. `hash` is the log hash at `applied`. `log` lists ranges of entries with the same `term` (in Paxos, also the same `ballot`). `configuration` is the active configuration. `ignoresDiskId` means that the node votes, although the configuration lists another disk for it. In a converted trace, `unrecorded` lists the changes that a planted bug made to the log without an event',
  },
  'node-stopped': { by: 'node', says: '' },
  role: { by: 'node', says: '' },
  term: { by: 'node', says: '' },
  vote: {
    by: 'node',
    says: 'The node voted for a candidate, or made a Paxos promise. `slot` is set if the promise covers only that slot',
  },
  leader: { by: 'node', says: 'The node’s view of who is the leader changed' },
  tally: {
    by: 'candidate',
    says: 'A candidate counted a vote. `pre` marks a pre-vote, whose term is the one that the candidate would enter',
  },
  ballot: {
    by: 'node',
    says: 'Basic Paxos: progress of the node’s own ballot. `by` is the ballot that preempted it, and `pauseMs` is the backoff before the next one',
  },
  accept: {
    by: 'node',
    says: 'Paxos: the node accepted values. `ballot` is the current ballot, and `term` is the ballot in which the values were first proposed. `entries` is present only on the original proposer',
  },
  choose: {
    by: 'node',
    says: 'Like `accept`, for values known to be chosen. `peer` is the node that reported them. `entries` is present only if a faulty node wrote values of its own',
  },
  append: {
    by: 'node',
    says: 'Entries were appended to the log. `hash` is the hash of the log up to `last`. `entries` is present only on the node that created them',
  },
  truncate: { by: 'node', says: 'Entries were removed from the end of the log' },
  commit: {
    by: 'node',
    says: 'The commit index advanced from `from` to `to`. `hash` is the hash of the log up to `to`',
  },
  apply: {
    by: 'node',
    says: 'The entries `from` to `to`, inclusive, were applied. `skipped` lists duplicates of operations that had already been applied',
  },
  configuration: {
    by: 'node',
    says: '`adopted`: the configuration is in the log, so the node uses it. `committed`: its entry is committed. `rolled-back`: the entry was removed, and this older configuration is active again. `restored`: it was loaded from disk or a snapshot. `index` is the entry that holds it, or 0 for the initial configuration',
  },
  progress: {
    by: 'leader',
    says: 'The leader’s view of a follower. `inFlight` counts unacknowledged messages with entries',
  },
  lease: {
    by: 'leader',
    says: 'A lease was acquired or lost; renewals are not recorded. `forMs` is its duration on the leader’s clock, unless it is renewed',
  },
  reads: {
    by: 'node',
    says: 'Progress of reads that bypass the log. `mode` is `read-index` or `lease`. `ids` lists the operations, and is empty if another node forwarded the reads. `round` is the heartbeat round that the reads wait for, or 0 if they do not wait',
  },
  transfer: { by: 'leader', says: '' },
  snapshot: {
    by: 'node',
    says: '`saved`: the node saved its own state. `sending` and `sent`: the leader started or finished sending a snapshot to a follower (`peer`) that needs compacted entries. `receiving`: the follower has `bytes` of `total`. `installed`: its log now starts after `index`. `keepsBehind` (Paxos): slots after `index` are kept',
  },
  compact: {
    by: 'node',
    says: 'The log was compacted. `to` is the last entry that was removed, and `term` is its term',
  },
  revealed: {
    by: 'node',
    says: 'Other systems only: the contents of entries whose `append` event has none, recorded when a message first carries them. For a user’s program, also an entry that is sent again with other contents; `data` is then JSON with `op: "program"`, the entry’s `text` and an optional short `name`, as in its `append` events',
  },
  'outside-request': {
    by: 'node',
    says: 'Real systems only: a request of a client other than the lab’s, with the `index` and `term` of its entry if it has one. It may change the listed `keys`, those in `ranges` (hexadecimal bounds, `to` excluded), or `anyKey`',
  },
  restore: { by: 'node', says: 'The state machine was restored from a snapshot' },
  sleep: {
    by: 'node',
    says: 'Runs with quiescence only: the range is idle, so the node stopped its timer for that range',
  },
  wake: {
    by: 'node',
    says: 'The node restarted its timer for a sleeping range. `silent` is the node whose heartbeats stopped, if that is the reason. Node heartbeats belong to no range, and are not recorded',
  },
  refuse: {
    by: 'node',
    says: 'The node rejected something. `what` is a message type, or a request from a client or operator. If the cause of the event is the delivery of a `Reject` or of a reply to `what`, the node only learned that `peer` had rejected its message',
  },
  'timer-armed': {
    by: 'node',
    says: '`routine` marks the first timer of a process, and a reset of the election timer by a message from the leader. Of several resets that a node processes together, only the last is recorded. With `blockingDisk`, `stopsAtNs` is when the timer stops if the pending disk write has not completed',
  },
  'timer-fired': { by: 'node', says: '' },
  'persist-begun': { by: 'node', says: 'A disk write started' },
  'persist-completed': { by: 'node', says: '' },
  send: {
    by: 'node',
    says: 'A message was sent. The event is always recorded before the message can be delivered. If the message carries log entries, `body` only identifies them (`count`, `first`, `last`, `terms`), and their content is in the `append` event of the node that created them. For a snapshot chunk, `data` is its length. For a user’s program, `body.own` is the start of the line that it wrote, and the other fields use the lab’s names and count entries from 1. `ownFirstIndex` is the program’s index of the first entry, if that is not 1. The `cause` of a reply is its request, and `isGuessed` says that this pairing is not certain',
  },
  arrive: { by: 'node', says: 'The message reached the receiving process. Link faults are applied next' },
  deliver: { by: 'node', says: 'The receiving node processed the message' },
  drop: { by: 'node', says: 'The message, or this copy of it, will never be delivered' },
  hold: { by: 'node', says: 'The receiver holds the message back because of the fault `fault`' },
  release: {
    by: 'node',
    says: 'A held message was released. `twice` means that it was delivered and a copy is still held',
  },
  request: {
    by: 'node',
    says: 'A node received a client request. `read` is `read-index`, `lease` or `stale`, and is absent if the operation goes through the log',
  },
  answer: {
    by: 'node',
    says: 'A node replied to a client. `index` is the operation’s log entry or, for a read that bypasses the log, the applied index at which it was served',
  },
  link: { by: 'node', says: 'A connection changed state. `inbound` marks a connection that the peer opened' },
  complaint: {
    by: 'node',
    says: 'An external server logged a warning `times` times within `forNs`. See [Kinds of warning](trace-format.md#kinds-of-warning) for `about`, and [Bursts of warnings](trace-format.md#bursts-of-warnings) for the other fields',
  },
  said: {
    by: 'node',
    says: 'A user’s program wrote a line to standard error. Its order relative to messages is approximate',
  },
  mistake: {
    by: 'node',
    says: 'A user’s program broke the protocol or exited. `line` is the start of the offending line',
  },
  notice: {
    by: 'node',
    says: 'A remark about a user’s program that does not fail the run. `about` is `kept-nothing`, `no-raft`, `partial-raft`, `no-service` or `output-omitted`',
  },
  invoke: {
    by: 'load',
    says: 'A client started an operation. `waitedNs` is how long a call of a workload with a rate waited for a free client. A converted trace has the lateness of the lab’s timer in `lateNs`. In an imported history, `written` is the original call (`f`, `key`, and `value` as EDN text)',
  },
  complete: {
    by: 'load',
    says: 'A client’s operation completed. `isRead` marks an acknowledged `get` by one of the lab’s own clients. In an imported history, `written` is the original result. `written.isUnequal` means that a compare-and-set found a different value',
  },
  gap: { by: 'recorder', says: 'Some events are missing from the trace, because they could not be read' },
  'machine-slept': { by: 'lab', says: 'The machine woke up. Timestamps leave out the `forNs` that it slept' },
  forgotten: { by: 'recorder', says: 'A time range whose detailed events were discarded' },
  verdict: {
    by: 'lab',
    says: 'The final verdict of each rule. It is recorded when the trace keeps details only around violations (`--keep windows`) and so cannot be checked again. `keys` is the number of keys that clients used',
  },
};
