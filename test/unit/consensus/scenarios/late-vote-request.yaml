format: quorum-lab/scenario
version: 1
title: A follower does not vote while the leader's lease depends on it
description: >-
  One old heartbeat and one RequestVote are late. The reply to the heartbeat moves n2 to the new term, so the
  RequestVote no longer has a higher term. Leader stickiness must still apply to it.
cluster:
  nodes: 3
  profile: raft-paper
  awaitLeader: false
  options: { electionTimeoutMs: { min: 2000, max: 4000 }, heartbeatMs: 100, checkQuorum: true, reads: lease }
steps:
  - campaign: n2
  - wait: n2 is leader
  - put: { key: x, value: old, node: n2, outcome: ok }
  # Heartbeats of n2, the leader of term 1, are delayed on their way to n3.
  - wait: n3 is caught up
  - hold: { on: n2>n3, messages: AppendEntries }
  - wait: 1 message held on n3
  - transfer: n1
  - wait: 300ms
  # n3 loses the leader n1 and starts an election. Its RequestVote to n2 is delayed.
  - hold: { on: n3>n2, messages: RequestVote }
  - partition: { links: [n1>n3, n3>n1] }
  - wait: 1 message held on n2
  # n1 has just renewed its lease with n2, and now loses n2 too.
  - partition: { links: [n1>n2, n2>n1] }
  - release: { on: n3, count: 1 }
  - wait: 50ms
  - release: { on: n2 }
  - wait: 100ms
  - put: { key: x, value: new, node: n3, only: true, patience: 300ms }
  - get: { key: x, read: lease, node: n1, only: true, patience: 300ms }
  - end: run
expect:
  - noFinding: true
