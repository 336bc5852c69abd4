# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Split vote
group: Elections
description: >-
  Two of four nodes start an election in the same term. Their vote requests are held, then delivered so that
  each candidate gets one vote besides its own, and neither wins. Watch random election timeouts resolve the
  tie in a later term.

cluster:
  nodes: 4
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 3000, max: 6000 }

steps:
  # Freeze the clocks so that no timer fires before both nodes are candidates.
  - clockFreeze: all
    as: ice
  - hold: { on: all, messages: RequestVote }
    as: door
  - campaign: n1
  - campaign: n2
  - wait: 2 messages held on n3
  - wait: 2 messages held on n4
  - release: { on: n3, from: n1, count: 1 }
  - release: { on: n4, from: n2, count: 1 }
  - after: 300ms
    heal: door
  - heal: ice
  - expect:
      - noLeader: 500ms
  - expect:
      - leaderWithin: 15s
  - put: { key: x, value: 1, outcome: ok }
  - end: run

expect:
  - termsWithoutLeader: { atLeast: 1 }
  - acknowledgedWritesLost: 0
  - noFinding: true
