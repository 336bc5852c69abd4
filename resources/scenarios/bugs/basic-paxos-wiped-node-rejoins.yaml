# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An empty disk under an old name (Basic Paxos)
group: Planted bugs
description: >-
  n1 and n2 choose a value that n3 misses. n2 loses its disk and restarts under the same name, n1 is isolated,
  and n3 gets a command. Look at the disk of n2, and at which promises n3 counts.
bug: wiped-node-rejoins

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    # Timers are effectively off, so only the steps cause messages and nothing is retransmitted.
    heartbeatMs: 300000
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false

engines: [process]

steps:
  - partition: { isolate: n3 }
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - wipedDisk: n2
  # n2 may refuse to start, in which case it stays down.
  - heal: all
    refused: allowed
  - partition: { isolate: n1 }
    as: cut
  - wait: everybody is connected
  - put: { key: x, value: 3, node: n3, awaited: false }
  - wait: slot 1 durable on n3 or n2 is down
  - heal: cut
  - end: run

expect:
  - finding: safe-value
