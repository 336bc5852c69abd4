format: quorum-lab/scenario
version: 1
title: A rejection of an old heartbeat confirms no read
description: >-
  n2 rejects a late heartbeat of term 1, and the rejection has term 2. n1 also leads term 2, and must not count the
  rejection as an acknowledgement of one of its new rounds.
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options: { electionTimeoutMs: { min: 600000, max: 600000 }, heartbeatMs: 100, reads: read-index }
steps:
  - campaign: n1
  - wait: n1 is leader
  - put: { key: x, value: old, node: n1, outcome: ok }
  # A heartbeat of term 1, from about round 20, is delayed on its way to n2.
  - after: 2s
    hold: { on: n1>n2, messages: AppendEntries }
  - wait: 1 message held on n2
  # n1 restarts and wins term 2, in which it counts rounds from 1 again.
  - kill: n1
  - restart: n1
  - wait: everybody is connected
  - campaign: n1
  - wait: entry 3 committed on n3
  # n2 rejects the old heartbeat, and the rejection is delayed too.
  - hold: { on: n2>n1 }
  - release: { on: n2, count: 1 }
  - wait: 1 message held on n1
  # n3 replaces n1 and overwrites x.
  - partition: { links: [n1>n3, n3>n1] }
  - campaign: n3
  - wait: n3 is leader
  - put: { key: x, value: new, node: n3, only: true, outcome: ok }
  # The read begins after that write. No message that n1 sends from now on is delivered.
  - get: { key: x, read: read-index, node: n1, only: true, awaited: false }
  - after: 2500ms
    release: { on: n1, count: 1 }
  - after: 300ms
    end: run
expect:
  - noFinding: true
