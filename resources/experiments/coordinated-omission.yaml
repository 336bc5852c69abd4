# yaml-language-server: $schema=../schemas/experiment.schema.json
format: quorum-lab/experiment
version: 1
title: Coordinated omission
description: >-
  Shows how a benchmark can hide a stalled leader.
  The leader stalls for half a second, and no other node takes over. Closed-loop clients wait for each
  response and send nothing during the stall, so it barely shows in their latency. An open loop keeps issuing
  operations at a fixed rate, so every operation during the stall records the delay.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    # Long enough that no follower starts an election before the leader resumes.
    options: { electionTimeoutMs: { min: 2000, max: 3000 } }
  workload: <load>
  steps:
    - after: 500ms to 600ms
      pause: leader
      for: 500ms
    - after: 2500ms
      end: run

grid:
  load:
    # With this think time, both loops send at about the same rate.
    closed loop: { clients: 8, pause: 2ms to 12ms }
    open loop: { clients: 8, perSecond: 800 }
trials: 10
quantiles: [50, 90]
measures: [commitLatencyP99, commitLatency, throughput]
