format: quorum-lab/scenario
version: 1
title: A rejection of an old heartbeat does not stop replication
description: >-
  n1 leads term 1 with a long log, loses that tail, and leads term 3. Its followers then reject a late heartbeat of
  term 1. n1 must not move their nextIndex beyond the end of its log.
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 100 }
steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: old, node: n1, outcome: ok }
  - wait: 150ms
  # n1 appends ten entries that reach no follower.
  - isolate: n1
  - repeat: { times: 10, steps: [{ put: { key: y, value: lost, node: n1, only: true, awaited: false } }] }
  - wait: 150ms
  # One heartbeat that refers to the last of them is delayed on its way to each follower.
  - hold: { on: [n1>n2, n1>n3], messages: AppendEntries }
    as: late
  - heal: n1
  - wait: 1 message held on n2
  - wait: 1 message held on n3
  # n2 leads term 2 and removes the ten entries. n1 then leads term 3.
  - campaign: n2
  - wait: n2 is leader
  - wait: entry 3 committed on n1
  - campaign: n1
  - wait: n1 is leader
  - wait: 20ms
  - release: { on: n2, skip: 1 }
  - release: { on: n3, skip: 1 }
  - wait: entry 4 committed on n1
  # The old heartbeats arrive, and no fault remains.
  - heal: all
  - wait: 500ms
  - put: { key: x, value: new, node: n1, only: true, patience: 5s, outcome: ok }
  - end: run
expect:
  - noFinding: true
