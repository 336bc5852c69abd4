# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A proposer restarts (Basic Paxos)
group: Planted bugs
description: >-
  n1 loses power while it proposes a value, and the value reaches n2. n1 restarts, cannot reach n2, and
  proposes a different value with n3. Look at the ballots of n1.
bug: ballot-reused

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    # Timers are effectively off, so only the steps cause messages and nothing is retransmitted.
    heartbeatMs: 300000
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false

steps:
  - partition: { links: between n1 and n3 }
    as: cut
  - hold: { on: n2>n1, messages: Promise }
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: 1 message held on n1
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n1, kept: 0 }
  - release: { on: n1 }
  - wait: n1 is down
  - wait: slot 1 durable on n2
  - get: { key: x, read: stale, node: n3 }

  - partition: { links: between n1 and n2 }
  - heal: cut
  - restart: n1
  - wait: everybody is connected
  - put: { key: x, value: 2, node: n1, outcome: ok }
  - end: run

expect:
  - finding: one-value-a-ballot
