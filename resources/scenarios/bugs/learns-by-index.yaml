# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An old leader catches up (Paxos)
group: Planted bugs
description: >-
  Only n1 has accepted its value for slot 1, and n2 and n3 choose a different one. Then n2 tells n1 up to
  which slot all values are chosen. Look at which value n1 considers chosen in slot 1.
bug: learns-by-index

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

  # The next message to n1 reports that slot 1 is chosen.
  - heal: cut
  - put: { key: y, value: 2, node: n2, outcome: ok }
  - wait: slot 1 applied on n1
  - end: run

expect:
  - finding: learned-was-chosen
