# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A follower takes a snapshot
group: Planted bugs
description: >-
  n2 has an entry that n1 has committed, but does not know yet that it is committed. n2 saves a snapshot, n1
  crashes, and n2 is elected. Look at the log of n2 before and after the snapshot.
bug: snapshot-drops-log

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # Timers are effectively off, so a follower learns the commit index only with the next entry.
    heartbeatMs: 300000
    # With no initial no-op, the write is the first entry under every protocol.
    termStartNoOp: false
    clientSessions: false

steps:
  - partition: { isolate: n3 }
    as: cut
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 1, outcome: ok }
  - put: { key: y, value: 1, outcome: ok }
  - wait: entry 1 applied on n2
  - snapshot: n2

  - kill: n1
  - heal: cut
  - campaign: n2
  - wait: n2 is leader
  - get: { key: y, node: n2 }
  - end: run

expect:
  - { finding: leader-completeness, under: raft }
  - { finding: safe-value, under: paxos }
