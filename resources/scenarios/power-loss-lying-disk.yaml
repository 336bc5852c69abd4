# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Power loss, disks that lie
group: Disks
description: >-
  Every disk says that it has synced what it has not. When all machines lose power at once, writes that clients were told of are gone. Look for what was found.

cluster:
  nodes: 3
  profile: raft-paper

workload:
  clients: 4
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
