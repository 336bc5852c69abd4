# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two values for one slot (Basic Paxos)
group: Planted bugs
description: >-
  n1 is the only node to accept its own value, and then crashes. n2 and n3 choose a different value, and n2
  crashes. n1 restarts and gets a command for the same slot. Look at what n3 reports to n1, and at what n1
  proposes.
bug: adopts-any-value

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
  - loss: { on: [n1>n2, n1>n3], messages: Accept, share: 100% }
    as: lost
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: slot 1 durable on n1
  - kill: n1
  - heal: lost

  - loss: { on: [n2>n1, n2>n3], messages: Chosen, share: 100% }
  - put: { key: x, value: 2, node: n2, outcome: ok }
  - kill: n2
  - restart: n1
  - wait: everybody is connected
  - put: { key: y, value: 1, node: n1, outcome: ok }
  - end: run

expect:
  - finding: safe-value
