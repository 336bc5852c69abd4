# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Figure 7 of the Raft paper
group: Logs
description: >-
  Builds the seven logs of Figure 7 step by step. Election timers are off, a step starts each election, and entries are dropped where the figure requires it. Look at the logs before the last election:
  n1 is the leader at the top of the figure, and n2 to n7 are (a) to (f). Then n1 is elected, and all other
  logs converge to its log.

cluster:
  nodes: 7
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # To match the figure, there is no no-op at the start of a term, and clients do not retry under a new
    # leader.
    termStartNoOp: false
    clientSessions: false

steps:
  # Term 1: three entries that reach every node.
  - campaign: n1
  - wait: n1 is leader
  - put: { key: a, value: 1, node: n1, outcome: ok }
  - put: { key: b, value: 1, node: n1, outcome: ok }
  - put: { key: c, value: 1, node: n1, outcome: ok }
  - wait: entry 3 durable everywhere

  # (f) is the leader of terms 2 and 3, but its entries reach no other node.
  - loss: { on: from n7, messages: AppendEntries, share: 100% }
    as: mute-f
  - campaign: n7
  - wait: n7 is leader
  - repeat:
      times: 3
      steps:
        - put: { key: f, value: 2, node: n7, only: true, awaited: false }
  - wait: entry 6 durable on n7
  - kill: n7
  - after: 100ms
    restart: n7
  - wait: n7 is connected
  - campaign: n7
  - wait: n7 is leader
  - repeat:
      times: 5
      steps:
        - put: { key: f, value: 3, node: n7, only: true, awaited: false }
  - wait: entry 11 durable on n7
  - kill: n7

  # (e) is the leader of term 4. (b) receives only its first entry, and no node receives the last two.
  - campaign: n6
  - wait: n6 is leader
  - put: { key: d, value: 4, node: n6, outcome: ok }
  - wait: entry 4 durable on n3
  - kill: n3
  - put: { key: e, value: 4, node: n6, outcome: ok }
  - wait: entry 5 durable on n1
  - wait: entry 5 durable on n2
  - wait: entry 5 durable on n4
  - wait: entry 5 durable on n5
  - loss: { on: from n6, messages: AppendEntries, share: 100% }
    as: mute-e
  - repeat:
      times: 2
      steps:
        - put: { key: e, value: 4, node: n6, only: true, awaited: false }
  - wait: entry 7 durable on n6
  - kill: n6

  # n1 is the leader of term 5.
  - campaign: n1
  - wait: n1 is leader
  - put: { key: g, value: 5, node: n1, outcome: ok }
  - put: { key: h, value: 5, node: n1, outcome: ok }
  - wait: entry 7 durable on n2
  - wait: entry 7 durable on n4
  - wait: entry 7 durable on n5

  # (c) is the leader of term 6. (a) misses its third entry, and no node receives its fourth.
  - campaign: n4
  - wait: n4 is leader
  - put: { key: i, value: 6, node: n4, outcome: ok }
  - put: { key: j, value: 6, node: n4, outcome: ok }
  - wait: entry 9 durable on n1
  - wait: entry 9 durable on n2
  - wait: entry 9 durable on n5
  - kill: n2
  - put: { key: k, value: 6, node: n4, only: true, awaited: false }
  - wait: entry 10 durable on n1
  - wait: entry 10 durable on n5
  - loss: { on: from n4, messages: AppendEntries, share: 100% }
    as: mute-c
  - put: { key: l, value: 6, node: n4, only: true, awaited: false }
  - wait: entry 11 durable on n4
  - kill: n4

  # (d) wins term 7 with the votes of (a), (b) and n1. Its entries reach no other node.
  - loss: { on: from n5, messages: AppendEntries, share: 100% }
    as: mute-d
  - restart: n2
  - restart: n3
  - wait: n2 is connected
  - wait: n3 is connected
  - campaign: n5
  - wait: n5 is leader
  - put: { key: m, value: 7, node: n5, only: true, awaited: false }
  - put: { key: m, value: 7, node: n5, only: true, awaited: false }
  - wait: entry 12 durable on n5
  - kill: n5

  # The logs now match the figure. Wait until the messages from (d) have been dropped before healing the
  # links.
  - after: 200ms
    heal: all
  - wait: n7 is up
  - expect:
      - log: { node: n1, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] }
      - log: { node: n2, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6] }
      - log: { node: n3, terms: [1, 1, 1, 4] }
      - log: { node: n4, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] }
      - log: { node: n5, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] }
      - log: { node: n6, terms: [1, 1, 1, 4, 4, 4, 4] }
      - log: { node: n7, terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] }

  # The leader at the top of the figure is elected.
  - after: 1s
    campaign: n1
  - wait: n1 is leader
  - put: { key: n, value: 8, node: n1, outcome: ok }
  - wait: entry 11 committed everywhere
  - expect:
      - log: { node: n3, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
      - log: { node: n7, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] }
  - end: run

expect:
  - logsIdentical: true
  - acknowledgedWritesLost: 0
  - noFinding: true
