# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Lease reads with bounded clock drift
group: Clients
description: >-
  A leader serves reads under its lease while its clock runs 4% slow, which is within the drift that leases
  allow for. Once isolated, it stops answering before any other node can become the leader, so no read is
  stale.

cluster:
  nodes: 3
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    checkQuorum: true
    preVote: true
    reads: lease

steps:
  - put: { key: colour, value: red, outcome: ok }
  - let: { $old: leader }
  - clockDrift: { node: $old, rate: 0.96 }
    as: drift
  - get: { key: colour, node: $old, read: lease, value: red, answer: current }
  - after: 500ms
    partition: { isolate: $old }
    as: cut
  - when: leader elected
    put: { key: colour, value: blue, node: leader, outcome: ok }
  - get: { key: colour, node: $old, read: lease, value: blue, answer: current }
  - heal: all
  - wait: everybody is caught up
  - end: run

expect:
  - leaderChanges: { atLeast: 1 }
  - acknowledgedWritesLost: 0
  - noFinding: true
