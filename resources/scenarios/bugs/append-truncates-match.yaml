# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A duplicate of an old message
group: Planted bugs
description: >-
  n1 sends two entries to n2, one after the other, and then a duplicate of the first message arrives. Look at
  the log of n2, at what n1 commits, and at what remains after n1 crashes.
bug: append-truncates-match

cluster:
  nodes: 3
  profile: raft-paper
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

  # Entries 3 and 4 are sent in separate messages. The replies from n2 are held at n1.
  - hold: { on: [n1>n2, n2>n1] }
    as: doors
  - put: { key: y, value: 1, awaited: false }
  - wait: 1 message held on n2
  - put: { key: z, value: 1, awaited: false }
  - wait: 2 messages held on n2
  - release: { on: n2, count: 1, how: twice }
  - wait: entry 3 durable on n2
  - release: { on: n2, count: 1, newest: true }
  - wait: entry 4 durable on n2

  # Deliver the duplicate of the first message.
  - release: { on: n2 }
  - wait: 3 messages held on n1
  - heal: doors
  - wait: entry 4 committed on n1

  # n2 and n3 continue without n1.
  - kill: n1
  - heal: cut
  - campaign: n2
  - wait: n2 is leader
  - get: { key: z, node: n2 }
  - end: run

expect:
  - finding: committed-is-durable
