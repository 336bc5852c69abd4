# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A leader restarts (Paxos)
group: Planted bugs
description: >-
  n1 proposes a value, which reaches n2, and loses power before it has stored anything about it. It restarts,
  becomes the leader again with the promise of n3, and proposes a different value. Look at the numbers of its
  two ballots, and at what it proposes in each.
bug: ballot-reused

cluster:
  nodes: 3
  profile: raft-paper
  protocol: paxos
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # Timers are effectively off, so only the steps cause messages.
    heartbeatMs: 300000
    clientSessions: false

steps:
  - campaign: n1
  - wait: n1 is leader
  - partition: { links: between n1 and n3 }
    as: cut
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n1, kept: 0 }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: n1 is down
  - wait: slot 1 durable on n2

  - partition: { links: between n1 and n2 }
  - heal: cut
  - restart: n1
  - wait: everybody is connected
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 2, node: n1, outcome: ok }
  - end: run

expect:
  - finding: one-value-a-ballot
