# The scenario `random` with clients at full speed, for `npm run campaign -- soak`.
format: quorum-lab/scenario
version: 1
title: Random faults at full speed
cluster:
  nodes: 5
  profile: raft-paper
  options:
    electionTimeoutMs: { min: 600, max: 1200 }
    heartbeatMs: 100
    preVote: true
    checkQuorum: true
    reads: read-index
    snapshotEveryEntries: 1000
    snapshotKeepEntries: 100
workload: { clients: 8, valueBytes: 64, readRatio: 0.3 }
steps:
  - repeat:
      soak: true
      steps:
        - nemesis: { for: 42s }
        - expect: [{ commitWithin: 10s }, { noLeaderChange: 8s }]
        - heal: all
  - { after: 3s, end: run }
expect:
  - acknowledgedWritesLost: 0
  - logsIdentical: true
  - noFinding: true
  - gaps: 0
  - memoryUnder: 750 MiB
