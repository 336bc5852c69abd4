/** The definition of each measure, used to generate the table in the manual. */
export const MEASURE_DEFINITIONS = {
  leaderless: 'from the last time a leader could commit to the next commit by any node',
  election:
    'from the last time a leader could commit until a new leader is elected: `detection` plus `campaign`',
  detection: 'from the loss of the leader until the first node becomes a candidate',
  campaign: 'from the first candidacy until a leader is elected',
  firstCommit:
    "from the new leader's election until its commit index first advances, if there is anything to commit",
  downtime:
    'the longest wait between two acknowledgements around the election, counting only time in which an operation was in flight',
  outage:
    'from the loss of the leader (in basic Paxos, from the last fault) until an operation that started afterwards is acknowledged',
  splitVotes:
    'terms of that election with two or more candidates and no winner; `splitVoteRate` is the fraction of trials with at least one',
  termsWithoutLeader: 'terms of that election with at least one candidate and no winner',
  commitLatency: 'the median time in a trial from when a write was scheduled to its reply',
  commitLatencyP99: 'the 99th percentile of the same times',
  throughput: 'acknowledged writes per second',
  lostWrites:
    "acknowledged writes that are in neither the last leader's log nor its snapshot; basic Paxos uses the log of the server with the highest commit index",
  messagesPerCommand: 'messages between servers, including replies',
  bytesPerCommand: 'the size of those messages',
  syncsPerCommand:
    'synchronous disk writes (one `fsync` each) on all servers; with a leader, only those that changed a log',
  ballotsPerDecision: 'ballots started; with a leader, one for each attempt to become leader',
  proposers:
    'servers that proposed commands that were chosen; a command that a new leader proposes again counts for its original proposer',
  electedBehind:
    'committed entries that the next leader lacked when it became a candidate; in Raft, a node that lacks any cannot win',
  messagesPerHeartbeat: 'empty `AppendEntries` messages and their replies, per heartbeat interval',
  bytesPerHeartbeat: 'the size of those messages',
  messagesPerDecision: 'all other replication messages',
  bytesPerDecision: 'the size of those messages',
  messagesPerElection:
    'vote or promise requests and their replies, from the loss of the leader up to the term that the next leader won, including terms with split votes',
  bytesPerElection: 'the size of those messages',
  messagesPerLeaderChange:
    'the election messages plus the catch-up messages that the next leader needed; in Paxos these can be many, because any node may win',
  bytesPerLeaderChange: 'the size of those messages',
  electionRoundTrips: 'from the election timeout until the last new leader is elected',
  recoveryRoundTrips: "from the election timeout until that leader's first commit",
  commitRoundTrips:
    "the median in a trial, from a client's request to its reply, not counting the round trip between the client and the leader",
  toleratedFailures:
    'the largest number of servers that were down for the whole duration of an acknowledged write',
  catchUp:
    'from the end of the last fault, or the restart of the last server that was down, until every server running at the end has applied all entries committed by then',
  staleness:
    'the longest time from the commit of the first entry that a stale read missed to the reply to that read',
  syncsPerDecision: 'synchronous disk writes on all servers',
  logSyncsPerDecision: 'the synchronous disk writes that changed a log, not only a vote or a promise',
  snapshots: 'the number of snapshots that the servers saved',
  entriesPerSnapshot: 'the average number of entries between two snapshots on one server',
  logGaps:
    'times that a server accepted an entry while lacking the previous one, which is normal in Paxos; filling a gap later does not count',
  slotsRecovered:
    'slots that a new leader proposed again because it could not know whether they were chosen; always 0 in Raft',
  noOps:
    'in Raft, the first entry of each leader; in Paxos, one for each slot in which no server had accepted a value',
  redirections: 'requests that a server rejected with a redirect to the leader',
} as const;

export type MeasureId = keyof typeof MEASURE_DEFINITIONS;
