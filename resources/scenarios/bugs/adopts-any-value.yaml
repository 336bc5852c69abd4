# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two values for one slot (Paxos)
group: Planted bugs
description: >-
  Only n1 has accepted its value for slot 1. n2 and n3 have chosen a different value in a later ballot. Then
  n2 crashes, and n3 asks n1 what it has accepted. Look at which value n3 proposes, and whether the other
  value was acknowledged to a client.
bug: adopts-any-value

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
  - partition: { isolate: n1 }
    as: cut
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: slot 1 durable on n1

  - campaign: n2
  - wait: n2 is leader
  - put: { key: x, value: 2, node: n2, outcome: ok }

  - kill: n2
  - heal: cut
  - campaign: n3
  - wait: n3 is leader
  - get: { key: x, node: n3 }
  - end: run

expect:
  - finding: safe-value
