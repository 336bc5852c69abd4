# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Random faults
group: Random
description: >-
  Eight clients read and write during forty seconds of random faults, all of which the protocol must tolerate.
  Then a random majority is left healthy and connected, while the other nodes are down, isolated or partly
  connected. The majority must commit a write and keep a stable leader. The seed determines the faults. With
  --for 10m, the cycle repeats for ten minutes.

cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    preVote: true
    checkQuorum: true
    reads: read-index
    # A node that was down for a few seconds needs a snapshot.
    snapshotEveryEntries: 200
    snapshotKeepEntries: 20

workload:
  clients: 8
  perSecond: 100
  keys: 100
  valueBytes: 64
  readRatio: 0.3

steps:
  - repeat:
      soak: true
      steps:
        - nemesis: { for: 42s }
        - expect:
            - commitWithin: 10s
            - noLeaderChange: 8s
        - heal: all
  - after: 3s
    end: run

expect:
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
  - gaps: 0
  - memoryUnder: 750 MiB
