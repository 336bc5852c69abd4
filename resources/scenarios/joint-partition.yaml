# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Joint consensus under a partition
group: Membership
description: >-
  Two of five voters are being replaced, and the network is partitioned during the joint configuration. One
  side has a majority of the old voters, and the other a majority of the new voters. Joint consensus needs
  both, so neither side can commit. Watch writes stop, and resume when the partition heals.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 400, max: 800 }
    preVote: true
    checkQuorum: true

workload:
  clients: 4
  perSecond: 50

steps:
  - transfer: n3
  - add: [{ node: n6 }, { node: n7 }]
  - promote: [n6, n7]
    remove: [n1, n2]
    transition: joint-explicit
  - wait: configuration is joint
  - partition: { groups: [[n1, n2, n3, n4], [n5, n6, n7]] }
    for: 3s
    as: cut
  - when: cut is over
    expect:
      - leaderWithin: 5s
      - commitWithin: 5s
  - leave: joint
  - expect:
      - writesGoOn: { for: 1s, atLeast: 20 }
      - configuration: { voters: [n3, n4, n5, n6, n7] }
  - end: run

expect:
  - writesStop: { during: cut }
  - acknowledgedWritesLost: 0
  - noFinding: true
