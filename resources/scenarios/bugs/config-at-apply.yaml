# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two changes and a slow leader
group: Planted bugs
description: >-
  n3 is removed, then n2, while the leader is slow to apply committed entries. Look at which nodes participate
  after each change.
bug: config-at-apply

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    clientSessions: false

steps:
  - campaign: n1
  - wait: entry 1 applied on n1
  - slowApply: n1
    as: slow
  - remove: n3
    awaited: false
  - wait: entry 2 committed on n1
  - remove: n2
    awaited: false
  - wait: entry 3 committed on n1
  - heal: slow
  - wait: entry 3 applied on n1
  - end: run

expect:
  - finding: configuration
