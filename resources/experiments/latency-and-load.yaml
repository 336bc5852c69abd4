# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Latency and load
description: >-
  Finds the highest write rate that a cluster sustains, with and without pipelining.
  The three nodes are 20 ms apart, and a message holds at most ten entries. Without pipelining, the leader
  can therefore commit only ten writes per round trip and sync, or about 480 per second.

scenario:
  cluster:
    nodes: 3
    profile: etcd
    awaitLeader: false
    options: { maxInflightMessages: <pipelining>, maxEntriesPerMessage: 10 }
  steps:
    - delay: { on: all, by: 10ms }
    - wait: a leader
    - { after: 500ms, workload: { perSecond: <load> } }
    - { after: 2s, end: run }

grid:
  pipelining: { on: 256, off: 1 }
  load: [50, 150, 300, 450, 600]
trials: 10
quantiles: [50]
measures: [writeLatency, writeLatencyP99, throughput]
