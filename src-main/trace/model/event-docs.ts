/**
 * Documents each kind of event for the manual: which process records it, and what its less obvious fields
 * mean.
 */
import type { EventKind } from './events.ts';

export interface EventDoc {
  readonly by: 'lab' | 'node' | 'leader' | 'candidate' | 'lab, node' | 'load' | 'recorder';
  readonly says: string;
}

export const EVENT_DOCS: Readonly<Record<EventKind, EventDoc>> = {
  'run-started': {
    by: 'lab',
    says: 'The run starts. `nodes` lists the initial nodes. `simulated` is set for a scenario in virtual time, where `forMs` is its time limit',
  },
  'run-stopped': { by: 'lab', says: '' },
  inherited: {
    by: 'lab',
    says: 'The entries that the nodes of a [forked run](fork.md) start with, including compacted ones. Without `hash`, they are Paxos values that were accepted but not known to be chosen',
  },
  'process-spawned': { by: 'lab', says: '`of` is the incarnation. Also recorded for nodes that join later' },
  'process-ready': { by: 'lab', says: '' },
  'process-exited': { by: 'lab', says: '`error` is the last error message of the process' },
  'process-paused': { by: 'lab', says: '' },
  'process-resumed': { by: 'lab', says: '' },
  operator: {
    by: 'lab, node',
    says: 'A command was issued. `origin` is the window, console, scenario or command line. In a forked run, the first command is `fork`',
  },
  'fault-started': {
    by: 'lab',
    says: 'On the nodes in `confirmedBy`, the fault starts with their `fault-applied` event. Everywhere else it starts immediately',
  },
  'fault-ended': { by: 'lab', says: 'Every node has lifted the fault' },
  'fault-applied': {
    by: 'node',
    says: 'The fault takes effect on this node. Not recorded in the simulation, where faults take effect immediately',
  },
  'fault-lifted': { by: 'node', says: 'The fault stops affecting this node. Not recorded in the simulation' },
  'node-started': {
    by: 'node',
    says: 'The state that the node loaded from disk. `hash` is the log hash at `applied`. `log` lists ranges of entries with the same `term` (in Paxos, also the same `ballot`). `configuration` is the active configuration',
  },
  'node-stopped': { by: 'node', says: '' },
  role: { by: 'node', says: '' },
  term: { by: 'node', says: '' },
  vote: { by: 'node', says: '`slot` is set if a Paxos promise covers only that slot' },
  leader: { by: 'node', says: 'The leader as far as this node knows' },
  tally: {
    by: 'candidate',
    says: 'A vote was counted. `pre` marks a pre-vote, given to a pre-candidate for the term that it would enter',
  },
  ballot: {
    by: 'node',
    says: 'Basic Paxos: progress of the node’s own ballot. `by` is the ballot that preempted it, and `pauseMs` is the backoff before the next one',
  },
  accept: {
    by: 'node',
    says: 'Paxos: the node accepted, in `ballot`, values that were first proposed in ballot `term`. `entries` is present only on the original proposer',
  },
  choose: {
    by: 'node',
    says: 'Like `accept`, for values known to be chosen. `peer` is the node that reported them',
  },
  append: {
    by: 'node',
    says: '`hash` is the log hash up to `last`. `entries` is present only on the node that created them',
  },
  truncate: { by: 'node', says: 'Entries that conflict with the leader’s log were removed' },
  commit: { by: 'node', says: '`from` is exclusive. `hash` is the log hash up to `to`' },
  apply: {
    by: 'node',
    says: '`from` and `to` are inclusive. `skipped` lists entries that had no effect because their session had already applied the operation',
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
    says: '`mode` is `read-index` or `lease`. `ids` lists the operations, and is empty for reads from another node. `round` is the heartbeat round that they wait for, or 0 for none',
  },
  transfer: { by: 'leader', says: '' },
  snapshot: {
    by: 'node',
    says: '`saved`: the node saved its own state. `sending` and `sent`: the leader started or finished sending a snapshot to a follower (`peer`) that needs compacted entries. `receiving`: the follower has `bytes` of `total`. `installed`: its log now starts after `index`. `keepsBehind` (Paxos): slots after `index` are kept',
  },
  compact: { by: 'node', says: '`to` is the last entry removed from the log, and `term` is its term' },
  restore: { by: 'node', says: 'The state machine was restored from a snapshot' },
  refuse: {
    by: 'node',
    says: 'The node rejected something. `what` is a message type, or a request from a client or operator',
  },
  'timer-armed': { by: 'node', says: '' },
  'timer-fired': { by: 'node', says: '' },
  'persist-begun': { by: 'node', says: 'A disk write started' },
  'persist-completed': { by: 'node', says: '' },
  send: {
    by: 'node',
    says: 'Always recorded before the message can be delivered. For log entries, `body` only identifies them (`count`, `first`, `last`, `terms`); their content is in the `append` event of the node that created them. For a snapshot chunk, `data` is its length',
  },
  arrive: { by: 'node', says: 'The message reached the receiver’s inbound fault filter' },
  deliver: { by: 'node', says: 'The replica processed the message' },
  drop: { by: 'node', says: 'This copy will never be delivered' },
  hold: { by: 'node', says: 'The inbound fault filter holds the message because of `fault`' },
  release: {
    by: 'node',
    says: 'A held message was released. `twice` means that it was delivered and a copy is still held',
  },
  request: {
    by: 'node',
    says: '`read` is `read-index`, `lease` or `stale`, and is absent if the operation goes through the log',
  },
  answer: {
    by: 'node',
    says: '`index` is the log entry or, for a read that bypasses the log, the applied index at which it was served',
  },
  link: { by: 'node', says: '`inbound` marks the connection that the peer opened' },
  complaint: {
    by: 'node',
    says: 'An external server logged a warning `times` times within `forNs`. `about` is `slow-disk`, `slow-apply`, `slow-heartbeat`, `slow-read`, `defragmentation`, `full-buffer`, `clock` or `quota`',
  },
  invoke: {
    by: 'load',
    says: '`waitedNs` is how long after its scheduled time the call started. `written` is the original call in an imported history (`f`, `key`, and `value` as EDN text)',
  },
  complete: {
    by: 'load',
    says: '`isRead` marks an acknowledged `get` from the lab’s own clients. `written` is the original result in an imported history. `isUnequal` means that a compare-and-set found a different value',
  },
  gap: { by: 'recorder', says: 'Events that could not be read' },
  forgotten: { by: 'recorder', says: 'A time range whose detailed events were discarded; see below' },
  verdict: {
    by: 'lab',
    says: 'The final verdict of each rule, in a run with discarded ranges. `keys` is the number of keys that clients used',
  },
};
