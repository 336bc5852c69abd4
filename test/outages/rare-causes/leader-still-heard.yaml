# Its causes change without `isLeaderStillHeard`.
format: quorum-lab/scenario
version: 1
title: A stalled leader is still heard over a slow link, so no election is due
cluster: { nodes: 3, profile: etcd }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 1s, slowApply: n3 }
  - { at: 1200ms, rate: { on: from n3, bytesPerSecond: 900 } }
  - { at: 1300ms, kill: n1 }
  - { at: 7s, end: run }
