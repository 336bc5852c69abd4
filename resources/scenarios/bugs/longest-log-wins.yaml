# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: An old leader returns
group: Planted bugs
description: >-
  n1 is cut off and appends two entries in term 1. n2 and n3 commit one write in term 2. Then n2 crashes, and n1
  starts an election. Look at the logs of n1 and n3, and at the vote of n3.
bug: longest-log-wins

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
  - wait: term 1 reached on n2
  - wait: term 1 reached on n3

  # n1 appends two entries that reach no other node.
  - partition: { links: between n1 and n2 }
  - partition: { links: between n1 and n3 }
    as: cut
  - put: { key: x, value: 1, node: n1, only: true, awaited: false }
  - put: { key: x, value: 2, node: n1, only: true, awaited: false }
  - wait: entry 2 durable on n1

  # n2 and n3 commit one entry, so their logs are shorter but more up to date.
  - campaign: n2
  - wait: n2 is leader
  - put: { key: y, value: 3, node: n2, outcome: ok }
  - kill: n2

  # n1 learns of term 2 from n3, and asks for votes in term 3.
  - heal: cut
  - wait: term 2 reached on n1
  - campaign: n1
  - wait: term 3 reached on n3
  - { if: n3 votes for n1, wait: n1 is leader }
  - get: { key: y, node: n1, only: true }
  - end: run

expect:
  - finding: leader-completeness
