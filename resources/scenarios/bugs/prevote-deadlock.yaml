# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Two nodes stuck in PreVote
group: Planted bugs
description: >-
  n1 restarts with the longest log and an old term. The only other running node has a newer term and a shorter
  log. Two of three nodes are healthy, so they must be able to elect a leader. Look at what each one requests,
  and at the replies.
bug: prevote-deadlock

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 200, max: 400 }
    preVote: true
    termStartNoOp: false
    clientSessions: false

steps:
  # Write an entry that only n1 has.
  - transfer: n1
  - partition: { links: between n1 and n3 }
  - partition: { links: between n1 and n2 }
    as: cut
  - put: { key: x, value: 1, node: n1, awaited: false }
  - wait: entry 1 durable on n1
  - kill: n1

  # Two elections take place without n1, and nothing is written.
  - wait: a leader
  - transfer: n2
  - transfer: n3
  - kill: n3

  # n1 and n2 can communicate again.
  - restart: n1
  - heal: cut
  - workload: { clients: 1, perSecond: 20 }
  - stable: { healthy: [n1, n2], commitWithin: 5s }
  - end: run

expect:
  - finding: liveness
