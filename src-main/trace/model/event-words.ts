/**
 * Documents each kind of event for the manual: which process records it, and what its less obvious fields
 * mean.
 */
import type { EventKind } from './events.ts';

export interface EventWords {
  readonly by: 'lab' | 'node' | 'leader' | 'candidate' | 'lab, node' | 'load' | 'recorder';
  readonly says: string;
}

export const EVENT_WORDS: Readonly<Record<EventKind, EventWords>> = {
  'run-started': {
    by: 'lab',
    says: '`nodes`: those it began with. `simulated`: of a scenario in virtual time, with `forMs`, how long it was given',
  },
  'run-stopped': { by: 'lab', says: '' },
  inherited: {
    by: 'lab',
    says: 'of a [forked run](fork.md): entries that its nodes’ logs begin with, compacted ones too. No `hash`: values of Paxos that were accepted and not known as chosen',
  },
  'process-spawned': { by: 'lab', says: '`of`: the incarnation. A node that joins later has one too' },
  'process-ready': { by: 'lab', says: '' },
  'process-exited': { by: 'lab', says: '`error`: its last sentence' },
  'process-paused': { by: 'lab', says: '' },
  'process-resumed': { by: 'lab', says: '' },
  operator: {
    by: 'lab, node',
    says: 'somebody asked for something; `origin` is the window, console, scenario or command line. In a forked run the first has the command `fork`',
  },
  'fault-started': {
    by: 'lab',
    says: 'at the nodes in `confirmedBy` the fault starts with their `fault-applied`; everywhere else it starts at once',
  },
  'fault-ended': { by: 'lab', says: 'every node has lifted the fault' },
  'fault-applied': {
    by: 'node',
    says: 'the fault starts to act at this node. Not recorded in the simulation, where faults act at once',
  },
  'fault-lifted': { by: 'node', says: 'the fault stops acting at this node. Not recorded in the simulation' },
  'node-started': {
    by: 'node',
    says: 'what it found on its disk. `hash`: of the log at `applied`; `log`: runs of equal `term`, of Paxos also of equal `ballot`; `configuration`: in force',
  },
  'node-stopped': { by: 'node', says: '' },
  role: { by: 'node', says: '' },
  term: { by: 'node', says: '' },
  vote: { by: 'node', says: '`slot`: the only one that a promise of Paxos is about' },
  leader: { by: 'node', says: 'whom it takes for the leader' },
  tally: {
    by: 'candidate',
    says: 'a vote counted. `pre`: a promise, given to a pre-candidate for the term that it would enter',
  },
  ballot: {
    by: 'node',
    says: 'basic Paxos: of its own ballot. `by`: the ballot that outbid it, and `pauseMs` until its next one',
  },
  accept: {
    by: 'node',
    says: 'Paxos: slots whose values were first proposed in ballot `term` are held from `ballot`. `entries` only where they were first proposed',
  },
  choose: { by: 'node', says: 'the same of values known as chosen; `peer` taught them' },
  append: {
    by: 'node',
    says: '`hash`: of the log up to `last`. `entries` only where they were created',
  },
  truncate: { by: 'node', says: 'entries that conflict with the leader’s are removed' },
  commit: { by: 'node', says: '`from` is exclusive; `hash`: of the log up to `to`' },
  apply: {
    by: 'node',
    says: '`from` and `to` are inclusive. `skipped`: entries that changed nothing, because their session had applied the operation before',
  },
  configuration: {
    by: 'node',
    says: '`adopted`: a node goes by it from the moment it is in its log; `committed`: that entry is; `rolled-back`: the entry was removed and this older one is in force again; `restored`: found on disk or in a snapshot. `index`: the entry that brought it, 0 for the first',
  },
  progress: {
    by: 'leader',
    says: 'what it knows of a follower. `inFlight`: messages with entries that have no answer',
  },
  lease: {
    by: 'leader',
    says: 'gained or lost, not renewed. `forMs`: on its own clock, unless renewed',
  },
  reads: {
    by: 'node',
    says: '`mode`: `read-index` or `lease`; `ids`: operations, none for another node’s; `round`: of heartbeats that they wait for, 0 for none',
  },
  transfer: { by: 'leader', says: '' },
  snapshot: {
    by: 'node',
    says: '`saved` of its own state; a leader begins `sending` to a follower (`peer`) whose entries are compacted and knows when it was `sent`; the follower is `receiving`, `bytes` of `total` so far; `installed`: its log begins behind `index`. `keepsBehind`: of Paxos, what stands behind it stays',
  },
  compact: { by: 'node', says: '`to`: the last entry removed from its log, of `term`' },
  restore: { by: 'node', says: 'the state machine’s state gave way to a snapshot’s' },
  refuse: { by: 'node', says: '`what`: a type of message, or what a client or operator asked for' },
  'timer-armed': { by: 'node', says: '' },
  'timer-fired': { by: 'node', says: '' },
  'persist-begun': { by: 'node', says: 'a write to its disk' },
  'persist-completed': { by: 'node', says: '' },
  send: {
    by: 'node',
    says: 'nothing is delivered whose sending was not recorded before. Of log entries `body` says only which they are (`count`, `first`, `last`, `terms`): what they say stands in the `append` of the node that created them. Of a chunk of a snapshot it says the length, as `data`',
  },
  arrive: { by: 'node', says: 'at its door' },
  deliver: { by: 'node', says: 'taken in' },
  drop: { by: 'node', says: 'this copy will never be delivered' },
  hold: { by: 'node', says: 'the door keeps a message, because of `fault`' },
  release: { by: 'node', says: 'and lets go of it; `twice`: delivered, and a copy stays' },
  request: { by: 'node', says: '`read`: `read-index`, `lease` or `stale`; absent: through the log' },
  answer: {
    by: 'node',
    says: '`index`: of the entry; for a read without one, the applied index that it was served at',
  },
  link: { by: 'node', says: '`inbound`: of the connection that the other keeps' },
  complaint: {
    by: 'node',
    says: 'of another system, in its log, `times` within `forNs`. `about`: `slow-disk`, `slow-apply`, `slow-heartbeat`, `slow-read`, `defragmentation`, `full-buffer`, `clock` or `quota`',
  },
  invoke: {
    by: 'load',
    says: '`waitedNs`: how long before the call it had been due. `written`: of a history, the call as it stood there (`f`, `key`, and `value` as EDN text)',
  },
  complete: {
    by: 'load',
    says: '`isRead`: marks an acknowledged `get` of the lab’s own clients; `written`: of a history, the value with which the call ended; `isUnequal`: a compare-and-set found another value',
  },
  gap: { by: 'recorder', says: 'events that could not be read' },
  forgotten: { by: 'recorder', says: 'a stretch of which only the course is kept, see below' },
  verdict: {
    by: 'lab',
    says: 'of such a run, how the rules stood at the end; `keys`: on which clients called',
  },
};
