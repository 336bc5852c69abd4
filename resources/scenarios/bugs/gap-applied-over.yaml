# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A lost message (Paxos)
group: Planted bugs
description: >-
  n3 misses the first of two values. The second message tells it that the first is chosen. Look at what n3 has
  in slot 1, and at what a client reads from it.
bug: gap-applied-over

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
  - wait: ballot 101 reached on n3
  - loss: { on: n1>n3, messages: Accept, share: 100% }
    as: lossy
  - put: { key: x, value: 1, outcome: ok }
  - heal: lossy
  - put: { key: y, value: 1, outcome: ok }
  - wait: slot 1 applied on n3
  - get: { key: x, read: stale, node: n3 }
  - end: run

expect:
  - finding: state-machine-safety
