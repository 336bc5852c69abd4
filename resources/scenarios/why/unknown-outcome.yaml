format: quorum-lab/incident
version: 1
title: Does a timeout or a "leadership lost" error mean that a write failed?
topic: raft
group: Clients and reads
order: 61
answer: >-
  No, the client must treat the outcome as unknown. The write may be committed already, may be committed later
  by the same leader or a new one, or may be lost, and the client can see the same timeout or error in each
  case. A retry may apply the write twice, unless a serial number lets the cluster detect the duplicate.
conclusion: The same timeout can hide success or failure
sources: [{ title: 'Raft paper (extended version), §8 and §5.3' }, { title: 'Ongaro’s dissertation, §6.3' }]
wordings:
  - Apply returned an error but the entry was committed anyway
  - ErrLeadershipLost, leadership lost while committing log
  - Put failed with request timed out, but the key is there
  - Context deadline exceeded, did my write go through?
  - Is it safe to retry after a leader changed error?
  - Client got a failure and the data shows up later
  - Ambiguous, indeterminate or in-doubt result of a proposal
  - Is a timed out request rolled back or cancelled?
  - How can the client tell whether its command was applied when there is no response?
  - Leader stepped down with pending requests, what should they return?
  - Propose timed out but the state machine still executed it
  - Can a write that timed out still be committed later?
  - The client was told that its request failed, and a new leader commits it later
related: [retried-command, uncommitted-entry, leader-dies-after-commit]
model:
  - Timers are off, so n1 does not step down and its clients time out. An error from a leader that steps down would tell them no more.

scenario:
  cluster:
    nodes: 3
    profile: raft-paper
    awaitLeader: false
    options:
      heartbeatMs: 300000
      electionTimeoutMs: { min: 600000, max: 600000 }
      termStartNoOp: true
      clientSessions: false
  patience: 2s
  steps:
    - campaign: n1
    - wait: entry 1 committed on n1
    - wait: entry 1 durable everywhere
    # n1 sends a follower no further entry until its first acknowledgement has arrived.
    - { after: 500ms, partition: { links: to n1 } }
    - put: { key: x, value: red, node: n1, only: true, outcome: unknown }
    - wait: entry 2 durable everywhere
    - partition: { links: from n1 }
    - put: { key: y, value: blue, node: n1, only: true, outcome: unknown }
    - heal: all
    - campaign: n2
    - wait: n1 truncates
    - wait: entry 3 durable everywhere
    - wait: entry 3 applied on n2
    - get: { key: x, node: n2, read: read-index, value: red }
    - get: { key: y, node: n2, read: read-index, value: null }
    - end: run
  expect:
    - noFinding: true
    - log: { node: n1, terms: [1, 1, 2] }
    - log: { node: n2, terms: [1, 1, 2] }

notes:
  - after: { wait: entry 2 durable everywhere }
    title: The first write times out
    text: All three nodes store x=red, but no acknowledgement reaches n1. It cannot commit the entry, and its client gives up.
    highlight: [log]
  - after: { put: { value: blue } }
    title: The second write times out too
    text: Now n1 cannot send either, so only n1 stores y=blue. Its client sees exactly the same timeout.
    highlight: [n1.log]
  - after: { end: run }
    title: Only the first write took effect
    text: >-
      The network healed, and n2 won term 2. It committed x=red together with its no-op. On n1, that no-op
      replaced the second write.
    highlight: [n1.log, n2.log]
