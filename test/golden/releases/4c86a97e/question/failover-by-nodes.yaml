format: quorum-lab/experiment
version: 1
title: How does failover change with nodes?
description: >-
  All nodes, 20 ms apart (round trip), with the Raft paper's timers.
  Each trial kills the leader under 20 writes per second, and measures until the next commit.

scenario:
  cluster: { nodes: <nodes>, profile: raft-paper, awaitLeader: false }
  steps:
    - delay: { on: all, by: 10ms }
    - wait: a leader
    - workload: { perSecond: 20 }
    - { after: 4 to 5 heartbeats, kill: leader }
    - wait: leader elected
    - wait: 2 operations acknowledged
    - end: run

grid:
  nodes: [3, 5]
trials: 30
quantiles: [50, 90]
traces: none
measures: [leaderless, election, splitVotes]
