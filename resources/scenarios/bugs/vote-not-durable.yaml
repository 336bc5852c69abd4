# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A vote and a power failure
group: Planted bugs
description: >-
  n2 loses power while it votes for n1. After n2 restarts, n3 requests its vote in the same term. Look at how
  many times n2 votes in term 1, and at how many leaders that term has.
bug: vote-not-durable

cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 600000, max: 600000 }
    # Timers are effectively off, so only the steps cause messages.
    heartbeatMs: 300000
    termStartNoOp: false
    clientSessions: false

steps:
  - partition: { links: between n1 and n3 }
  # The node loses power right after its next disk write, and that write is lost.
  - powerLoss: { node: n2, kept: 0 }
  - campaign: n1
  - wait: n2 is down
  - restart: n2
  - wait: everybody is connected
  - campaign: n3
  - wait: n3 is leader
  - end: run

expect:
  - finding: vote-durability
