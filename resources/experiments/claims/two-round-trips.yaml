# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Two round trips
says: >-
  Electing a leader takes at most two round trips, and agreeing on a value takes two.
where: Raft and Paxos compared
how: >-
  Every message between nodes takes 10 ms, and the leader of five nodes is killed (basic Paxos has no
  leader to kill). Round trips are counted along the causal chain in the trace, as half the number of messages
  that had to arrive in sequence. The round trip between the client and its node is not included.
comment: >-
  A leader collects its promises or votes once, for all future entries, so a write takes one round trip in
  both Raft and Paxos. Without a leader it takes two: for every write in basic Paxos, and once per leader
  change in the other protocols.

experiments:
  rounds:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: <protocol.runs>, options: <protocol.options> }
      workload: { clients: 1 }
      steps:
        - delay: { on: all, by: 10ms }
        - wait: 20 operations acknowledged
        - after: 2 to 3 heartbeats
          kill: leader
        - wait: leader elected
        - wait: 20 operations acknowledged
        - end: run
    grid:
      protocol:
        raft: { runs: raft, options: {} }
        'raft, PreVote': { runs: raft, options: { preVote: true } }
        paxos: { runs: paxos, options: {} }
    trials: 15
    measures: [commitRoundTrips, electionRoundTrips, recoveryRoundTrips, commitLatency, campaign]
  leaderless:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: basic-paxos }
      workload: { clients: 1 }
      steps:
        - delay: { on: all, by: 10ms }
        - wait: 20 operations acknowledged
        - end: run
    trials: 10
    measures: [commitRoundTrips, commitLatency]

figures:
  - text: Round trips per write with a stable leader
    measure: commitRoundTrips
    is: 2
    elseOnlyWhen: there is no stable leader, because with one a write takes a single round trip
  - text: Round trips per write in basic Paxos
    of: leaderless
    measure: commitRoundTrips
    is: 2
  - text: Round trips per election
    measure: electionRoundTrips
    is: { atMost: 2 }
  - text: Round trips from having no leader to a commit
    measure: recoveryRoundTrips
    is: { atMost: 2 }
    elseOnlyWhen: PreVote, which adds a round trip, is off
  - { text: Median write latency, measure: commitLatency }
  - { text: Median write latency in basic Paxos, of: leaderless, measure: commitLatency }
  - { text: Median time from the first candidate to the new leader, measure: campaign }
