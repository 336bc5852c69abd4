# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Bridge partition, with CheckQuorum
group: Partitions
description: >-
  Two halves of the cluster can communicate only through n3, which reaches every node. With CheckQuorum, n3 does
  not vote for another candidate while it receives heartbeats. The half without a leader waits, and writes
  continue. CheckQuorum does not protect the leader if the links fail and recover repeatedly; see the scenario
  incidents/cloudflare-2020.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    checkQuorum: true

workload:
  clients: 2
  perSecond: 20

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
