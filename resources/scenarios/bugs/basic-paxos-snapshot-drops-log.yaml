# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An acceptor takes a snapshot (Basic Paxos)
group: Planted bugs
description: >-
  n1 and n2 choose two values, but n2 does not learn that the second one is chosen. n2 saves a snapshot, and
  n1 crashes. Look at what n2 proposes next, and in which slot.
bug: snapshot-drops-log

cluster:
  nodes: 3
  profile: raft-paper
  protocol: basic-paxos
  options:
    # Timers are effectively off, so only the steps cause messages and nothing is retransmitted.
    heartbeatMs: 300000
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false
    snapshotKeepEntries: 0

steps:
  # This link stays down, so that messages from n1 cannot reach n3 later.
  - partition: { links: between n1 and n3 }
  - partition: { links: between n2 and n3 }
    as: cut
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - wait: slot 1 applied on n2
  - loss: { on: n1>n2, messages: Chosen, share: 100% }
  - put: { key: y, value: 1, node: n1, outcome: ok }
  - snapshot: n2
  - wait: { compacted: n2 }

  - kill: n1
  - heal: cut
  - put: { key: y, value: 2, node: n2, outcome: ok }
  - end: run

expect:
  - finding: safe-value
