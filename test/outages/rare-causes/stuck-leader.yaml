# Its causes change without `findStuckLeader`.
format: quorum-lab/scenario
version: 1
title: A leader hears no replies, and its heartbeats prevent an election
cluster: { nodes: 5, profile: raft-paper, protocol: paxos }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 3s, loss: { on: to n3, share: 100% }, for: 4146ms }
  - { at: 8s, end: run }
