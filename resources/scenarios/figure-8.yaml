# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Figure 8 of the Raft paper
group: Logs
description: >-
  Shows why a leader must not commit an entry from an earlier term by counting replicas, using held messages
  to control each step. In (c), the entry from term 2 is in three of five logs but is not committed. In (d),
  it is overwritten. `bugs/commit-old-term` shows what happens if the leader commits it anyway.

cluster:
  nodes: 5
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    termStartNoOp: false
    clientSessions: false

steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - wait: entry 1 durable everywhere

  # (a) n1 is the leader of term 2. Its entry reaches only n2.
  - kill: n1
  - restart: n1
  - wait: n1 is connected
  - campaign: n1
  - wait: n1 is leader
  - hold: { on: from n1, messages: AppendEntries }
    as: door
  - put: { key: x, value: 2, node: n1, awaited: false }
  - wait: entry 2 durable on n1
  - wait: 1 message held on n2
  # Heartbeats are held too, so release all held messages until the entry has arrived.
  - repeat:
      times: 3
      every: 200ms
      steps:
        - release: { on: n2 }
  - wait: entry 2 durable on n2

  # (b) n1 crashes. n5 wins term 3 with the votes of n3 and n4, and appends a different entry.
  - kill: n1
  # Messages that n1 sent are still in flight.
  - after: 200ms
    release: { on: n2, how: drop }
  - release: { on: n3, how: drop }
  - release: { on: n4, how: drop }
  - release: { on: n5, how: drop }
  - heal: door
  - hold: { on: from n5, messages: AppendEntries }
    as: door
  - campaign: n5
  - wait: n5 is leader
  - put: { key: x, value: 3, node: n5, awaited: false }
  - wait: entry 2 durable on n5
  - kill: n5
  - after: 200ms
    release: { on: n2, how: drop }
  - release: { on: n3, how: drop }
  - release: { on: n4, how: drop }
  - heal: door

  # (c) n1 restarts and wins term 4. Its old entry reaches n3, so three of five nodes have it.
  - restart: n1
  - wait: n1 is up
  - hold: { on: [n1>n4, n1>n5], messages: AppendEntries }
    as: door
  - wait: n1 is connected
  # The votes of term 3 have already been cast, so n1 needs two attempts.
  - campaign: n1
  - wait: term 3 reached on n1
  - campaign: n1
  - wait: n1 is leader
  - wait: entry 2 durable on n3
  - after: 500ms
    expect:
      - log: { node: n1, terms: [1, 2] }
      - log: { node: n2, terms: [1, 2] }
      - log: { node: n3, terms: [1, 2] }
      - that: entry 2 not committed

  # (d) n1 crashes. n5 wins term 5 and overwrites the entry that a majority had stored.
  - kill: n1
  - after: 200ms
    release: { on: n4, how: drop }
  - heal: door
  - restart: n5
  - wait: n5 is connected
  - campaign: n5
  - wait: term 4 reached on n5
  - campaign: n5
  - wait: n5 is leader
  - when: n2 truncates
    put: { key: y, value: 5, node: n5, outcome: ok }
  - restart: n1
  - wait: entry 3 committed everywhere
  - expect:
      - log: { node: n1, terms: [1, 3, 5] }
      - log: { node: n2, terms: [1, 3, 5] }
      - log: { node: n3, terms: [1, 3, 5] }
  - get: { key: x, value: 3 }
  - end: run

expect:
  - logsIdentical: true
  - acknowledgedWritesLost: 0
  - noFinding: true
