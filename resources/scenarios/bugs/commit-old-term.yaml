# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An old entry on a majority
group: Planted bugs
description: >-
  Figure 8 of the Raft paper, with three nodes. An entry from term 1 does not reach a majority until term 3.
  Then n3, whose last entry is from term 2, is elected and overwrites it. Look at what n1 has committed by
  then.
bug: commit-old-term

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    termStartNoOp: false
    clientSessions: false

steps:
  - campaign: n1
  - wait: n1 is leader
  - wait: term 1 reached on n3

  # (a) n1 and n3 can never communicate. n2 votes but receives no entries, so the entry of n1 reaches no
  # other node.
  - partition: { links: between n1 and n3 }
  - loss: { on: n1>n2, messages: AppendEntries, share: 100% }
    as: n1-unheard
  - loss: { on: n3>n2, messages: AppendEntries, share: 100% }
    as: n3-unheard
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: entry 1 durable on n1

  # (b) n3 wins term 2 with the vote of n2. Its entry reaches no other node.
  - campaign: n3
  - wait: n3 is leader
  - put: { key: x, value: 3, node: n3, awaited: false }
  - wait: entry 1 durable on n3

  # (c) n1 wins term 3 and replicates its old entry to n2, so two of three nodes have it.
  - heal: n1-unheard
  - wait: term 2 reached on n1
  - campaign: n1
  - wait: n1 is leader
  - wait: entry 1 durable on n2

  # (d) n3 wins term 4, because the last entry of n2 is older than its own.
  - heal: n3-unheard
  - wait: term 3 reached on n3
  - campaign: n3
  - wait: n3 is leader
  - end: run

expect:
  - finding: leader-completeness
