# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Bridge partition, with CheckQuorum
group: Partitions
description: >-
  Two halves hear each other only through n3, which hears everybody. In Cloudflare's outage of 2 November 2020 the three members of an etcd
  cluster were cut off in this way. With CheckQuorum the bridge, which hears a leader, gives its vote to nobody else: the half without a
  leader waits, and writes go on.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    checkQuorum: true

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
      - commitWithin: 5s
  - end: run

expect:
  - noLeaderChange: { during: bridge }
  - writesGoOn: { during: bridge, atLeast: 50 }
  - acknowledgedWritesLost: 0
  - noFinding: true
