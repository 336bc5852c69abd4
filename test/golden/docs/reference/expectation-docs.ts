/** Reference text for the manual that says when each expectation is met. */
import type { Expectation } from '../../../../src-main/scenarios/language/expectation.ts';
import type { FieldDoc } from './step-docs.ts';

export const EXPECTATION_DOCS: Readonly<Record<Exclude<keyof Expectation, 'under'>, FieldDoc>> = {
  leader: {
    examples: ['leader: any', 'leader: n2'],
    says: 'there is a leader, or the named node is the leader',
  },
  leaderWithin: { examples: ['leaderWithin: 2s'], says: 'there is a leader within this time' },
  noLeader: {
    examples: ['noLeader: 2s', 'noLeader: { for: 2s, among: [n1, n2] }'],
    says: 'no node (or none of the listed nodes) is leader or is elected during this time',
  },
  noLeaderChange: {
    examples: ['noLeaderChange: 5s', 'noLeaderChange: { during: cut }'],
    says: 'no leader is elected during this time',
  },
  commitWithin: {
    examples: ['commitWithin: 10s'],
    says: 'a new operation is committed and acknowledged within this time',
  },
  writesStop: {
    examples: ['writesStop: 2s', 'writesStop: { during: cut, after: 1s }'],
    says: 'no write is acknowledged during this time; reads do not count. Writes that were already in flight may still finish within `after` (default: 500 ms)',
  },
  writesGoOn: {
    examples: ['writesGoOn: { for: 2s, atLeast: 20 }', 'writesGoOn: { during: cut, atLeast: 20 }'],
    says: 'at least `atLeast` writes are acknowledged (1 by default); reads do not count',
  },
  that: { examples: ['that: n2 is leader'], says: 'the condition becomes true' },
  log: { examples: ['log: { node: n2, terms: [1, 1, 4] }'], says: 'the node’s log entries have these terms' },
  logsIdentical: {
    examples: ['logsIdentical: true'],
    says: 'all running nodes have the same log; when this is checked at the end of a run, the clients are stopped first',
  },
  nodeDown: {
    examples: ['nodeDown: { node: n3, saying: damaged }'],
    says: 'the node is down, and its last error message contains this text',
  },
  configuration: {
    examples: ['configuration: { voters: [n1, n2, n3], learners: [n4] }'],
    says: 'the last committed configuration has these voters and learners',
  },
  newLeaderWithin: {
    examples: ['newLeaderWithin: 2s'],
    says: 'in the [measured time](measures.md#the-measured-time), a leader was lost at least once, and each was replaced within this time',
  },
  leaderChanges: {
    examples: ['leaderChanges: { atMost: 0 }', 'leaderChanges: { atLeast: 1, during: cut }'],
    says: 'the number of elections after the first, in the measured time or during the fault, is within these bounds',
  },
  termsWithoutLeader: {
    examples: ['termsWithoutLeader: { atLeast: 1 }'],
    says: 'the number of terms that had a candidate but no winner is within these bounds',
  },
  ballotsOutbid: {
    examples: ['ballotsOutbid: { atLeast: 5 }'],
    says: 'in basic Paxos, the number of ballots preempted by a higher ballot is within these bounds',
  },
  writeLatency: {
    examples: ['writeLatency: { p50: { atLeast: 2s }, during: slow }'],
    says: '`p50`, `p99` or `max` of the [latency](measures.md#what-clients-experienced) is within `atLeast` and `atMost`, in the measured time or during the fault. At least one write must be due',
  },
  snapshotsInstalled: {
    examples: ['snapshotsInstalled: { atLeast: 3 }'],
    says: 'the number of snapshots that nodes installed from other nodes is within these bounds; `during` also applies',
  },
  acknowledgedWritesLost: {
    examples: ['acknowledgedWritesLost: 0'],
    says: 'every acknowledged write is on a quorum of disks, either as a log entry or in a snapshot',
  },
  logCompacted: {
    examples: ['logCompacted: true'],
    says: 'every node has a snapshot and has compacted its log',
  },
  acknowledged: {
    examples: ['acknowledged: 10', 'acknowledged: 90%'],
    says: 'at least this number of operations succeeded in the run, or this percentage of those that were due in the measured time',
  },
  noFinding: {
    examples: ['noFinding: true'],
    says: 'no rule is violated, the client history is linearizable, and no verdict is unknown. On a real system, this leaves out the rules that it cannot show and the keys that an outside client changed',
  },
  finding: {
    examples: ['finding: lease-and-read-index', 'finding: any'],
    says: 'this [rule](checks.md) is violated, or at least one rule in a list. Any other violation fails the run',
  },
  unavailableShare: {
    examples: ['unavailableShare: { atLeast: 7%, atMost: 15% }'],
    says: 'with [many groups](#many-raft-groups): the largest share of the ranges that were in an outage at once is within these bounds',
  },
  rangesRecoverWithin: {
    examples: ['rangesRecoverWithin: 10s'],
    says: 'with many groups: every outage of a range ended within this time',
  },
  gaps: { examples: ['gaps: 0'], says: 'nothing is missing from the trace' },
  memoryUnder: {
    examples: ['memoryUnder: 750 MB'],
    says: 'no process ever used this much memory; always met in the simulation and on systems that do not report memory use',
  },
};
