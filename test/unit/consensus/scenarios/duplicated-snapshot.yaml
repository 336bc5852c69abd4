format: quorum-lab/scenario
version: 1
title: Duplicates during a snapshot transfer
description: >-
  n3 receives a snapshot in many chunks. If every copy of a reply caused another chunk, the number of messages would
  grow fourfold with each chunk.
cluster:
  nodes: 3
  awaitLeader: false
  options:
    {
      electionTimeoutMs: { min: 600000, max: 600000 },
      heartbeatMs: 100,
      snapshotKeepEntries: 0,
      snapshotChunkBytes: 32,
    }
steps:
  - campaign: n1
  - wait: n1 is leader
  - isolate: n3
  - put: { key: x, value: 1, node: n1, outcome: ok }
  - wait: 150ms
  - snapshot: n1
  - duplicate: { on: of n3, share: 100% }
  - heal: n3
  - wait: entry 1 applied on n3
  - after: 50ms
    end: run
expect:
  - noFinding: true
