# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An empty disk under an old name
group: Planted bugs
description: >-
  n1 and n2 have committed a write that n3 missed. n2 loses its disk and is restarted, and n3 starts an
  election. Look at which node votes for n3, and at what that node knows.
bug: wiped-node-rejoins

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # Timers are effectively off, so n3 does not catch up.
    heartbeatMs: 300000
    # With no initial no-op, the write is the first entry under every protocol.
    termStartNoOp: false
    clientSessions: false

engines: [process]

steps:
  - campaign: n1
  - wait: n1 is leader
  - wait: term 1 reached on n3
  - partition: { isolate: n3 }
  - put: { key: x, value: 1, outcome: ok }
  - wipedDisk: n2
  # n2 may refuse to start, in which case it stays down.
  - heal: all
    refused: allowed
  - partition: { isolate: n1 }
    as: cut
  - wait: everybody is connected
  - campaign: n3
  - wait: n3 is leader or n2 is down
  - heal: cut
  - get: { key: x, node: n3 }
  - end: run

expect:
  - { finding: leader-completeness, under: raft }
  - { finding: safe-value, under: paxos }
