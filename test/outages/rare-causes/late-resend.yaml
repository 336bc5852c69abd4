# Its causes change without `findLateResend`.
format: quorum-lab/scenario
version: 1
title: The leader's slow clock delays the heartbeat that resends lost entries
cluster: { nodes: 3, profile: raft-paper, protocol: paxos }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 3500ms, partition: { isolate: n3 }, for: 2328ms }
  - { at: 3501ms, cpuStall: { node: n1, busy: 1500ms, every: 1550ms } }
  - { at: 5002ms, clockDrift: { node: n2, rate: 0.02 } }
  - { at: 10s, end: run }
