format: quorum-lab/scenario
version: 1
title: A new node saves no snapshot before it knows a configuration
description: >-
  n4 joins, and is asked for a snapshot before it has applied any configuration entry. As the leader, it would later
  send that snapshot to the voter n3, which would then have no members and become a learner.
cluster:
  nodes: 3
  awaitLeader: false
  options:
    electionTimeoutMs: { min: 1000, max: 2000 }
    heartbeatMs: 100
    maxEntriesPerMessage: 1
    maxInflightMessages: 1
    snapshotEveryEntries: 0
    snapshotKeepEntries: 0
steps:
  - campaign: n1
  - wait: n1 is leader
  - isolate: n3
  - repeat: { times: 12, steps: [{ put: { key: x, value: a, node: n1 } }] }
  - { add: { node: n4 }, awaited: false }
  - { delay: { on: to n4, by: 100ms }, as: slow }
  - wait: entry 4 applied on n4
  - snapshot: n4
  - heal: slow
  - wait: n4 is caught up
  - promote: n4
  - transfer: n4
  - heal: all
  - { after: 2s, end: run }
