# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Lease reads with excessive clock drift
group: Clients
description: >-
  The leader's clock runs ten times too slowly, far beyond the drift that leases allow for. Once isolated, it
  still trusts its lease long after another leader has been elected, and returns a stale value. Look for the
  violation in Checks.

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
  - clockDrift: { node: $old, rate: 0.1 }
    as: drift
  - get: { key: colour, node: $old, read: lease, value: red, answer: current }
  # Its heartbeats are now one second apart, so the followers will time out soon.
  - after: 100ms
    partition: { isolate: $old }
    as: cut
  - when: leader elected
    put: { key: colour, value: blue, node: leader, outcome: ok }
  - get: { key: colour, node: $old, read: lease, value: red, answer: stale }
  - heal: all
  - wait: everybody is caught up
  - end: run

expect:
  - finding: [lease-and-read-index, linearizability]
  - acknowledgedWritesLost: 0
