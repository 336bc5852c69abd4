# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Bridge partition, without CheckQuorum
group: Partitions
description: >-
  Two halves of the cluster can communicate only through n3, which reaches every node. The half without a leader
  elects one with the vote of n3. The other leader sees the higher term and steps down, and then its half does
  the same. Watch the term keep rising, with some writes succeeding between elections.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    checkQuorum: false

workload:
  clients: 2
  perSecond: 20

steps:
  # If the bridge were the leader, the partition would have no effect.
  - transfer: n1
  - after: 500ms
    partition: { bridge: n3 }
    for: 5s
    as: bridge
  - when: bridge is over
    expect:
      - leaderWithin: 5s
      - commitWithin: 5s
  - end: run

expect:
  # The changes stop if the bridge itself is elected, because it reaches every node.
  - leaderChanges: { atLeast: 1, during: bridge }
  - acknowledgedWritesLost: 0
  - noFinding: true
