# yaml-language-server: $schema=../schemas/scenario.schema.json
format: quorum-lab/scenario
version: 1
title: Membership under load
group: Membership
description: >-
  Twelve clients read and write while two nodes join as learners and are promoted, leadership is transferred,
  two of the original voters (including the leader) are removed, and logs are compacted. Every acknowledged
  write must survive, although most entries are no longer in any log at the end.

cluster:
  nodes: 5
  profile: etcd
  # Lease reads, and snapshots so frequent that logs are compacted constantly.
  options:
    reads: lease
    snapshotEveryEntries: 400
    snapshotKeepEntries: 100

workload:
  clients: 12
  # Without a rate limit, a small machine has no capacity left for new nodes to catch up.
  perSecond: 400
  keys: 200
  valueBytes: 128
  readRatio: 0.3

# A membership step finishes when the change is committed. A learner catches up before it is promoted.
steps:
  - wait: { operations: 500 }
  - add: [{ node: n6, as: learner }, { node: n7, as: learner }]
  - wait: { operations: 300 }
  - promote: [n6, n7]
  - transfer: follower
  - wait: { operations: 300 }
  # Makes sure that n2 is the leader; it may be already.
  - transfer: n2
  - remove: [n1, n2]
  - wait: { leader: any }
  - wait: { operations: 500 }
  - snapshot: all
  - wait: { compacted: all }
  - transfer: n6
  - wait: { operations: 300 }
  - end: run

expect:
  - acknowledgedWritesLost: 0
  - configuration: { voters: [n3, n4, n5, n6, n7] }
  - logCompacted: true
  - leader: any
