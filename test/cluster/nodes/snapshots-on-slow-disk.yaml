format: quorum-lab/scenario
version: 1
title: A node keeps the snapshot that its log is about to depend on
description: >-
  n2 saves several snapshots while the log write that names an earlier one is pending. It needs that one to restart.
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options:
    {
      electionTimeoutMs: { min: 600000, max: 600000 },
      heartbeatMs: 100,
      snapshotEveryEntries: 5,
      snapshotKeepEntries: 100000,
    }
workload: { clients: 10, keys: 3, valueBytes: 8 }
steps:
  - campaign: n1
  - wait: n1 is leader
  - slowDisk: { node: n2, write: 200ms }
  # The moment of the kill matters, so there are three attempts.
  - repeat:
      times: 3
      steps:
        - wait: n2 is connected
        - after: 1500ms
          kill: n2
        - restart: n2
  - end: run
expect:
  - noFinding: true
