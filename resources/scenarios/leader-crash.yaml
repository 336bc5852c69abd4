# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Leader crash
group: Elections
description: >-
  Eight clients write while the leader is killed and, two seconds later, restarted. The failover must elect a
  new leader, and every acknowledged write must survive.

cluster:
  nodes: 5
  profile: raft-paper

workload:
  clients: 8
  perSecond: 50
  keys: 100
  valueBytes: 128

# Each step waits for the previous one. The first delay starts when the cluster has a leader.
steps:
  - after: 2s
    kill: leader
  - after: 2s
    restart: killed
  - after: 2s
    end: run

expect:
  - newLeaderWithin: 2s
  - acknowledgedWritesLost: 0
