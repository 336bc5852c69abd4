# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Leaders far from their clients
group: Many ranges
description: >-
  Each of 100 ranges has a replica in Virginia, Ireland and Tokyo. The clients are in Virginia, but the leaders
  prefer Tokyo, so a write takes about 300 ms. When Tokyo fails, every range has an outage of a few seconds and
  elects a closer leader. Writes then get faster. This is the lab's Raft with CockroachDB's timers, in the simulation.

cluster:
  nodes: 9
  groups: 100
  replicas: 3
  leaderZone: tokyo
  profile: cockroachdb
  zones:
    nodes: { virginia: 3, ireland: 3, tokyo: 3 }
    roundTrips:
      virginia: { ireland: 76ms, tokyo: 153ms }
      ireland: { tokyo: 218ms }
    clients: virginia

workload:
  clients: 256
  perSecond: 50

steps:
  - after: 10s
    kill: n7
  - kill: n8
  - { kill: n9, as: tokyo-down }
  - after: 30s
    end: run

expect:
  - writeLatency: { p50: { atMost: 200ms }, during: tokyo-down }
  - unavailableShare: { atLeast: 100% }
  # The two remaining replicas are 76 ms apart, and can split the vote several times.
  - rangesRecoverWithin: 30s
  - acknowledgedWritesLost: 0
  - noFinding: true
