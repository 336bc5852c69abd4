/** The definition of each measure, used to generate the table in the manual. */
export const MEANINGS = {
  leaderless: 'from the last moment at which a leader could commit to the next commit by anybody',
  election: 'from the same moment until another leader took office: `detection` and `campaign` together',
  detection: 'until the first candidacy after the loss',
  campaign: 'from there until a leader took office',
  firstCommit:
    "from the new leader's taking office until its commit index first rose, if there was anything to commit",
  downtime:
    'the longest wait between two acknowledgements around the election, counting only time in which an operation was in flight',
  outage:
    'from the loss until an operation that was begun after it was acknowledged; where nobody leads, from the last fault on',
  splitVotes:
    'terms of that election in which two or more stood and nobody won; `splitVoteRate` is the share of trials with any',
  termsWithoutLeader: 'terms of that election in which somebody stood and nobody won',
  commitLatency: 'from when a write was due to its answer, the median in a trial',
  commitLatencyP99: 'its 99th percentile',
  throughput: 'so many of these writes a second',
  lostWrites:
    "acknowledged writes that are neither in the last leader's log nor behind a snapshot of it; where nobody leads, the log is that of the server that knows most as committed",
  messagesPerCommand: 'messages between servers, answers among them',
  bytesPerCommand: 'their size',
  syncsPerCommand:
    'writes to disk that were waited for (one `fsync` each), of all servers; under a leader, those that changed a log',
  ballotsPerDecision: 'ballots that were begun; under a leader, one for each attempt to lead',
  proposers:
    'servers that proposed commands which were chosen; what a new leader proposes again is still of the one who proposed it first',
  electedBehind:
    'committed entries that the next leader lacked when it stood; in Raft nobody who lacks one can win',
  messagesPerHeartbeat:
    '`AppendEntries` without entries and their answers, for each time that a heartbeat was due',
  bytesPerHeartbeat: 'their size',
  messagesPerDecision: 'the other messages of replication',
  bytesPerDecision: 'their size',
  messagesPerElection:
    'requests for votes or promises and their answers since the last loss, up to the term that the next leader won; where votes were split, all of them',
  bytesPerElection: 'their size',
  messagesPerLeaderChange:
    'the same, and what the next leader was taught before it could lead: in Paxos that can be much, because anybody may win',
  bytesPerLeaderChange: 'their size',
  electionRoundTrips: "from a timer's end to the last new leader's taking office",
  recoveryRoundTrips: 'on to its first commit',
  commitRoundTrips:
    "from a client's call to its answer, the median in a trial; the way from the client to the leader and back comes on top",
  toleratedFailures: "the most servers that were down from a write's call to its answer",
  catchUp:
    'from the end of the last fault, or the start of the last server that was down, until every server that runs at the end had applied what was committed by then',
  staleness:
    'the longest time from the commit of the first entry that a stale read did not know to its answer',
  syncsPerDecision: 'writes to disk that were waited for, of all servers',
  logSyncsPerDecision: 'those of them that changed a log, and not a vote or a promise alone',
  snapshots: 'how many the servers saved',
  entriesPerSnapshot: 'on one server, on the average',
  logGaps:
    'places where a server took an entry and lacked the one before it: usual in Paxos; what comes later into such a gap makes none',
  slotsRecovered:
    'slots that a new leader proposed again, because nobody could say whether they were chosen; in Raft there are none',
  noOps:
    'in Raft the first entry of each leader, in Paxos one for each slot that nobody had accepted anything for',
  redirections: 'requests that a server refused because another one leads, and said which',
} as const;

export type MeasureId = keyof typeof MEANINGS;
