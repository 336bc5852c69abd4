# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A compacted log (Paxos)
group: Planted bugs
description: >-
  n3 has missed the values that n1 and n2 chose, and n2 has replaced its first slot with a snapshot. n1
  crashes, and n3 asks n2 for a promise. Look at what n2 reports for slot 1, and at what n3 proposes there.
bug: compaction-forgets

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
    snapshotKeepEntries: 0

steps:
  - partition: { isolate: n3 }
    as: cut
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 1, outcome: ok }
  # The second write tells n2 that the first is chosen.
  - put: { key: y, value: 1, outcome: ok }
  - wait: slot 1 applied on n2
  - snapshot: n2
  - wait: { compacted: n2 }

  - kill: n1
  - heal: cut
  - campaign: n3
  - wait: n3 is leader
  - end: run

expect:
  - finding: safe-value
