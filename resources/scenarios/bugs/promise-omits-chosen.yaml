# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A promise omits chosen slots (Paxos)
group: Planted bugs
description: >-
  n3 has missed the values that n1 and n2 chose. n1 crashes, and n3 asks n2 for a promise. Look at what n2
  reports for the slots that it knows are chosen, and at what n3 proposes there.
bug: promise-omits-chosen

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
  - partition: { isolate: n3 }
    as: cut
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 1, outcome: ok }
  # The second write tells n2 that the first is chosen.
  - put: { key: y, value: 1, outcome: ok }
  - wait: slot 1 chosen on n2

  - kill: n1
  - heal: cut
  - campaign: n3
  - wait: n3 is leader
  - end: run

expect:
  - finding: safe-value
