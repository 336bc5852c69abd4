# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A compacted log (Basic Paxos)
group: Planted bugs
description: >-
  n3 misses two values. n2 replaces them with a snapshot, and n1 crashes. Then n3 gets a command of its own
  and asks n2 for a promise. Look at what n2 reports, and at what n3 proposes.
bug: compaction-forgets

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    # Timers are effectively off, so only the steps cause messages and nothing is retransmitted.
    heartbeatMs: 300000
    electionTimeoutMs: { min: 600000, max: 600000 }
    snapshotKeepEntries: 0
    clientSessions: false

steps:
  # This link stays down, so that messages from n1 cannot reach n3 later.
  - partition: { links: between n1 and n3 }
  - partition: { links: between n2 and n3 }
    as: cut
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - put: { key: y, value: 1, node: n1, outcome: ok }
  - wait: slot 2 applied on n2
  - snapshot: n2
  - wait: { compacted: n2 }

  - kill: n1
  - heal: cut
  - put: { key: x, value: 3, node: n3, awaited: false }
  - wait: slot 2 applied on n3
  - end: run

expect:
  - finding: safe-value
