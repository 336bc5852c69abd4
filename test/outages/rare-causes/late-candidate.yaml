# Its causes change without `findLateCandidate`.
format: quorum-lab/scenario
version: 1
title: The member with the newest log has a frozen clock
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 3500ms, clog: { on: from n3 }, for: 7911ms }
  - { at: 5001ms, partition: { isolate: n1 } }
  - { at: 5002ms, clockFreeze: n2 }
  - { at: 14s, end: run }
