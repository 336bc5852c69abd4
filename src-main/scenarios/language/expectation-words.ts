/** Reference text for the manual that says when each expectation is met. */
import type { Expectation } from './expectation.ts';
import type { Explained } from './step-words.ts';

export const EXPECTATION_WORDS: Readonly<Record<Exclude<keyof Expectation, 'under'>, Explained>> = {
  leader: { examples: ['leader: any', 'leader: n2'], says: 'somebody leads, or the node named' },
  leaderWithin: { examples: ['leaderWithin: 2s'], says: 'somebody leads so soon from now' },
  noLeader: {
    examples: ['noLeader: 2s', 'noLeader: { for: 2s, among: [n1, n2] }'],
    says: 'for so long nobody, or none of these, leads or is elected',
  },
  noLeaderChange: {
    examples: ['noLeaderChange: 5s', 'noLeaderChange: { during: cut }'],
    says: 'for so long nobody is elected',
  },
  commitWithin: {
    examples: ['commitWithin: 10s'],
    says: 'something is committed and acknowledged so soon from now',
  },
  writesStop: {
    examples: ['writesStop: 2s', 'writesStop: { during: cut, after: 1s }'],
    says: 'no write is acknowledged; reads do not count. Writes in flight get half a second to finish, or `after`',
  },
  writesGoOn: {
    examples: ['writesGoOn: { for: 2s, atLeast: 20 }', 'writesGoOn: { during: cut, atLeast: 20 }'],
    says: 'at least `atLeast` writes are acknowledged (1 by default); reads do not count',
  },
  that: { examples: ['that: n2 is leader'], says: 'the condition comes about' },
  log: { examples: ['log: { node: n2, terms: [1, 1, 4] }'], says: 'the node’s entries are of these terms' },
  logsIdentical: {
    examples: ['logsIdentical: true'],
    says: 'all members that run hold the same log; at the end the clients are stopped for it',
  },
  nodeDown: {
    examples: ['nodeDown: { node: n3, saying: damaged }'],
    says: 'it is down, and its last sentence holds these words',
  },
  configuration: {
    examples: ['configuration: { voters: [n1, n2, n3], learners: [n4] }'],
    says: 'these are the voters and learners of the last committed configuration',
  },
  newLeaderWithin: {
    examples: ['newLeaderWithin: 2s'],
    says: 'a leader was replaced, and never later than this',
  },
  leaderChanges: {
    examples: ['leaderChanges: { atMost: 0 }', 'leaderChanges: { atLeast: 1, during: cut }'],
    says: 'so many elections after the first',
  },
  termsWithoutLeader: {
    examples: ['termsWithoutLeader: { atLeast: 1 }'],
    says: 'so many terms in which somebody stood and nobody won',
  },
  ballotsOutbid: {
    examples: ['ballotsOutbid: { atLeast: 5 }'],
    says: 'in basic Paxos: so many ballots that a higher one stopped',
  },
  acknowledgedWritesLost: {
    examples: ['acknowledgedWritesLost: 0'],
    says: 'a quorum of the disks holds every acknowledged write, as an entry or in the state behind a snapshot',
  },
  logCompacted: {
    examples: ['logCompacted: true'],
    says: 'every member has a snapshot, and its log begins later than the first entry',
  },
  noFinding: {
    examples: ['noFinding: true'],
    says: 'no rule is broken, the clients’ history is linearizable, and neither is unknown',
  },
  finding: {
    examples: ['finding: lease-and-read-index', 'finding: any'],
    says: 'this [rule](checks.md) is broken, or of a list one at least. Every other finding fails the run',
  },
  gaps: { examples: ['gaps: 0'], says: 'nothing is missing from the trace' },
  memoryUnder: {
    examples: ['memoryUnder: 750 MB'],
    says: 'no process of the run ever held so much memory; met in the simulation, and where a system does not tell',
  },
};
