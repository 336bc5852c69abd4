# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Rolling restart
group: Membership
description: >-
  Each node in turn is shut down gracefully and restarted, as in an upgrade. The leader transfers leadership
  before it stops. Notice how short the interruptions to writes are.

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 400, max: 800 }
    preVote: true
    checkQuorum: true

workload:
  clients: 4
  perSecond: 100

steps:
  - transfer: n3
  - stop: n1
  - after: 300ms
    restart: n1
  - wait: n1 is caught up
  - stop: n2
  - after: 300ms
    restart: n2
  - wait: n2 is caught up
  - transfer: n1
  - stop: n3
  - after: 300ms
    restart: n3
  - wait: n3 is caught up
  - expect:
      - writesGoOn: { for: 1s, atLeast: 20 }
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
