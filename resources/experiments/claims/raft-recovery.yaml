# yaml-language-server: $schema=../../schemas/claim.schema.json
format: quorum-lab/claim
version: 1
title: Recovery from a leader crash
says: >-
  Raft recovers from the crash of its leader in one election timeout of 150 to 300 ms, plus one round trip.
where: Failures
how: >-
  The leader of three nodes is killed at a random point in its heartbeat interval, with election timeouts of
  150 to 300 ms and a heartbeat every 75 ms. The experiment measures the time until a client is served again,
  with and without writes before the crash. A round trip on this machine takes well under a millisecond. In a
  second experiment, Raft and Paxos lose the leader of five nodes, with and without two lagging followers.
comment: >-
  Paxos recovers as fast as Raft when all surviving nodes are up to date. In Raft, a lagging node starts
  elections that it cannot win. In Paxos it wins, but must first fetch what it is missing.

experiments:
  crash:
    engine: process
    scenario:
      cluster: { nodes: 3, profile: raft-paper }
      workload: { clients: <before> }
      steps:
        - wait: everybody is connected
        - after: 2 to 3 heartbeats
          kill: leader
        - workload: { clients: 4 }
        # The old leader's last answers can arrive after its crash, and must not end the trial.
        - wait: leader elected
        - wait: 20 operations acknowledged
        - end: run
    grid: { before: { writing: 4, idle: 0 } }
    trials: 20
    measures: [outage, election, detection, campaign, firstCommit, splitVotes]
  behind:
    scenario:
      cluster: { nodes: 5, profile: raft-paper, protocol: <protocol>, awaitLeader: false }
      steps:
        - campaign: n1
        - wait: n1 is leader
        - wait: everybody is caught up
        - workload: { clients: 4 }
        - wait: 20 operations acknowledged
        - after: 0 to 1 heartbeats
          delay: { on: [n1>n4, n1>n5], by: <behind> }
        - wait: 8 operations acknowledged
        - kill: n1
        - wait: 10 operations acknowledged
        - end: run
    grid: { behind: { nobody: 0ms, two of four: 5s }, protocol: [raft, paxos] }
    trials: 50
    measures: [outage, termsWithoutLeader, electedBehind, bytesPerLeaderChange]

figures:
  - text: Median time until a request succeeds
    measure: outage
    is: { atLeast: 140, atMost: 320 }
    elseOnlyWhen: >-
      clients are writing before the crash; otherwise the election timers have been running since the last
      heartbeat
  - text: Crashes after which a request succeeds within 320 ms
    measure: outage
    shareWithin: { atMost: 320 }
    is: { atLeast: 90 }
    elseOnlyWhen: there is no split vote, which costs another timeout
  - { text: Median time until a follower starts an election, measure: detection }
  - { text: Median time from the start of the election to a new leader, measure: campaign }
  - { text: Median time from the new leader to its first commit, measure: firstCommit }
  - { text: 'Median time until a request succeeds, with lagging followers', of: behind, measure: outage }
  - {
      text: Mean number of terms or ballots without a leader,
      of: behind,
      measure: termsWithoutLeader,
      take: mean,
    }
  - {
      text: Mean number of entries that the new leader was missing,
      of: behind,
      measure: electedBehind,
      take: mean,
    }
  - { text: Mean bytes sent per leader change, of: behind, measure: bytesPerLeaderChange, take: mean }
