# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Stale read
group: Clients
description: >-
  The leader is isolated and does not know that it has been replaced. A local read from it returns a stale
  value, whereas a read through the log returns the current one.

cluster:
  nodes: 5
  profile: raft-paper

# Allows for a busy machine.
patience: 20s

steps:
  - put: { key: colour, value: red, outcome: ok }
  - get: { key: colour, value: red, answer: current }
  - let: { $old: leader }
  - partition: { isolate: $old }
    as: cut
  - when: leader elected
    put: { key: colour, value: blue, node: leader, outcome: ok }
  - get: { key: colour, read: stale, node: $old, value: red, answer: stale }
  - get: { key: colour, read: log, answer: current, value: blue }
  - heal: cut
  - wait: $old is caught up
  - get: { key: colour, read: stale, node: $old, value: blue, answer: current }
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - noFinding: true
