/**
 * The definition of each measure (a quantity that experiments can report), used to generate the table in the
 * manual.
 */
const ONE_GROUP_DEFINITIONS = {
  unavailable:
    'the total time in [outages](#outages-and-failovers) in the measured time. 0 is a result. With many groups, it is the time in which any range had an outage',
  leaderless:
    'the time from when a leader could last commit until the next commit by any node. If a new leader ends this outage, it is a failover',
  election:
    'the time from when a leader could last commit until the first new leader is elected; equal to `detection` plus `campaign`',
  detection:
    'the time from the loss of the leader until the first node becomes a candidate or, with PreVote, starts the pre-vote that leads to a candidacy',
  campaign: 'the time from the first candidacy until a leader is elected',
  firstCommit:
    'the rest of `leaderless`: the time from that election until the next commit, if there is anything to commit',
  downtime: 'the [longest wait](#what-clients-experienced) of a read or a write',
  outage:
    'the time from the loss of the leader until an operation that started afterwards is acknowledged. In basic Paxos, it starts with the last outage or, without one, with the first fault',
  splitVotes:
    'the number of terms in the election that had two or more candidates and no winner; `splitVoteRate` is the fraction of trials with at least one such term',
  termsWithoutLeader: 'the number of terms in the election that had at least one candidate and no winner',
  leaderChanges:
    'the number of elections after the first in the measured time, including a transfer and the re-election of the same node in a higher term. 0 is a result, but a trial with a failed step has none. `leaderChangeRate` is the fraction of trials with at least one',
  commitLatency: 'the median [latency](#what-clients-experienced) of the writes of one trial',
  commitLatencyP99: 'the 99th percentile of those latencies',
  writeLatency: 'another name for `commitLatency`, which also works with many groups',
  writeLatencyP99: 'the 99th percentile of the times that `writeLatency` uses',
  readLatency: 'the same as `writeLatency`, for reads',
  readLatencyP99: 'the 99th percentile of the times that `readLatency` uses',
  throughput: 'the writes acknowledged per second while a workload ran',
  lostWrites:
    'the number of acknowledged writes that were overwritten, or that no disk holds at the end. It is the number that `run` and Summary give',
  clusterMessages:
    'the messages between nodes per second of the measured time, without the wait for the first leader. With many groups, it covers the whole trial, and includes the heartbeats between nodes',
  messagesPerCommand: 'the number of messages between nodes, including replies',
  bytesPerCommand: 'the total size of the messages that `messagesPerCommand` counts',
  syncsPerCommand:
    'the number of fsyncs on all nodes. In protocols with a leader, only fsyncs that changed a log are counted',
  ballotsPerDecision:
    'the number of ballots started. In protocols with a leader, each attempt to become leader counts as one',
  proposers:
    'the number of nodes whose proposed commands were chosen. A command that a new leader proposes again counts for its original proposer',
  electedBehind:
    'the number of committed entries that the next leader was missing when it became a candidate; in Raft, a node that is missing any cannot win',
  messagesPerHeartbeat:
    'the number of empty `AppendEntries` messages and their replies per heartbeat interval',
  bytesPerHeartbeat: 'the total size of the messages that `messagesPerHeartbeat` counts',
  messagesPerDecision: 'the number of replication messages other than heartbeats',
  bytesPerDecision: 'the total size of the messages that `messagesPerDecision` counts',
  messagesPerElection:
    'the number of vote or promise requests and their replies, from the loss of the leader (or the candidacy that deposed it) up to the term of the next leader, including terms with split votes and replies that are sent after that leader has won',
  bytesPerElection: 'the total size of the messages that `messagesPerElection` counts',
  messagesPerLeaderChange:
    'the number of election messages, plus the messages that the next leader needed to catch up. Paxos may need many catch-up messages, because a lagging node can win',
  bytesPerLeaderChange: 'the total size of the messages that `messagesPerLeaderChange` counts',
  electionRoundTrips:
    'round trips from the election timeout until the new leader is elected; if there were several elections, the last one counts',
  recoveryRoundTrips: "round trips from the election timeout until the new leader's first commit",
  commitRoundTrips:
    "the median number of round trips from a client's request to its reply, not counting the round trip between the client and the leader",
  toleratedFailures: 'the largest number of nodes that were down while a write was sent and acknowledged',
  catchUp:
    'the time until all running nodes have applied every entry that was committed when the last fault ended or the last node restarted',
  staleness:
    'how outdated the stalest read was: the time from the commit of the first entry that it missed until its reply. A trial without stale reads counts its other reads, which miss only an entry that was committed before they were sent',
  syncsPerDecision: 'the number of fsyncs on all nodes',
  logSyncsPerDecision:
    'the number of fsyncs that changed a log; those that stored only a vote or a promise are excluded',
  snapshots: 'the number of snapshots that the nodes saved',
  entriesPerSnapshot: 'the average number of entries between two snapshots on one node',
  logGaps:
    'how often a node accepted an entry without having the previous one, which is normal in Paxos. Filling a gap later is not counted',
  slotsRecovered:
    'the number of slots that a new leader proposed again because it could not know whether they were chosen; always 0 in Raft',
  noOps:
    'the number of entries without a command. Raft writes one for each new leader, and Paxos one for each slot in which no node had accepted a value',
  redirections: 'the number of requests that a node redirected to the leader',
} as const;

/** The measures of a cluster with many Raft groups. */
const GROUP_DEFINITIONS = {
  unavailableShare: 'the largest share of the ranges that had an outage at the same time',
  affectedRanges: 'the number of ranges with at least one outage',
  medianRecovery: 'the median length of the outages of the ranges. A trial without an outage has no value',
  lastRecovery:
    'the length of the longest outage of a range. If a range does not recover, the trial counts as timed out. A trial without an outage has no value',
} as const;

export const MEASURE_DEFINITIONS = { ...ONE_GROUP_DEFINITIONS, ...GROUP_DEFINITIONS };

export type OneGroupMeasureId = keyof typeof ONE_GROUP_DEFINITIONS;
export type GroupMeasureId = keyof typeof GROUP_DEFINITIONS;
export type MeasureId = OneGroupMeasureId | GroupMeasureId;
