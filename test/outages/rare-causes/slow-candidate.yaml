# Its causes change without `findSlowCandidate`.
format: quorum-lab/scenario
version: 1
title: A candidate with a slow disk deposes the new leader
cluster: { nodes: 5, profile: etcd, protocol: paxos }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 4s, reorder: { on: from n5, share: 100%, by: 60s } }
  - { at: 4003ms, slowDisk: { node: n4, write: 2s } }
  - { at: 10s, end: run }
