# Its causes change without `findAftermath`.
format: quorum-lab/scenario
version: 1
title: A clock fault has just ended when it costs the leadership
cluster: { nodes: 5, profile: etcd, protocol: paxos }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 3004ms, clockStrobe: { node: n5, by: 5s, every: 500ms }, for: 7915ms }
  - { at: 3006ms, duplicate: { on: of n5, share: 5% }, for: 4843ms }
  - { at: 3011ms, pause: n1, for: 4601ms }
  - { at: 3500ms, hold: { on: from n4 }, for: 5427ms }
  - { at: 4002ms, pause: n2, for: 4466ms }
  - { at: 5003ms, partition: { links: from n3 }, for: 9213ms }
  - { at: 16s, end: run }
