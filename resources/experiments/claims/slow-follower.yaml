# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: A slow follower
says: 'Leader continues; matches log of slower follower at own pace. If follower is too far behind: snapshot transfer accelerates.'
where: 'Failure Scenarios, Scenario 3: Slow follower'
how: >-
  Writes with and without 50 ms on every message of one follower. And a follower that was down while 10,000 entries were written: how long it takes to apply what
  it missed, from the log entry by entry, or from a snapshot.

experiments:
  latency:
    scenario:
      cluster: { nodes: 3, profile: raft-paper, awaitLeader: false }
      steps:
        - campaign: n1
        - delay: { on: of n3, by: <follower> }
        - workload: { clients: 4 }
        - wait: { operations: 200 }
        - end: run
    grid: { follower: { well: 0ms, slow: 50ms } }
    trials: 10
    measures: [commitLatency, commitLatencyP99]
  catch-up:
    engine: process
    scenario:
      engines: [process]
      cluster: { nodes: 3, profile: raft-paper, options: { snapshotEveryEntries: 0, snapshotKeepEntries: 0 } }
      steps:
        - let: { $slow: follower }
        - kill: $slow
        - workload: { clients: 64 }
        - wait: { operations: 10000 }
          within: 2m
        - workload: { clients: 0 }
        - snapshot: <from>
        - restart: $slow
        - wait: $slow is caught up
        - end: run
    # A snapshot on the remaining follower has no effect. What matters is whether the leader still has the
    # entries.
    grid: { from: { log: follower, snapshot: leader } }
    trials: 5
    measures: [catchUp]

figures:
  - text: From a write to its answer with a slow follower
    of: latency
    measure: commitLatency
    timesThat: { follower: well }
    is: { atMost: 1.2 }
  - { text: 'From a write to its answer, median', of: latency, measure: commitLatency }
  - { text: 'The same, 99th percentile', of: latency, measure: commitLatencyP99 }
  - { text: 'Until the follower had caught up, median', of: catch-up, measure: catchUp }
  - text: Catching up from a snapshot, against the log
    of: catch-up
    measure: catchUp
    timesThat: { from: log }
    is: { atMost: 1 }
    elseOnlyWhen: the follower lacks so many entries that replaying them takes longer than the snapshot
