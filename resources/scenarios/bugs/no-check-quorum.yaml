# yaml-language-server: $schema=../../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: A partial switch failure
group: Planted bugs
description: >-
  n1 is the leader, and n2 can reach n3 but not n1. n1 and n3
  are a connected majority. Look at what happens to the leader each time the election timeout of n2 expires.
bug: no-check-quorum

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 1000, max: 1500 }
    heartbeatMs: 100
    checkQuorum: true

workload:
  clients: 1
  perSecond: 20

steps:
  - transfer: n1
  - partition: { links: between n1 and n2 }
  - stable: { healthy: [n1, n3], commitWithin: 1s, noLeaderChange: 3s }
  - end: run

expect:
  - finding: liveness
