# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Power loss with lying disks
group: Disks
description: >-
  Every disk reports a successful fsync before the data is durable. When all machines lose power at once,
  acknowledged writes are lost. Look at the violations in Checks.

cluster:
  nodes: 3
  profile: raft-paper

workload:
  clients: 4
  perSecond: 100
  valueBytes: 100

steps:
  - lyingDisk: all
  - wait: { operations: 300 }
  # Each node loses power at its next disk commit. For the last node, that is when it starts an election.
  - powerLoss: { node: all, kept: 0 }
  - wait: n1 is down
  - wait: n2 is down
  - wait: n3 is down
  - workload: { clients: 0 }
  - heal: all
  - expect:
      - leaderWithin: 10s
  - workload: { clients: 2 }
  - wait: { operations: 50 }
  - end: run

expect:
  - finding: any
