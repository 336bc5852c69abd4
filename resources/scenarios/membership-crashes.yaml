# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Membership with crashes
group: Membership
description: >-
  Nodes join, are promoted, leave, and return with empty disks. Leaders are killed or paused around every
  change, once during a joint configuration. Every acknowledged write must survive.

cluster:
  nodes: 5
  profile: etcd
  options:
    electionTimeoutMs: { min: 400, max: 800 }
    heartbeatMs: 80
    reads: lease
    # A node that was down finds the leader's log compacted, and receives a snapshot in many chunks.
    snapshotEveryEntries: 200
    snapshotKeepEntries: 20
    snapshotChunkBytes: 4096
    maxEntriesPerMessage: 16

workload:
  clients: 10
  # Without a rate limit, a small machine has no capacity left for new nodes to catch up.
  perSecond: 200
  keys: 50
  valueBytes: 100
  readRatio: 0.3

steps:
  - wait: { operations: 300 }
  - kill: follower
  - add: [{ node: n6 }, { node: n7 }]
  - kill: leader
  - promote: [n6, n7]
  - heal: all
  - transfer: follower
  - kill: leader
  - remove: follower
  - heal: all
  - wait: { operations: 200 }
  - snapshot: all
  - wait: { caughtUp: all }
  - kill: n6
  - wait: { operations: 400 }
  - snapshot: leader
  - replace: n6
  - promote: n6
  - kill: leader
  - add: [{ node: n8, as: voter }, { node: n9 }]
    transition: joint-explicit
  - kill: leader
  - leave: joint
  - heal: all
  - pause: leader
  - wait: { leader: any }
  - wait: { operations: 200 }
  - heal: all
  - demote: n8
  - remove: [n8, n9]
  - wait: { operations: 300 }
  - snapshot: all
  - wait: { compacted: all }
  - wait: { caughtUp: all }
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - logCompacted: true
  - leader: any
