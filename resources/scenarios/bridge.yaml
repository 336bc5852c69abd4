# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Bridge partition, without CheckQuorum
group: Partitions
description: >-
  Two halves hear each other only through n3, which hears everybody. In Cloudflare's outage of 2 November 2020 the three members of an etcd
  cluster were cut off in this way. Whichever half has no leader elects one, with the bridge's vote; the other leader hears of the higher
  term and steps down, and its half begins anew. Look for terms that rise and rise, and for writes that go through in between.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    checkQuorum: false

workload:
  clients: 2

steps:
  # If the bridge were the leader, the partition would have no effect.
  - transfer: n1
  - after: 500ms
    partition: { bridge: n3 }
    for: 5s
    as: bridge
  - when: bridge is over
    expect:
      - leaderWithin: 5s
      - commitWithin: 5s
  - end: run

expect:
  # The changes stop if the bridge itself is elected, because it reaches every node.
  - leaderChanges: { atLeast: 1, during: bridge }
  - acknowledgedWritesLost: 0
  - noFinding: true
