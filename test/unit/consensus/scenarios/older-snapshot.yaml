format: quorum-lab/scenario
version: 1
title: A Paxos node returns with an older snapshot
description: >-
  n1 starts to send a snapshot, and crashes before its log names that snapshot. It then offers its previous one, which
  n3 must accept, because it has no other source.
cluster:
  nodes: 3
  protocol: paxos
  awaitLeader: false
  options:
    {
      electionTimeoutMs: { min: 2000, max: 4000 },
      heartbeatMs: 100,
      snapshotKeepEntries: 0,
      snapshotChunkBytes: 8,
    }
steps:
  - campaign: n1
  - wait: n1 is leader
  - kill: n3
  - put: { key: a, value: 1, node: n1, outcome: ok }
  - snapshot: n1
  - put: { key: b, value: 2, node: n1, outcome: ok }
  # n1 saves a second snapshot, but the log write that names it is slow.
  - slowDisk: { node: n1, write: 10s }
    as: slow
  - snapshot: n1
  # n3 receives the first chunk of it.
  - hold: { on: to n3, messages: InstallSnapshot }
    as: held
  - restart: n3
  - wait: 1 message held on n3
  - kill: n1
  - heal: held
  # n1 returns with its first snapshot. n1 and n3 are a healthy majority.
  - kill: n2
  - heal: slow
  - restart: n1
  - expect: [{ that: entry 2 applied on n3 }]
    within: 30s
  - end: run
expect:
  - noFinding: true
