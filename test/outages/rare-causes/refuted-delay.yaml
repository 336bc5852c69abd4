# Its causes change without `isRefuted`.
format: quorum-lab/scenario
version: 1
title: The cluster recovers sooner than an estimated delay allows
cluster: { nodes: 5, profile: etcd }
workload: { clients: 16, perSecond: 40, valueBytes: 8 }
patience: 250ms
steps:
  - { at: 3001ms, delay: { on: of n2, by: 8s }, for: 5413ms }
  - { at: 3002ms, reorder: { on: to n3, share: 100%, by: 60s }, for: 8848ms }
  - { at: 3004ms, rate: { on: all, bytesPerSecond: 10000000 }, for: 4881ms }
  - { at: 4s, loss: { on: from n1, share: 100% }, for: 4774ms }
  - { at: 4003ms, clog: { on: of n4 }, for: 7005ms }
  - { at: 14s, end: run }
