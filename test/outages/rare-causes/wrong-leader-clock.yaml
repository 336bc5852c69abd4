# Its causes change without `findWrongLeaderClock`.
format: quorum-lab/scenario
version: 1
title: The leader's clock freezes on a slightly lossy network
cluster: { nodes: 3, profile: etcd }
steps:
  - { at: 500ms, loss: { on: all, share: 10% } }
  - { at: 1s, clockFreeze: n3 }
  - { at: 6s, end: run }
