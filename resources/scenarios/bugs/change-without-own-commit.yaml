# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two leaders, two changes
group: Planted bugs
description: >-
  n1 is isolated and removes n2. n2 wins the next term and removes n1. Neither knows about the other's change.
  Look at which majorities make decisions, and whether every two of them share a node.
bug: change-without-own-commit

cluster:
  nodes: 4
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false

steps:
  - campaign: n1
  - wait: entry 1 committed everywhere

  # n1 now uses the configuration n1, n3, n4, but no other node receives it.
  - partition: { links: [between n1 and n2, between n1 and n4] }
  - partition: { links: between n1 and n3 }
    as: cut
  - remove: n2
    awaited: false
  - wait: entry 2 durable on n1

  # n2 wins with the votes of n2, n3 and n4. Its entries reach only n4, so two of four nodes have them.
  - loss: { on: n2>n3, messages: AppendEntries, share: 100% }
  - campaign: n2
  - wait: n2 is leader
  - remove: n1
    awaited: false
  - wait: n2 refuses or entry 3 committed on n2

  # n1 and n3 are a majority of the three nodes in the configuration of n1.
  - heal: cut
  - wait: term 2 reached on n1
  - campaign: n1
  - wait: n1 is leader
  - end: run

expect:
  - finding: configuration
