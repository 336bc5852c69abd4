# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Power loss with honest disks
group: Disks
description: >-
  All three machines lose power under load, each right after a disk commit, and lose any data that was not yet
  synced. Every acknowledged write had been synced to disk, so none is lost.

cluster:
  nodes: 3
  profile: raft-paper

workload:
  clients: 4
  perSecond: 100
  valueBytes: 100

steps:
  - wait: { operations: 200 }
  # Half of the unsynced bytes survive.
  - powerLoss: { node: leader, kept: 0.5 }
    as: first
  - wait: 100 operations acknowledged
  - heal: first
  - wait: everybody is caught up
  # Each node loses power at its next disk commit. For the last node, that is when it starts an election.
  - powerLoss: { node: all, kept: 0 }
  - wait: n1 is down
  - wait: n2 is down
  - wait: n3 is down
  - heal: all
  - wait: { operations: 200 }
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
