# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: The leader's disk is full
group: Disks
description: >-
  The leader runs out of disk space. A node that cannot write cannot guarantee anything, so it reports the
  error and stops, and another node becomes the leader. When space is available again, it restarts from its
  own disk.
engines: [process]

cluster:
  nodes: 3
  profile: raft-paper

workload:
  clients: 4
  perSecond: 100
  valueBytes: 200

steps:
  - wait: { operations: 100 }
  - let: { $full: leader }
  - fullDisk: $full
    as: full
  - expect:
      - nodeDown: { node: $full, saying: full }
  - expect:
      - leaderWithin: 5s
      - writesGoOn: { for: 1s, atLeast: 20 }
  - heal: full
  - wait: $full is caught up
  - end: run

expect:
  - leaderChanges: { atLeast: 1 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
