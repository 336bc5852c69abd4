# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Clients write through every node
group: Ballots
description: >-
  Basic Paxos has no leader. Three clients write, each through its own node, and every node proposes for its
  client. They often compete for the same slot: one wins, and the others back off and take the next slot. When
  n3 crashes, the other nodes continue without an election.

cluster:
  nodes: 3
  protocol: basic-paxos
  profile: raft-paper

workload:
  # Without a rate, the clients write at the same time, so their nodes compete.
  clients: 3
  keys: 20

steps:
  - wait: { operations: 60 }
  - kill: n3
    as: crash
  - wait: { operations: 60 }
  - heal: crash
  - workload: { clients: 0 }
  - wait: everybody is caught up
  - end: run

expect:
  - writesGoOn: { during: crash, atLeast: 50 }
  - ballotsOutbid: { atLeast: 1 }
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
