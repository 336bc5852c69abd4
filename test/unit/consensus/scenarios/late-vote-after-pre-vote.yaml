format: quorum-lab/scenario
version: 1
title: PreVote does not protect a lease from a late RequestVote
description: >-
  As in late-vote-request.yaml, but n3 first wins a PreVote. The leader n1 then renews its lease with n2, before the
  RequestVote arrives there.
cluster:
  nodes: 3
  profile: tikv
  awaitLeader: false
  options: { electionTimeoutMs: { min: 2000, max: 4000 }, heartbeatMs: 100 }
steps:
  - campaign: n2
  - wait: n2 is leader
  - put: { key: x, value: old, node: n2, outcome: ok }
  - wait: n3 is caught up
  - hold: { on: n2>n3, messages: AppendEntries }
  - wait: 1 message held on n3
  - transfer: n1
  - wait: 300ms
  # n2 and n3 lose the leader, and only n3 can win a PreVote. Late replies of n2 keep n1 from stepping down.
  - hold: { on: n3>n2, messages: RequestVote }
  - loss: { on: n2>n3, messages: PreVote, share: 100% }
  - hold: { on: n2>n1 }
  - wait: 800ms
  - partition: { links: [n1>n3, n3>n1] }
  - partition: { links: [n1>n2] }
    as: n1-unheard
  - repeat:
      times: 5
      steps:
        - wait: 900ms
        - release: { on: n1, count: 1 }
  - wait: 1 message held on n2
  # n1 renews its lease with n2, and then loses n2 for good.
  - heal: n1-unheard
  - wait: 300ms
  - release: { on: n1 }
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
